package tocsin.testkit.starvation;

import java.lang.reflect.Method;
import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// Reports a failure as a [StarvedError] if the test missed a deadline while this JVM was short of
/// CPU. Every other failure, such as a checker's violation, is left as it is.
///
/// A deadline was missed if the failure or one of its causes is a timeout. `Await` and the fault
/// harness's `Waiting` give their errors such a cause.
///
/// `.ci/run` turns on JUnit's detection of extensions, and so this one, for jobs with deadlines.
public final class StarvationExtension implements InvocationInterceptor {
  /// Deadlines are several times what a step takes on a free core.
  private static final double STARVED_BELOW = 1.0 / 3;

  /// JUnit may create an extension more than once, and one probe is enough.
  private static final class Shared {
    static final CpuProbe PROBE = CpuProbe.start();
  }

  private final CpuProbe probe;

  /// Called by JUnit.
  public StarvationExtension() {
    this(Shared.PROBE);
  }

  StarvationExtension(CpuProbe probe) {
    this.probe = probe;
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext test)
      throws Throwable {
    run(method);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext test)
      throws Throwable {
    run(method);
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext test)
      throws Throwable {
    run(method);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext test)
      throws Throwable {
    run(method);
  }

  void run(Invocation<Void> method) throws Throwable {
    long start = System.nanoTime();
    try {
      method.proceed();
    } catch (Exception | AssertionError failure) {
      double share = probe.shareSince(start);
      if (share < STARVED_BELOW && isMissedDeadline(failure)) {
        throw new StarvedError(share, failure);
      }
      throw failure;
    }
  }

  private static boolean isMissedDeadline(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> false;
      case TimeoutException _, HttpTimeoutException _, SocketTimeoutException _ -> true;
      default -> isMissedDeadline(failure.getCause());
    };
  }
}
