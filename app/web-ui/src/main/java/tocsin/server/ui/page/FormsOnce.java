package tocsin.server.ui.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.UriInfo;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import tocsin.config.web.Role;
import tocsin.server.forms.Submission;
import tocsin.server.forms.Submissions;
import tocsin.server.http.Caller;
import tocsin.server.http.RequiresRole;

/// Makes every form of the console act once. Each page puts a random ID into its forms, so two
/// requests of one user with the same address and body are copies. One acts, and the others wait
/// for it and get its response.
///
/// A form has acted if it responds with a [Notice]. After any other response, a copy is handled
/// afresh.
public final class FormsOnce implements DynamicFeature {
  private static final String CLAIMED = FormsOnce.class.getName();
  private static final Pattern PAGE_ID = Pattern.compile("(^|&)page-id=[^&]");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Submissions submissions;
  private final Rendering render;

  public FormsOnce(Submissions submissions, Rendering render) {
    this.submissions = submissions;
    this.render = render;
  }

  @Override
  public void configure(ResourceInfo info, FeatureContext context) {
    Method method = info.getResourceMethod();
    RequiresRole required = method.getAnnotation(RequiresRole.class);
    boolean changes =
        method.isAnnotationPresent(POST.class)
            && (required == null || required.value() != Role.VIEWER);
    if (changes && info.getResourceClass().getName().startsWith(TeamNarrowing.CONSOLE)) {
      // After the role has been checked.
      context.register(new Filter(), Priorities.USER + 2);
    }
  }

  private final class Filter implements ContainerRequestFilter, ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request) throws IOException {
      byte[] body = request.getEntityStream().readAllBytes();
      request.setEntityStream(new ByteArrayInputStream(body));
      if (!PAGE_ID.matcher(new String(body, ISO_8859_1)).find()) {
        return;
      }
      UriInfo uri = request.getUriInfo();
      String address = uri.getPath() + "?" + uri.getRequestUri().getRawQuery();
      String form =
          Hashing.sha256()
              .newHasher()
              .putString(Caller.current().name() + "\n" + address + "\n", UTF_8)
              .putBytes(body)
              .hash()
              .toString();
      Submission first = awaitAnother(form).orElse(null);
      if (first == null) {
        request.setProperty(CLAIMED, form);
      } else if (first.state() == Submission.State.DONE) {
        request.abortWith(Notice.redirect(first.location(), first.notice()));
      } else {
        request.abortWith(
            render.error(
                409,
                "Alerts",
                "This form was sent before",
                "Its result is unknown. Check whether it took effect, and otherwise"
                    + " open the form again.",
                uri));
      }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
      if (request.getProperty(CLAIMED) instanceof String form) {
        Notice.of(response.getCookies())
            .ifPresentOrElse(
                notice ->
                    submissions.done(form, response.getHeaderString(HttpHeaders.LOCATION), notice),
                () -> submissions.refused(form));
      }
    }
  }

  /// The result of an earlier copy; empty if this request is to act.
  private Optional<Submission> awaitAnother(String form) throws InterruptedIOException {
    String request = UUID.randomUUID().toString();
    try {
      while (true) {
        Optional<Submission> other = submissions.claim(form, request).join();
        if (other.filter(submissions::isRunning).isEmpty()) {
          return other;
        }
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a copy of the form");
    }
  }
}
