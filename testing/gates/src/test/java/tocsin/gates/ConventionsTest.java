package tocsin.gates;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/// Conventions that no compiler checks: a doc comment on every top-level type, no monitors, and a
/// seed for every random number generator in tests.
class ConventionsTest {
  private static final Pattern UNSEEDED =
      Pattern.compile(
          "(new )?(java[a-z.]+)?(Random|SplittableRandom|Math\\.random"
              + "|ThreadLocalRandom\\.current|RandomGenerator\\.getDefault)");

  @Test
  void everySourceKeepsTheConventions() throws IOException {
    var violations = new ArrayList<String>();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      var units = files.getJavaFileObjectsFromPaths(Sources.all());
      var task =
          (JavacTask) compiler.getTask(null, files, _ -> {}, List.of("-proc:none"), null, units);
      DocTrees docs = DocTrees.instance(task);
      for (CompilationUnitTree unit : task.parse()) {
        new Inspection(unit, docs, violations).scan(unit, null);
      }
    }
    assertThat(violations).isEmpty();
  }

  private static final class Inspection extends TreePathScanner<Void, Void> {
    private final CompilationUnitTree unit;
    private final DocTrees docs;
    private final List<String> violations;
    private final String file;
    private final boolean test;

    Inspection(CompilationUnitTree unit, DocTrees docs, List<String> violations) {
      Path path = Path.of(unit.getSourceFile().toUri());
      this.unit = unit;
      this.docs = docs;
      this.violations = violations;
      this.file = Sources.relative(path.toAbsolutePath().normalize());
      this.test = Sources.isTest(path);
    }

    @Override
    public Void visitClass(ClassTree type, Void none) {
      boolean topLevel = getCurrentPath().getParentPath().getLeaf() == unit;
      DocCommentTree doc = docs.getDocCommentTree(getCurrentPath());
      if (topLevel && !test && doc == null) {
        violations.add(at(type) + "type " + type.getSimpleName() + " has no doc comment");
      }
      return super.visitClass(type, null);
    }

    @Override
    public Void visitMethod(MethodTree method, Void none) {
      if (method.getModifiers().getFlags().contains(Modifier.SYNCHRONIZED)) {
        violations.add(at(method) + method.getName() + " is synchronized");
      }
      return super.visitMethod(method, null);
    }

    @Override
    public Void visitSynchronized(SynchronizedTree block, Void none) {
      violations.add(at(block) + "a synchronized block");
      return super.visitSynchronized(block, null);
    }

    @Override
    public Void visitNewClass(NewClassTree creation, Void none) {
      checkSeeded(creation, "new " + creation.getIdentifier(), creation.getArguments());
      return super.visitNewClass(creation, null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void none) {
      if (call.getMethodSelect() instanceof MemberSelectTree select
          && !(select.getExpression() instanceof MethodInvocationTree)) {
        checkSeeded(call, select.toString(), call.getArguments());
      }
      return super.visitMethodInvocation(call, null);
    }

    private void checkSeeded(Tree call, String callee, List<? extends Tree> arguments) {
      if (test && arguments.isEmpty() && UNSEEDED.matcher(callee).matches()) {
        violations.add(at(call) + callee + "() has no seed");
      }
    }

    private String at(Tree tree) {
      return file + ":" + line(start(tree)) + ": ";
    }

    private long start(Tree tree) {
      return docs.getSourcePositions().getStartPosition(unit, tree);
    }

    private long line(long position) {
      return unit.getLineMap().getLineNumber(position);
    }
  }
}
