package tocsin.rules;

import java.util.concurrent.Executor;
import tocsin.loop.EventLoop;
import tocsin.replica.Replication;

/// What rule evaluation works with.
///
/// @param loop the rules loop, which owns the replicated state
/// @param io runs blocking work
public record RuleDependencies(
    EventLoop loop,
    Executor io,
    Replication replication,
    Expressions expressions,
    SampleSink samples,
    AlertSink alerts,
    TemplateExpander templates,
    GroupOwnership ownership,
    RuleMetrics metrics) {}
