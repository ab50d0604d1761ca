package tocsin.template;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tocsin.files.TextFiles;
import tocsin.gotemplate.Functions;
import tocsin.gotemplate.HtmlSet;
import tocsin.gotemplate.Limits;
import tocsin.gotemplate.TemplateSet;
import tocsin.gotemplate.TextFunctions;
import tocsin.gotemplate.value.Bytes;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Value;
import tocsin.labels.Labels;
import tocsin.metering.RequestMemory;

/// Renders fields as Go templates, which may call the default templates and those from files.
///
/// Thread-safe. Parsed fields are cached for one configuration, up to a limit.
public final class GoTemplates implements Templates {
  private static final int MAX_CACHED = 10_000;
  private static final long MAX_FILE_BYTES = 32 << 20;

  private final TemplateSet text;
  private final HtmlSet html;
  private final Functions functions;
  private final Limits limits;
  private final ConcurrentHashMap<String, TemplateSet> texts = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<String, TemplateSet> htmls = new ConcurrentHashMap<>();

  private GoTemplates(TemplateSet text, Functions functions, Limits limits) {
    this.text = text;
    this.html = new HtmlSet(text);
    this.functions = functions;
    this.limits = limits;
  }

  /// The default templates and those of files, in this order.
  public static GoTemplates load(List<Path> files, InstantSource clock, Limits limits)
      throws TemplateException {
    return load(files, Functions.BUILT_IN.with(AlertFunctions.all(clock)), limits);
  }

  /// The default templates, with the functions that Mimir gives to a tenant.
  public static GoTemplates ofTenant(String tenant, InstantSource clock, Limits limits)
      throws TemplateException {
    return load(
        List.of(),
        Functions.BUILT_IN.with(AlertFunctions.all(clock)).with(TenantFunctions.of(tenant)),
        limits);
  }

  private static GoTemplates load(List<Path> files, Functions functions, Limits limits)
      throws TemplateException {
    TemplateSet set = TemplateSet.of(functions);
    try {
      set = set.with("default.tmpl", resource("default.tmpl"));
      set = set.with("email.tmpl", resource("email.tmpl"));
      set = set.with("tocsin.tmpl", resource("tocsin.tmpl"));
      for (Path file : files) {
        set = set.with(String.valueOf(file.getFileName()), read(file));
      }
    } catch (tocsin.gotemplate.TemplateException e) {
      throw new TemplateException(e.getMessage());
    }
    return new GoTemplates(set, functions, limits);
  }

  /// These templates, and the definitions in a text that replace or add to them.
  ///
  /// @param name the text's file name, for messages
  public GoTemplates with(String name, String definitions) throws TemplateException {
    try {
      return new GoTemplates(text.with(name, definitions), functions, limits);
    } catch (tocsin.gotemplate.TemplateException e) {
      throw new TemplateException(e.getMessage());
    }
  }

  private static String resource(String name) {
    try (var in = GoTemplates.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("no resource " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path file) throws TemplateException {
    try {
      byte[] content = TextFiles.bytes(file);
      if (content.length > MAX_FILE_BYTES) {
        throw new TemplateException(file + ": is larger than " + MAX_FILE_BYTES + " bytes");
      }
      return Bytes.decode(content);
    } catch (IOException e) {
      throw new TemplateException("open " + file + ": " + e.getMessage());
    }
  }

  @Override
  public void check(String template) throws TemplateException {
    try (var _ = RequestMemory.temporary()) {
      parsed(template, texts, false);
    }
  }

  @Override
  public Optional<String> missing(String template) throws TemplateException {
    try (var _ = RequestMemory.temporary()) {
      return parsed(template, texts, false).missing("");
    }
  }

  @Override
  public String expandText(String template, TemplateData data) throws TemplateException {
    return template.isEmpty() ? "" : expand(parsed(template, texts, false), data);
  }

  @Override
  public String expandHtml(String template, TemplateData data) throws TemplateException {
    return template.isEmpty() ? "" : expand(parsed(template, htmls, true), data);
  }

  private TemplateSet parsed(
      String template, ConcurrentHashMap<String, TemplateSet> kept, boolean isHtml)
      throws TemplateException {
    TemplateSet known = kept.get(template);
    if (known != null) {
      return known;
    }
    TemplateSet set;
    try {
      set = isHtml ? html.with("", template) : text.with("", template);
    } catch (tocsin.gotemplate.TemplateException e) {
      throw new TemplateException(e.getMessage());
    }
    // A preview must not stay in memory after its request.
    if (kept.size() < MAX_CACHED && !RequestMemory.isCharging()) {
      kept.put(template, set);
    }
    return set;
  }

  private String expand(TemplateSet set, TemplateData data) throws TemplateException {
    Labels routeLabels = data.facts().routeLabels();
    GoFunction routeLabel =
        GoFunction.of(
            args -> Value.of(routeLabels.get(TextFunctions.text(args[0]))), GoType.STRING);
    try {
      Functions bound =
          set.functions()
              .with(
                  Map.of(
                      "routeLabels", routeLabel, "onCall", AlertFunctions.onCall(data.onCall())));
      return Bytes.wellFormed(set.execute("", data.value(), bound, limits));
    } catch (tocsin.gotemplate.TemplateException e) {
      throw new TemplateException(e);
    }
  }
}
