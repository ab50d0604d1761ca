package tocsin.server.ui.page;

import com.google.common.collect.Ordering;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;

/// One page of a long list, with links to its neighbours.
///
/// @param from the position of the first item, counted from 1; 0 if there is none
/// @param previous empty on the first page
/// @param next empty on the last page
public record Paging(int from, int to, int total, String previous, String next, boolean several) {
  /// The items on a page.
  public record Cut<T>(List<T> items, Paging paging) {}

  /// Parses a page number. Anything invalid means the first page.
  public static int page(String text) {
    try {
      return Math.max(1, Integer.parseInt(text));
    } catch (NumberFormatException e) {
      return 1;
    }
  }

  /// Selects a page. A number past the end selects the last one.
  public static <T> Cut<T> cut(List<T> all, int wanted, int size, IntFunction<Link> link) {
    return of(all.size(), wanted, size, link).select(all);
  }

  /// Selects a page of an unsorted list, without sorting the items after that page.
  public static <T> Cut<T> cut(
      List<T> all, Comparator<T> order, int wanted, int size, IntFunction<Link> link) {
    Paging paging = of(all.size(), wanted, size, link);
    return paging.select(Ordering.from(order).leastOf(all, paging.to()));
  }

  private static Paging of(int total, int wanted, int size, IntFunction<Link> link) {
    int pages = Math.max(1, Math.ceilDiv(total, size));
    int page = Math.min(wanted, pages);
    return new Paging(
        Math.min(total, (page - 1) * size + 1),
        Math.min(total, page * size),
        total,
        page > 1 ? link.apply(page - 1).toString() : "",
        page < pages ? link.apply(page + 1).toString() : "",
        pages > 1);
  }

  private <T> Cut<T> select(List<T> items) {
    return new Cut<>(items.subList(Math.max(0, from - 1), to), this);
  }
}
