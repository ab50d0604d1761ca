package tocsin.server.cli.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.template.TemplateException;
import tocsin.template.TemplateRender;

/// `template render`: amtool's command, which can also use the data of a group on the server.
@Command(name = "render", description = "Render a template to standard output.")
public final class TemplateRenderCommand implements Callable<Integer> {
  private final Globals globals;

  @Option(
      names = "--template.glob",
      required = true,
      description = "Glob of files with templates; may be repeated.")
  List<String> globs = List.of();

  @Option(names = "--template.text", required = true, description = "The template to render.")
  String text = "";

  @Option(names = "--template.type", description = "Template type: text or html.")
  String type = "text";

  @Option(names = "--template.data", description = "JSON file with the template data.")
  @Nullable String data;

  @Option(
      names = "--template.group",
      description = "Use the latest data of the server's group with this key.")
  @Nullable String group;

  public TemplateRenderCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (!type.equals("text") && !type.equals("html")) {
      throw new CommandException("enum value must be one of html,text, got '" + type + "'");
    }
    if (data != null && group != null) {
      throw new CommandException("--template.data and --template.group are mutually exclusive");
    }
    try {
      globals.streams().out().writeBytes(render().getBytes(UTF_8));
      return 0;
    } catch (TemplateException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  private String render() throws TemplateException {
    var flags =
        new TemplateRender.Flags(
            globs, text, type.equals("html"), Optional.ofNullable(data).map(Path::of));
    Path folder = Path.of("");
    if (group == null) {
      return TemplateRender.render(flags, folder, InstantSource.system());
    }
    JsonNode facts =
        globals.own().get("/template/data" + QueryString.of(List.of(Map.entry("group", group))));
    return TemplateRender.render(flags, facts.toString(), folder, InstantSource.system());
  }
}
