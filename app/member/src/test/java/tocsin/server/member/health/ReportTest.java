package tocsin.server.member.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.replica.FieldWriter;

final class ReportTest {
  /// The messages are those of release 0.9.0, but for the last.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          has a wrong clock                                    | CLOCK    | ''
          cannot write to its disk                             | DISK     | ''
          lacks a variable that its peers have in their labels | VARIABLE | ''
          has not read all Kubernetes objects                  | OBJECTS  | ''
          cannot query the storage mimir for team="a"          | QUERY    | mimir for team="a"
          cannot write to the storage mimir                    | WRITE    | mimir
          a fault of a later release                           | UNKNOWN  | a fault of a later release
          """)
  void aFaultKeepsItsBytes(String sent, Fault.Kind kind, String storage) {
    byte[] bytes = new FieldWriter(1).flag(true).number(1).text(sent).bytes();
    var report = new Report(true, Set.of(new Fault(kind, storage)));

    assertThat(Report.decode(bytes)).isEqualTo(report);
    assertThat(report.encode()).isEqualTo(bytes);
  }
}
