package tocsin.rules.replay;

import java.util.List;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink.Sample;

/// A remote storage that evaluates queries itself. Its selections lack stale markers, so queries
/// are preferable wherever it has all of their input.
public interface QuerySource extends RemoteSource {
  /// Compiles instant queries.
  Expressions expressions();

  /// Runs a range query that includes both ends. Times are in Unix milliseconds. Blocks.
  ///
  /// @throws EvaluationException if it fails, or if the server evaluated it at other times
  List<Sample> range(String query, long from, long to, long step) throws EvaluationException;
}
