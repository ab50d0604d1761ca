import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/// Removes native libraries for other platforms from the given jars, which saves about 10 MB. The
/// bundled runtime works on one platform anyway. Run by `tools/stage`.
final class StripNatives {
    private static final int ELF_MACHINE_OFFSET = 18;

    public static void main(String[] jars) throws IOException {
        byte[] ours = machine(Path.of(System.getProperty("java.home"), "bin", "java"));
        for (String jar : jars) {
            try (var zip = FileSystems.newFileSystem(Path.of(jar));
                    var files = Files.walk(zip.getPath("/"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (isForeign(file, ours)) {
                        Files.delete(file);
                    }
                }
            }
        }
    }

    private static boolean isForeign(Path file, byte[] ours) throws IOException {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return name.matches(".*\\.(so|a|dll|dylib)")
                && !(name.contains("/linux") && Arrays.equals(machine(file), ours));
    }

    private static byte[] machine(Path binary) throws IOException {
        try (var in = Files.newInputStream(binary)) {
            in.skipNBytes(ELF_MACHINE_OFFSET);
            return in.readNBytes(2);
        }
    }
}
