import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/// Gives the classes of picocli the format of Java 8. They are compiled for Java 5, and the AOT
/// cache leaves out classes that have no stack maps. The build runs it on the directory of
/// libraries.
final class UpgradeClasses {
  private static final ClassTransform TO_JAVA_8 =
      ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
          .andThen((upgraded, element) ->
              upgraded.with(
                  element instanceof ClassFileVersion
                      ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
                      : element));

  public static void main(String[] arguments) throws IOException {
    try (var jars = Files.newDirectoryStream(Path.of(arguments[0]), "picocli-*.jar")) {
      for (Path jar : jars) {
        upgrade(jar);
      }
    }
  }

  private static void upgrade(Path jar) throws IOException {
    try (var zip = FileSystems.newFileSystem(jar);
        var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
        var files = Files.walk(zip.getPath("/picocli"))) {
      var format =
          ClassFile.of(
              ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
              ClassFile.ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofClassLoading(loader)));
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        var modified = Files.getLastModifiedTime(file);
        Files.write(file, format.transformClass(format.parse(file), TO_JAVA_8));
        // Keeps the build reproducible.
        Files.setLastModifiedTime(file, modified);
      }
    }
  }
}
