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
import java.util.function.Predicate;

/// Loads its own copy of the project's classes, in which one `void` method does nothing.
final class EmptiedMethodLoader extends ClassLoader {
    private final String className;
    private final String methodName;

    /// @param method as `package.Class#method`
    EmptiedMethodLoader(String method) {
        super(EmptiedMethodLoader.class.getClassLoader());
        className = method.substring(0, method.indexOf('#'));
        methodName = method.substring(method.indexOf('#') + 1);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("tocsin.")) {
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
            byte[] bytes =
                    name.equals(className) ? emptied(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] emptied(byte[] original) {
        ClassModel model = ClassFile.of().parse(original);
        Predicate<MethodModel> isTarget =
                method ->
                        method.methodName().equalsString(methodName)
                                && method.methodTypeSymbol()
                                        .returnType()
                                        .equals(ConstantDescs.CD_void);
        if (model.methods().stream().noneMatch(isTarget)) {
            throw new IllegalArgumentException(className + " has no void method " + methodName);
        }
        return ClassFile.of()
                .transformClass(
                        model,
                        ClassTransform.transformingMethods(
                                isTarget,
                                (method, element) -> {
                                    if (element instanceof CodeModel) {
                                        method.withCode(CodeBuilder::return_);
                                    } else {
                                        method.with(element);
                                    }
                                }));
    }
}
