package tocsin.jepsen.release.surface;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The public types on the class path, whichever module holds them. Members are listed for every
/// type that inherits them, so moving one to a supertype is no change. Packages with a segment
/// `internal` are not API, nor is `tocsin.server` except for `Main`.
final class JavaSurface {
    /// The entry of a type that other programs can extend or implement.
    static final String EXTENSIBLE = "extensible";

    private static final Pattern SHIPPED =
            Pattern.compile(
                    "tocsin/server/Main\\.class|tocsin/(?!server/|jepsen/|testkit/)[^-]*\\.class");
    private static final Pattern COMMON_PACKAGE =
            Pattern.compile("java\\.(lang|util|time)\\.(?=[A-Z])");

    private final Listing api = new Listing();
    private final Listing abstractMethods = new Listing();

    private JavaSurface() {}

    static void write(Path api, Path abstractMethods)
            throws IOException, ReflectiveOperationException {
        var surface = new JavaSurface();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            for (String file : files(Path.of(entry))) {
                if (SHIPPED.matcher(file).matches()) {
                    String name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
                    Class<?> type = Class.forName(name, false, JavaSurface.class.getClassLoader());
                    if (isVisible(type)) {
                        surface.describe(type);
                    }
                }
            }
        }
        surface.api.write(api);
        surface.abstractMethods.write(abstractMethods);
    }

    private static List<String> files(Path entry) throws IOException {
        if (Files.isDirectory(entry) && !entry.endsWith("test-classes")) {
            try (Stream<Path> files = Files.walk(entry)) {
                return files.map(file -> entry.relativize(file).toString()).toList();
            }
        }
        if (Files.isRegularFile(entry) && !entry.toString().endsWith("-tests.jar")) {
            try (var jar = new JarFile(entry.toFile())) {
                return jar.stream().map(file -> file.getName()).toList();
            }
        }
        return List.of();
    }

    private void describe(Class<?> type) {
        String name = type.getName();
        String kind = type.isInterface() ? "interface" : "class";
        api.add(
                name,
                shorten(
                        modifiers(type.getModifiers())
                                + kind
                                + " "
                                + variables(type.getTypeParameters())));
        boolean constructible = false;
        for (Executable constructor : type.getDeclaredConstructors()) {
            if (isVisible(constructor.getModifiers())) {
                constructible = true;
                api.add(
                        name,
                        signature(
                                constructor,
                                Modifier.isAbstract(type.getModifiers()) ? "super" : "new"));
            }
        }
        boolean extensible =
                (type.isInterface() || constructible)
                        && !type.isSealed()
                        && !Modifier.isFinal(type.getModifiers());
        if (extensible) {
            api.add(name, EXTENSIBLE);
        }
        members(type, type, extensible);
        for (Method method : type.getMethods()) {
            if (extensible && Modifier.isAbstract(method.getModifiers())) {
                abstractMethods.add(name, signature(method));
            }
        }
    }

    private void members(Class<?> type, Class<?> declaring, boolean extensible) {
        String name = type.getName();
        if (declaring.getName().startsWith("tocsin.")) {
            for (Field field : declaring.getDeclaredFields()) {
                if (isVisible(field.getModifiers())) {
                    api.add(
                            name,
                            shorten(
                                    modifiers(field.getModifiers())
                                            + field.getName()
                                            + ": "
                                            + field.getGenericType().getTypeName()));
                }
            }
            for (Method method : declaring.getDeclaredMethods()) {
                int modifiers = method.getModifiers();
                boolean inherited = !(declaring.isInterface() && Modifier.isStatic(modifiers));
                if (isVisible(modifiers)
                        && !method.isSynthetic()
                        && !overridesObject(method)
                        && (inherited || declaring.equals(type))) {
                    api.add(name, signature(method));
                }
                if (extensible && Modifier.isAbstract(modifiers) && !Modifier.isPublic(modifiers)) {
                    abstractMethods.add(name, signature(method));
                }
            }
        }
        Stream.concat(
                        Stream.<Class<?>>ofNullable(declaring.getSuperclass()),
                        Stream.of(declaring.getInterfaces()))
                .filter(parent -> !parent.equals(Object.class))
                .forEach(parent -> {
                    if (isVisible(parent)) {
                        api.add(name, "is " + shorten(parent.getName()));
                    }
                    if (parent.getName().startsWith("tocsin.")
                            || Throwable.class.isAssignableFrom(parent)) {
                        members(type, parent, extensible);
                    }
                });
    }

    private static boolean overridesObject(Method method) {
        return Set.of("equals(Object): boolean", "hashCode(): int", "toString(): String")
                .contains(signature(method));
    }

    private static String signature(Method method) {
        return signature(method, method.getName())
                + ": "
                + shorten(method.getGenericReturnType().getTypeName());
    }

    private static String signature(Executable member, String name) {
        String thrown = names(member.getGenericExceptionTypes());
        return shorten(
                modifiers(member.getModifiers())
                        + variables(member.getTypeParameters())
                        + name
                        + "("
                        + names(member.getGenericParameterTypes())
                        + (member.isVarArgs() ? "...)" : ")")
                        + (thrown.isEmpty() ? "" : " throws " + thrown));
    }

    private static String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(each -> each.getName() + " extends " + names(each.getBounds()))
                        .collect(Collectors.joining(", ", "<", "> "));
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    private static String modifiers(int modifiers) {
        return (Modifier.isProtected(modifiers) ? "protected " : "")
                + (Modifier.isStatic(modifiers) ? "static " : "");
    }

    private static String shorten(String text) {
        return COMMON_PACKAGE.matcher(text).replaceAll("");
    }

    private static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && !type.getName().contains(".internal.")
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
