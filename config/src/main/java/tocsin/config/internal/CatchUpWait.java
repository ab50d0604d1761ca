package tocsin.config.internal;

import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

import java.time.Duration;

/// `evaluation.catch_up_wait`: the longest wait for senders after an outage of a remote storage.
public final class CatchUpWait {
    /// vmagent retries about once a minute, and then has to deliver its queue.
    public static final Duration DEFAULT = Duration.ofSeconds(90);

    private CatchUpWait() {}

    /// The setting of a `tocsin.yml`, whose errors are reported by reading the whole file.
    public static Duration read(String text) {
        var problems = new Problems();
        return YamlReader.read("", text, problems)
                .flatMap(top -> Fields.of(top, problems).fields("evaluation"))
                .map(CatchUpWait::read)
                .orElse(DEFAULT);
    }

    /// The setting of a section `evaluation`.
    public static Duration read(Fields evaluation) {
        return evaluation.duration("catch_up_wait").orElse(DEFAULT);
    }
}
