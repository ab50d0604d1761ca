package tocsin.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The table of allowed dependencies. The file describes its own format.
record AllowedDependencies(
    Map<String, String> moduleOfPackage,
    Map<String, List<String>> modulesOfModule,
    Map<String, List<String>> packagesOfPackage) {
  static final Path FILE = Path.of("src/test/resources/allowed-dependencies.txt");

  static AllowedDependencies read() throws IOException {
    var table = new AllowedDependencies(new HashMap<>(), new HashMap<>(), new HashMap<>());
    String module = "";
    for (String line : Files.readAllLines(FILE)) {
      if (line.isBlank() || line.strip().startsWith("#")) {
        continue;
      }
      List<String> names = List.of(line.replace(":", "").strip().split(" +", -1));
      List<String> allowed = names.subList(1, names.size());
      if (line.startsWith(" ")) {
        String name = qualified(names.getFirst());
        table.moduleOfPackage.put(name, module);
        table.packagesOfPackage.put(
            name, allowed.stream().map(AllowedDependencies::qualified).toList());
      } else {
        module = names.getFirst();
        table.modulesOfModule.put(module, allowed);
      }
    }
    return table;
  }

  private static String qualified(String name) {
    return "tocsin." + name;
  }

  boolean allows(String from, String to) {
    if (!moduleOfPackage.containsKey(from) || !moduleOfPackage.containsKey(to)) {
      return false;
    }
    return from.equals(to)
        || packagesOfPackage.get(from).contains(to)
        || modulesOfModule.get(moduleOfPackage.get(from)).contains(moduleOfPackage.get(to));
  }
}
