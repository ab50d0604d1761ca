package tocsin.config.internal;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/// An immutable list that also has a name for each item. It carries the configured names of event
/// outputs, for which their released records have no component.
public final class NamedList<T> extends AbstractList<T> {
    private final List<Named<T>> named;

    public record Named<T>(String name, T item) {}

    public NamedList(List<Named<T>> named) {
        this.named = List.copyOf(named);
    }

    /// Keeps the names of a list that has them, and gives any other the default names.
    public static <T> NamedList<T> from(List<T> items, Function<T, String> defaultName) {
        return items instanceof NamedList<T> known
                ? known
                : new NamedList<>(
                        items.stream()
                                .map(each -> new Named<>(defaultName.apply(each), each))
                                .toList());
    }

    public List<Named<T>> named() {
        return named;
    }

    @Override
    public T get(int index) {
        return named.get(index).item();
    }

    @Override
    public int size() {
        return named.size();
    }
}
