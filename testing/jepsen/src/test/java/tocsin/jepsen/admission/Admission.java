package tocsin.jepsen.admission;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Holds a test back until the JVMs that it declares with [Jvms] fit beside those of other tests.
final class Admission implements BeforeAllCallback, BeforeEachCallback {
  /// A member that has started mostly waits, so a core serves several.
  private static final int JVMS_PER_CORE = 3;

  private static final JvmSlots SLOTS =
      new JvmSlots(JVMS_PER_CORE * Runtime.getRuntime().availableProcessors());

  @Override
  public void beforeAll(ExtensionContext context) throws InterruptedException {
    if (!hasConcurrentMethods(context)) {
      admit(context);
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) throws InterruptedException {
    if (hasConcurrentMethods(context)) {
      admit(context);
    }
  }

  /// The thread of such a class runs other classes while it waits for its methods. If it held slots
  /// then, it could wait for itself.
  private static boolean hasConcurrentMethods(ExtensionContext context) {
    Execution execution = context.getRequiredTestClass().getAnnotation(Execution.class);
    return execution != null && execution.value() == ExecutionMode.CONCURRENT;
  }

  /// JUnit closes what is in the store when the class or method has ended, after its clean-up.
  private static void admit(ExtensionContext context) throws InterruptedException {
    int jvms = context.getRequiredTestClass().getAnnotation(Jvms.class).value();
    context.getStore(Namespace.create(Admission.class)).put(Jvms.class, SLOTS.take(jvms));
  }
}
