package tocsin.jepsen.release.surface;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Set;
import picocli.CommandLine;
import tocsin.yaml.Fields;

/// Observes what a build accepts but does not print: hidden flags, the keys that its configuration
/// readers look up, and metrics that have no sample yet. It hooks only libraries and released
/// types, so it works on any release and does not depend on the application's class names.
public final class ProbeAgent implements ClassFileTransformer {
  private static final ClassDesc SELF = ClassDesc.of(ProbeAgent.class.getName());
  private final boolean offline;

  private ProbeAgent(boolean offline) {
    this.offline = offline;
  }

  /// Installs the hooks that the given main class needs.
  public static void premain(String mainClass, Instrumentation instrumentation) {
    instrumentation.addTransformer(new ProbeAgent(mainClass.equals("OfflineProbe")));
  }

  /// Called on entry to a hooked method, with its first argument or an empty string.
  public static void entered(Object receiver, String method, Object argument) {
    switch (method) {
      case "register" -> MetricSurface.registered(argument);
      case "parseArgs" -> OfflineProbe.parsing((CommandLine) receiver);
      default -> ConfigSurface.lookedUp((Fields) receiver, method, argument);
    }
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    if (!offline) {
      return "io/prometheus/metrics/model/registry/PrometheusRegistry".equals(name)
          ? hook(bytes, Set.of("register"))
          : null;
    }
    return switch (name) {
      case "tocsin/server/Main" -> withoutExit(bytes);
      case "picocli/CommandLine" -> hook(bytes, Set.of("parseArgs"));
      case "tocsin/yaml/Fields" ->
          hook(
              bytes,
              Set.of(
                  "has", "node", "text", "parsed", "texts", "textMap", "items", "fields", "keys"));
      case null, default -> null;
    };
  }

  /// Lets one JVM call `Main.main` many times.
  private static byte[] withoutExit(byte[] bytes) {
    return rewrite(
        bytes,
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("main"),
            (code, element) -> {
              if (element instanceof InvokeInstruction call
                  && call.owner().asInternalName().equals("java/lang/System")
                  && call.name().equalsString("exit")) {
                code.pop();
              } else {
                code.with(element);
              }
            }));
  }

  private static byte[] hook(byte[] bytes, Set<String> names) {
    return rewrite(
        bytes,
        (type, element) -> {
          if (element instanceof MethodModel method
              && names.contains(method.methodName().stringValue())) {
            type.transformMethod(method, MethodTransform.transformingCode(new EntryHook(method)));
          } else {
            type.with(element);
          }
        });
  }

  private static byte[] rewrite(byte[] bytes, ClassTransform transform) {
    return ClassFile.of().transformClass(ClassFile.of().parse(bytes), transform);
  }

  private record EntryHook(MethodModel method) implements CodeTransform {
    @Override
    public void atStart(CodeBuilder code) {
      code.aload(0).ldc(method.methodName().stringValue());
      if (method.methodTypeSymbol().parameterCount() == 0) {
        code.ldc("");
      } else {
        code.aload(1);
      }
      code.invokestatic(
          SELF,
          "entered",
          MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/Object;)V"));
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      code.with(element);
    }
  }
}
