package tocsin.jepsen.release.surface;

import com.fasterxml.jackson.databind.node.TextNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    /// Its constants are meant to change with each release.
    private static final String VERSIONS = "tocsin.version.Version";

    private static final Pattern SHIPPED =
            Pattern.compile(
                    "tocsin/server/Main\\.class|tocsin/(?!server/|jepsen/|testkit/)[^-]*\\.class");
    private static final Pattern COMMON_PACKAGE =
            Pattern.compile("java\\.(lang|util|time)\\.(?=[A-Z])");

    private final Listing api = new Listing();
    private final Listing abstractMethods = new Listing();
    private final Listing shapes;

    private JavaSurface(List<Class<?>> types) {
        shapes = JavaShapes.of(types);
    }

    /// Describes the types in these jars and directories.
    static JavaSurface of(List<Path> classPath, ClassLoader loader)
            throws IOException, ClassNotFoundException {
        var types = new ArrayList<Class<?>>();
        for (Path entry : classPath) {
            for (String file : files(entry)) {
                if (SHIPPED.matcher(file).matches() && !file.contains("/internal/")) {
                    String name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
                    Class<?> type = Class.forName(name, false, loader);
                    if (isVisible(type)) {
                        types.add(type);
                    }
                }
            }
        }
        var surface = new JavaSurface(types);
        types.forEach(surface::describe);
        return surface;
    }

    Listing api() {
        return api;
    }

    Listing abstractMethods() {
        return abstractMethods;
    }

    Listing shapes() {
        return shapes;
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
            if (type.isInterface()) {
                lambdaTarget(type);
            } else {
                overridableMethods(type);
            }
        }
        members(type, type, extensible);
        for (Method method : type.getMethods()) {
            if (extensible && Modifier.isAbstract(method.getModifiers())) {
                abstractMethods.add(name, signature(method));
            }
        }
    }

    /// A lambda stops compiling if the only abstract method gets a default.
    private void lambdaTarget(Class<?> type) {
        List<String> methods =
                Stream.of(type.getMethods())
                        .filter(method ->
                                Modifier.isAbstract(method.getModifiers())
                                        && !overridesObject(method))
                        .map(JavaSurface::erased)
                        .distinct()
                        .toList();
        if (methods.size() == 1) {
            api.add(type.getName(), "functional " + methods.getFirst());
        }
    }

    /// The nearest declaration of a method decides whether it is final.
    private void overridableMethods(Class<?> type) {
        var nearest = new HashMap<String, Integer>();
        Stream.concat(
                        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                                .filter(parent -> parent.getName().startsWith("tocsin."))
                                .flatMap(parent -> Stream.of(parent.getDeclaredMethods()))
                                .filter(method -> !method.isSynthetic()),
                        Stream.of(type.getMethods()))
                .forEach(method -> nearest.putIfAbsent(erased(method), method.getModifiers()));
        nearest.forEach((method, modifiers) -> {
            if (isVisible(modifiers)
                    && !Modifier.isFinal(modifiers)
                    && !Modifier.isStatic(modifiers)) {
                api.add(type.getName(), "overridable " + method);
            }
        });
    }

    private void field(String type, Field field) {
        String name = field.getName();
        api.add(
                type,
                shorten(
                        modifiers(field.getModifiers())
                                + name
                                + ": "
                                + field.getGenericType().getTypeName()));
        if (!Modifier.isFinal(field.getModifiers())) {
            api.add(type, "assignable " + name);
        } else if (field.getType().isPrimitive() || field.getType().equals(String.class)) {
            boolean varies = type.equals(VERSIONS);
            constant(field)
                    .map(value -> varies ? "*" : value)
                    .ifPresent(value -> api.add(type, "constant " + name + " = " + value));
        }
    }

    /// The value that the compiler copies into callers, and accepts as a case label. Only the class
    /// file shows whether a field has one.
    private static Optional<String> constant(Field field) {
        Class<?> owner = field.getDeclaringClass();
        try (var file =
                owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
            return ClassFile.of().parse(file.readAllBytes()).fields().stream()
                    .filter(each -> each.fieldName().equalsString(field.getName()))
                    .findFirst()
                    .flatMap(each -> each.findAttribute(Attributes.constantValue()))
                    .map(attribute -> attribute.constant().constantValue())
                    .map(value ->
                            value instanceof String text
                                    ? new TextNode(text).toString()
                                    : String.valueOf(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Lists the type arguments of supertypes, which determine the inherited signatures.
    private void genericSupertypes(String type, Class<?> declaring) {
        Stream.concat(
                        Stream.ofNullable(declaring.getGenericSuperclass()),
                        Stream.of(declaring.getGenericInterfaces()))
                .filter(parent ->
                        parent instanceof ParameterizedType generic
                                && !generic.getRawType().equals(Enum.class))
                .forEach(parent -> api.add(type, "is " + shorten(parent.getTypeName())));
    }

    private void members(Class<?> type, Class<?> declaring, boolean extensible) {
        String name = type.getName();
        if (declaring.getName().startsWith("tocsin.")) {
            genericSupertypes(name, declaring);
            for (Field field : declaring.getDeclaredFields()) {
                if (isVisible(field.getModifiers())) {
                    field(name, field);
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

    private static String erased(Method method) {
        return shorten(method.getName() + "(" + names(method.getParameterTypes()) + ")");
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

    static String shorten(String text) {
        return COMMON_PACKAGE.matcher(text).replaceAll("");
    }

    static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && !type.getName().contains(".internal.")
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
