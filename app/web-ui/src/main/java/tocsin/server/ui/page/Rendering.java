package tocsin.server.ui.page;

import com.github.mustachejava.DefaultMustacheFactory;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;

/// Renders pages. The template `NAME` is the whole page. `NAME-live` is the part that scripts fetch
/// to update it or to embed it in another page.
///
/// Alert text is untrusted: templates escape it, and the content security policy forbids inline
/// scripts and styles.
public final class Rendering {
  /// The request header that selects the live part.
  static final String LIVE = "X-Tocsin-Live";

  /// The request header with the ID of the page that will show a live part.
  private static final String PAGE_ID = "X-Tocsin-Page";

  private static final String POLICY =
      "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src"
          + " 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'self'";

  private static final Caller ANONYMOUS = new Caller("", Role.VIEWER);

  private final DefaultMustacheFactory templates = new Escaping();
  private final Assets assets;
  private final Banner banner;
  private final TeamPicker picker;
  private final boolean hasRuleEditor;
  private final BooleanSupplier hasOnCall;

  /// Renders pages that may link to the rule editor and to the on-call page.
  public Rendering(
      Assets assets,
      Banner banner,
      TeamPicker picker,
      boolean hasRuleEditor,
      BooleanSupplier hasOnCall) {
    this.hasOnCall = hasOnCall;
    this.hasRuleEditor = hasRuleEditor;
    this.picker = picker;
    this.banner = banner;
    this.assets = assets;
    templates.setRecursionLimit(8);
  }

  /// Escapes what could end a text or a quoted attribute; every attribute here is quoted.
  private static final class Escaping extends DefaultMustacheFactory {
    /// Paging limits the number of values on a page, but a form can repeat a value of any length.
    private static final int LONG_TEXT = 1_000;

    /// The page's buffer grows by doubling, and is copied twice.
    private static final long CHARACTER_BYTES = 8;

    Escaping() {
      super("tocsin/server/ui");
    }

