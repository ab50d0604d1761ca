package tocsin.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ConstantDescs;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Loads its own copy of the project's classes, in which some methods do nothing, or return false.
/// Only [PageTimes] is shared with the caller.
final class EmptiedMethodLoader extends ClassLoader {
  private final List<String> methods;

  /// @param methods each as `package.Class#method`, without the prefix `tocsin.`
  EmptiedMethodLoader(String... methods) {
    super(EmptiedMethodLoader.class.getClassLoader());
    this.methods = List.of(methods);
  }

  /// Creates an object of this loader's copy of a class.
  ///
  /// @param <T> an interface of the JDK
  @SuppressWarnings("unchecked")
  <T> T create(Class<? extends T> type) {
    try { // A class that has moved must not leave the copy intact.
      for (String method : methods) {
        loadClass("tocsin." + method.split("#")[0]);
      }
      return (T) loadClass(type.getName()).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("copying " + type + " failed", e);
    }
  }

  private static Consumer<CodeBuilder> emptyBody(MethodModel method) {
    return method.methodTypeSymbol().returnType().equals(ConstantDescs.CD_void)
        ? CodeBuilder::return_
        : code -> code.iconst_0().ireturn();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("tocsin.") || name.equals(PageTimes.class.getName())) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded != null ? loaded : findClass(name);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = file.readAllBytes();
      for (String method : methods) {
        String[] parts = method.split("#");
        if (name.equals("tocsin." + parts[0])) {
          bytes = emptied(bytes, name, parts[1]);
        }
      }
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] emptied(byte[] original, String className, String methodName) {
    ClassModel model = ClassFile.of().parse(original);
    Predicate<MethodModel> isTarget =
        method ->
            method.methodName().equalsString(methodName)
                && List.of(ConstantDescs.CD_void, ConstantDescs.CD_boolean)
                    .contains(method.methodTypeSymbol().returnType());
    if (model.methods().stream().noneMatch(isTarget)) {
      throw new IllegalArgumentException(
          className + " has no void or boolean method " + methodName);
    }
    return ClassFile.of()
        .transformClass(
            model,
            ClassTransform.transformingMethods(
                isTarget,
                (method, element) -> {
                  if (element instanceof CodeModel code) {
                    method.withCode(emptyBody(code.parent().orElseThrow()));
                  } else {
                    method.with(element);
                  }
                }));
  }
}
