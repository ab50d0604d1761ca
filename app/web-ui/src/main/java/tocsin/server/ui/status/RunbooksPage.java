package tocsin.server.ui.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.io.Resources;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/// The runbooks that the shipped alerts on Tocsin itself link to. The text is generated from the
/// manual by `RunbooksReferenceTest`.
@Path("/runbooks")
@Scoped(Scoping.SHARED)
public final class RunbooksPage {
    private final Supplier<String> html = Suppliers.memoize(RunbooksPage::load);
    private final Rendering render;

    public RunbooksPage(Rendering render) {
        this.render = render;
    }

    @GET
    public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
        return render.answer(
                Page.still("runbooks", "Runbooks", "", Map.of("html", html.get())), uri, headers);
    }

    private static String load() {
        try {
            String text =
                    Resources.toString(
                            Resources.getResource(RunbooksPage.class, "runbooks.md"), UTF_8);
            return HtmlRenderer.builder()
                    .attributeProviderFactory(
                            _ -> (node, _, attributes) -> addAnchor(node, attributes))
                    .build()
                    .render(Parser.builder().build().parse(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addAnchor(Node node, Map<String, String> attributes) {
        if (node instanceof Heading && node.getFirstChild() instanceof Text name) {
            attributes.put("id", name.getLiteral().toLowerCase(Locale.ROOT));
        }
    }
}
