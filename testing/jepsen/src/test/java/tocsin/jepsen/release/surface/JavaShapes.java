package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// What record patterns and exhaustive switches depend on: the kind of a type, and its components,
/// constants or permitted subtypes. Unlike in other listings, an addition breaks callers too.
final class JavaShapes {
    /// Its comment has said since its first release that it will gain constants.
    private static final String GROWING_ENUM = "tocsin.reason.Reason";

    private static final String ADVICE =
            """
            Released types have changed their shape, which breaks record patterns and exhaustive \
            switches. Restore them, and do not edit java-shapes.txt. Put new data or cases into a \
            type in an `internal` package that wraps the released type\
            """;

    private JavaShapes() {}

    /// Lists ordinary classes and interfaces too, so that none can become another kind of type.
    static Listing of(List<Class<?>> types) {
        var listing = new Listing();
        for (Class<?> type : types) {
            String name = type.getName();
            listing.add(name, kind(type));
            List<String> parts = orderedParts(type);
            for (int i = 0; i < parts.size(); i++) {
                listing.add(name, String.format(Locale.ROOT, "%03d %s", i, parts.get(i)));
            }
            permitted(type).forEach(entry -> listing.add(name, entry));
        }
        return listing;
    }

    /// Fails if a released type has another shape. New types pass.
    static void assertUnchanged(Listing released, Listing current) {
        var changes = new ArrayList<String>();
        for (String type : released.sections()) {
            Set<String> before = released.entries(type);
            Set<String> after = current.entries(type);
            if (!type.equals(GROWING_ENUM) || !onlyGrew(before, after)) {
                before.stream()
                        .filter(entry -> !after.contains(entry))
                        .forEach(entry -> changes.add(type + " lost: " + entry));
                after.stream()
                        .filter(entry -> !before.contains(entry))
                        .forEach(entry -> changes.add(type + " gained: " + entry));
            }
        }
        assertThat(changes).as(ADVICE).isEmpty();
    }

    /// New constants may be anywhere, but the released ones keep their order.
    private static boolean onlyGrew(Set<String> before, Set<String> after) {
        List<String> released = withoutPositions(before).toList();
        return withoutPositions(after).filter(released::contains).toList().equals(released);
    }

    private static Stream<String> withoutPositions(Set<String> entries) {
        return entries.stream().map(entry -> entry.replaceFirst("^\\d+ ", ""));
    }

    private static String kind(Class<?> type) {
        if (type.isEnum()) {
            return "enum";
        }
        if (type.isRecord()) {
            return "record";
        }
        if (type.isAnnotation()) {
            return "annotation";
        }
        if (type.isInterface()) {
            return type.isSealed() ? "sealed interface" : "interface";
        }
        if (type.isSealed()) {
            // A switch over a concrete class needs a case for that class too.
            return Modifier.isAbstract(type.getModifiers())
                    ? "sealed abstract class"
                    : "sealed class";
        }
        return "class";
    }

    /// The components of a record, or the constants of an enum. The names of components reveal a
    /// swap of two that have the same type.
    private static List<String> orderedParts(Class<?> type) {
        if (type.isRecord()) {
            return Stream.of(type.getRecordComponents())
                    .map(each -> each.getName() + ": " + each.getGenericType().getTypeName())
                    .map(JavaSurface::shorten)
                    .toList();
        }
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()).toList();
        }
        return List.of();
    }

    /// A subtype that is not API has no section of its own, so its subtypes are listed here.
    private static List<String> permitted(Class<?> type) {
        var entries = new ArrayList<String>();
        // An enum is sealed if a constant has a body, which no caller can notice.
        if (type.isSealed() && !type.isEnum()) {
            for (Class<?> subtype : type.getPermittedSubclasses()) {
                String entry = "permits " + subtype.getName();
                entries.add(entry);
                if (!JavaSurface.isVisible(subtype)) {
                    permitted(subtype)
                            .forEach(nested ->
                                    entries.add(
                                            entry + ", a " + kind(subtype) + " that " + nested));
                }
            }
        }
        return entries;
    }
}