    @Override
    public void encode(String text, Writer out) {
      if (text.length() > LONG_TEXT) {
        long escaped = text.chars().filter(c -> "&<>\"'`".indexOf(c) >= 0).count();
        RequestMemory.charge(CHARACTER_BYTES * (text.length() + 5 * escaped));
      }
      try {
        for (int i = 0; i < text.length(); i++) {
          char c = text.charAt(i);
          switch (c) {
            case '&' -> out.write("&amp;");
            case '<' -> out.write("&lt;");
            case '>' -> out.write("&gt;");
            case '"' -> out.write("&quot;");
            case '\'' -> out.write("&#39;");
            case '`' -> out.write("&#96;");
            default -> out.write(c);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /// The values that every template can use.
  ///
  /// @param root the relative path to `/`, which works behind any proxy
  /// @param asset turns `{{#asset}}NAME{{/asset}}` into the asset's URL
  /// @param user empty without authentication
  /// @param rights the role in the scope of this page, which decides the buttons that it offers
  /// @param refreshSeconds the polling interval of the live part; 0 for none
  record Frame(
      String title,
      String root,
      Navigation navigation,
      Callable<Banner.Notices> banner,
      Function<String, String> asset,
      boolean hasEditor,
      boolean hasRuleEditor,
      String user,
      String role,
      String rights,
      boolean hasSession,
      Team scoping,
      int refreshSeconds,
      Visit visit) {}

  /// What a page has of the form that led to it, and gives to its own forms.
  ///
  /// @param pageId see [FormsOnce]
  /// @param responds whether it is the response to a form
  record Visit(String pageId, Optional<String> notice, boolean responds) {
    static final Visit NONE = new Visit("", Optional.empty(), true);

    static Visit of(HttpHeaders headers) {
      if (isLive(headers)) {
        return new Visit(
            Objects.toString(headers.getHeaderString(PAGE_ID), ""), Optional.empty(), false);
      }
      Optional<String> notice = Notice.of(headers.getCookies());
      return new Visit(
          UUID.randomUUID().toString().replace("-", ""),
          notice,
          notice.isPresent() || headers.getMediaType() != null);
    }
  }

  /// Whether a request asks for the live part only.
  public static boolean isLive(HttpHeaders headers) {
    return "1".equals(headers.getHeaderString(LIVE));
  }

  /// What the header shows about scopes.
  ///
  /// @param scope that of the page, as a matcher; empty if it shows everything
  /// @param choice the same as a value of [TeamPicker#PARAMETER], for links
  /// @param confined whether the user may view only some teams
  /// @param section where the picker returns to
  /// @param picker gives null if there is no choice; a template takes a callable's empty optional
  ///   for a value
  record Team(
      String scope,
      Callable<String> choice,
      boolean confined,
      String section,
      Callable<@Nullable Picker> picker) {}

  /// The teams to pick from.
  record Picker(List<TeamPicker.Option> options) {}

  /// A page to render.
  ///
  /// @param template the template's name, without `-live`
  /// @param section the name of its navigation entry
  public record Page(
      String template, String title, String section, int refreshSeconds, Object model) {
    public static Page still(String template, String title, String section, Object model) {
      return new Page(template, title, section, 0, model);
    }
  }

  /// The relative path from a page to `/`.
  public static String root(UriInfo uri) {
    String path = uri.getPath().replaceFirst("^/", "");
    long depth = path.chars().filter(c -> c == '/').count();
    return depth == 0 ? "./" : "../".repeat((int) depth);
  }

  /// Responds with the page, or with its live part if the request asks for that.
  public Response answer(Page page, UriInfo uri, HttpHeaders headers) {
    boolean live = isLive(headers);
    Frame frame = frame(page, uri, headers);
    byte[] body = render(page.template() + (live ? "-live" : ""), frame, page);
    var tag = new EntityTag(hash(body));
    String known = headers.getHeaderString(HttpHeaders.IF_NONE_MATCH);
    boolean unchanged = live && ("\"" + tag.getValue() + "\"").equals(known);
    Response.ResponseBuilder response =
        unchanged ? Response.notModified() : Response.ok(body, "text/html; charset=utf-8");
    return live ? secured(response.tag(tag)) : finished(response, frame);
  }

  /// Responds with an error status, for example with a form that failed validation.
  public Response answer(int status, Page page, UriInfo uri, HttpHeaders headers) {
    return respond(status, page, frame(page, uri, headers));
  }

  /// Responds without the user and the banner, so it is safe for unauthenticated requests.
  public Response answer(int status, Page page, UriInfo uri) {
    return respond(status, page, frame(page, uri, ANONYMOUS, List::of, () -> null, Visit.NONE));
  }

  /// Responds with a page that shows only an error message.
  public Response error(int status, String section, String heading, String message, UriInfo uri) {
    return answer(
        status, Page.still("message", section, section, new Message(heading, message)), uri);
  }

  /// Responds with an error message below the usual header.
  public Response error(
      int status,
      String section,
      String heading,
      String message,
      UriInfo uri,
      HttpHeaders headers) {
    return answer(
        status,
        Page.still("message", section, section, new Message(heading, message)),
        uri,
        headers);
  }

  /// Redirects to a path below the root. JAX-RS would make the location absolute, which breaks
  /// behind a proxy.
  public static Response redirect(UriInfo uri, String path) {
    return Response.status(303).header(HttpHeaders.LOCATION, root(uri) + path).build();
  }

  /// Responds with a file of the build. Browsers keep it, and ask whether an upgrade changed it.
  public static Response file(byte[] content, String mediaType, Request request) {
    var tag = new EntityTag(hash(content));
    Response.ResponseBuilder unchanged = request.evaluatePreconditions(tag);
    Response response =
        secured((unchanged == null ? Response.ok(content, mediaType) : unchanged).tag(tag));
    response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, "no-cache");
    return response;
  }

  private Response respond(int status, Page page, Frame frame) {
    return finished(
        Response.status(status)
            .entity(render(page.template(), frame, page))
            .type("text/html; charset=utf-8"),
        frame);
  }

  private static Response finished(Response.ResponseBuilder response, Frame frame) {
    return secured(frame.visit().notice().isPresent() ? response.cookie(Notice.shown()) : response);
  }

  /// Allows the inline styles and pictures of a mail in a sandboxed frame, which inherits the
  /// policy of its page. It can still run no script, and load nothing from another site.
  public static Response framingMail(Response page) {
    page.getHeaders()
        .putSingle(
            "Content-Security-Policy",
            POLICY
                .replace("style-src", "style-src 'unsafe-inline'")
                .replace("img-src", "img-src data:"));
    return page;
  }

  /// Whether the caller is at least an editor in the scope of the request.
  public static boolean mayEdit() {
    return rights(Caller.current()) != Role.VIEWER;
  }

  private static Response secured(Response.ResponseBuilder response) {
    return response
        .header("Content-Security-Policy", POLICY)
        .header("X-Content-Type-Options", "nosniff")
        .header("Referrer-Policy", "same-origin")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .header(HttpHeaders.VARY, LIVE)
        .build();
  }

  private byte[] render(String template, Frame frame, Page page) {
    var text = new StringWriter();
    templates.compile(template + ".mustache").execute(text, new Object[] {frame, page.model()});
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private Frame frame(Page page, UriInfo uri, HttpHeaders headers) {
    return frame(
        page,
        uri,
        Caller.current(),
        () -> banner.notices(TeamPicker.viewable().isEmpty()),
        () ->
            Optional.of(picker.options(picker.narrowing(uri, headers.getCookies())))
                .filter(options -> !options.isEmpty())
                .map(Picker::new)
                .orElse(null),
        Visit.of(headers));
  }

  /// Someone who views more teams than they may edit is offered changes once they pick their own.
  private static Role rights(Caller caller) {
    var needed = new Grant(Role.EDITOR, RequestScope.current());
    return caller.grant(Role.EDITOR).filter(held -> held.includes(needed)).isPresent()
        ? caller.role()
        : Role.VIEWER;
  }

  private Frame frame(
      Page page,
      UriInfo uri,
      Caller caller,
      Callable<List<Banner.Notice>> notices,
      Callable<@Nullable Picker> teams,
      Visit visit) {
    boolean confined = TeamPicker.viewable().isPresent();
    Navigation navigation =
        Navigation.of(page.section())
            .without(hasRuleEditor ? Set.of() : Set.of(Navigation.RULE_EDITOR))
            .without(hasOnCall.getAsBoolean() ? Set.of() : Set.of(Navigation.ON_CALL));
    String root = root(uri);
    return new Frame(
        page.title(),
        root,
        confined ? navigation.confined() : navigation,
        () -> new Banner.Notices(notices.call()),
        name -> root + assets.link(name),
        assets.has("editor.js"),
        hasRuleEditor,
        caller.name(),
        caller.role().word(),
        rights(caller).word(),
        caller.method() == Caller.Method.SESSION,
        new Team(
            RequestScope.current().map(Scope::toString).orElse(""),
            () -> picker.choiceOf(RequestScope.current()),
            confined,
            page.section(),
            teams),
        page.refreshSeconds(),
        visit);
  }

  private static String hash(byte[] body) {
    var sum = new CRC32C();
    sum.update(body);
    return Long.toHexString(sum.getValue()) + "-" + Integer.toHexString(body.length);
  }
}
