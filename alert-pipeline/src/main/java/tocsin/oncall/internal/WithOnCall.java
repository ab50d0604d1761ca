package tocsin.oncall.internal;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/// What was read from a file, and the parts of it that the released type has no place for.
///
/// @param <T> the released type
public record WithOnCall<T>(T value, OnCallConfig onCall) {
    /// Runs a reader that passes on the sections without a public type.
    public static <T> WithOnCall<T> read(Function<Consumer<Object>, T> reader) {
        var found = new AtomicReference<>(OnCallConfig.NONE);
        T value =
                reader.apply(section -> {
                    if (section instanceof OnCallConfig config) {
                        found.set(config);
                    }
                });
        return new WithOnCall<>(value, Objects.requireNonNull(found.get()));
    }

    /// Passes on the section, and returns the released type.
    public T passOn(Consumer<Object> sections) {
        sections.accept(onCall);
        return value;
    }
}
