package tocsin.rules;

import tocsin.alert.Alert;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;

/// What all groups share.
///
/// @param loop the rules loop
/// @param io where evaluations block
/// @param self this member's name, for the history
/// @param standing the settings in force
/// @param assignments which member evaluates which group
/// @param barrier how far the groups of this member are
/// @param permits for rules that are evaluated beside the first of their group
record RuleContext(
        EventLoop loop,
        Executor io,
        String self,
        Standing standing,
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
        RuleMetrics metrics) {

    /// Hands on once more what still fires of a rule that has no new answer, where that is due.
    void resendFiring(Rule rule, Duration interval, Instant slot) {
        List<Alert> toSend = alerting.firingToResend(rule, interval, slot);
        if (!toSend.isEmpty()) {
            alerts.accept(toSend);
        }
    }

    RuleSettings settings() {
        return standing.settings;
    }

    /// The settings in force: exchanged on the rules loop, read by evaluations too.
    static final class Standing {
        private volatile RuleSettings settings;

        Standing(RuleSettings settings) {
            this.settings = settings;
        }

        RuleSettings settings() {
            return settings;
        }

        void use(RuleSettings other) {
            settings = other;
        }
    }

    /// What a group reads and writes: not equal to another one's when a reload changed it.
    record Storage(Expressions reads, SampleSink writes) {}

    Storage storageOf(RuleGroupSpec group) {
        return new Storage(expressions.expressionsOf(group), samples.sinkOf(group));
    }

    /// A number of rules that may be evaluated beside others. Confined to the rules loop.
    static final class Permits {
        private final Standing standing;
        private int taken;

        Permits(Standing standing) {
            this.standing = standing;
        }

        boolean take() {
            if (taken >= standing.settings.operation().concurrency()) {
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
