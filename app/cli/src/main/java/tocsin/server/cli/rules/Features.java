package tocsin.server.cli.rules;

import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;
import tocsin.server.cli.command.Arguments;
import tocsin.server.files.PromqlFlags;

/// The features of PromQL that `--enable-feature` names, as promtool has them.
public final class Features {
  private Features() {}

  public static ParserOptions parser(String features) {
    return promql(features).syntax();
  }

  /// The flags of a command that evaluates with the default lookback.
  static PromqlFlags promql(String features) {
    return new PromqlFlags(EngineOptions.SERVER.lookback(), Arguments.words(features));
  }
}
