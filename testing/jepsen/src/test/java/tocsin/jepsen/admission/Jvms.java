package tocsin.jepsen.admission;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// The most JVMs that an integration test runs at once: members, subcommands and builds. The test
/// waits until the machine has room for them.
///
/// A class keeps its room until all its tests have ended. If its methods run concurrently, each
/// method is admitted by itself, with this number.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Admission.class)
public @interface Jvms {
  int value();
}
