package tocsin.rules;

import tocsin.alert.Alert;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;

/// The services that all groups share.
///
/// @param io runs blocking work
/// @param self this member's name
/// @param permits limits the rules that run concurrently with another of their group
record RuleContext(
        EventLoop loop,
        Executor io,
        String self,
        CurrentSettings config,
        Expressions expressions,
        SampleSink samples,
        AlertSink alerts,
        TemplateExpander templates,
        RuleMembers members,
        GroupAssignments assignments,
        AlertingRules alerting,
        GroupProgress progress,
        DependencyBarrier barrier,
        Permits permits,
        RuleMemory memory,
        RuleMetrics metrics) {

    /// Keeps a rule's firing alerts from expiring while it has no new result.
    void resendFiring(Rule rule, Duration interval, Instant slot) {
        List<Alert> toSend = alerting.firingToResend(rule, interval, slot);
        if (!toSend.isEmpty()) {
            alerts.accept(toSend);
        }
    }

    RuleSettings settings() {
        return config.settings;
    }

    /// The current settings. Replaced on the rules loop, and read from any thread.
    static final class CurrentSettings {
        private volatile RuleSettings settings;

        CurrentSettings(RuleSettings settings) {
            this.settings = settings;
        }

        RuleSettings settings() {
            return settings;
        }

        void use(RuleSettings other) {
            settings = other;
        }
    }

    /// Where a group reads and writes. Equality shows whether a reload changed either.
    record Storage(Expressions reads, SampleSink writes) {}

    Storage storageOf(RuleGroupSpec group) {
        return new Storage(expressions.expressionsOf(group), samples.sinkOf(group));
    }

    /// Counts concurrently evaluated rules against the limit. Confined to the rules loop.
    static final class Permits {
        private final CurrentSettings config;
        private int taken;

        Permits(CurrentSettings config) {
            this.config = config;
        }

        boolean take() {
            if (taken >= config.settings.operation().concurrency()) {
                return false;
            }
            taken++;
            return true;
        }

        void giveBack() {
            taken--;
        }
    }
}
