package tocsin.email;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.integration.Fixtures;
import tocsin.layout.ExampleAlerts;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

final class MailLayoutTest {
  private final GreenMail server = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp"));

  @BeforeEach
  void start() {
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop();
  }

  private MimeMessage send(String fields, String example) throws Exception {
    Notifier mail =
        Fixtures.read(
            new EmailKind(),
            Fixtures.withTemplates(),
            "{layout: tocsin, to: a@x.test, from: b@x.test, require_tls: false, "
                + "smarthost: '127.0.0.1:%d', %s}".formatted(server.getSmtp().getPort(), fields));
    assertThat(
            ExampleAlerts.withTrends(mail).send(SendRequest.first(ExampleAlerts.ALL.get(example))))
        .isInstanceOf(SendResult.Delivered.class);
    return List.of(server.getReceivedMessages()).getLast();
  }

  private static List<Part> parts(Part part, String type) throws Exception {
    var found = new ArrayList<Part>();
    if (part.isMimeType(type)) {
      found.add(part);
    } else if (part.getContent() instanceof Multipart many) {
      for (int i = 0; i < many.getCount(); i++) {
        found.addAll(parts(many.getBodyPart(i), type));
      }
    }
    return found;
  }

  private static String text(Part mail, String type) throws Exception {
    List<Part> found = parts(mail, "text/" + type);
    return found.isEmpty() ? "" : found.getFirst().getContent().toString();
  }

  @Test
  void bothPartsSayTheSameAndThePictureIsInline() throws Exception {
    MimeMessage mail = send("action_links: true", "disk");
    assertThat(mail.getSubject()).isEqualTo("[CRITICAL] NodeFilesystemAlmostOutOfSpace on node-3");
    for (String type : List.of("plain", "html")) {
      assertThat(text(mail, type))
          .containsSubsequence(
              "nearly full",
              "5.1% left",
              "threshold 0.9",
              "Firing for 12m",
              "mountpoint=/var",
              "runbooks.example.org/disk",
              "/alerts/")
          .containsOnlyOnce("/actions/acknowledge");
    }
    Part picture = parts(mail, "image/png").getFirst();
    assertThat(text(mail, "html"))
        .contains("cid:" + picture.getHeader("Content-ID")[0].replaceAll("[<>]", ""));
    var image = ImageIO.read(picture.getInputStream());
    assertThat(image.getRGB(image.getWidth() - 1, 6))
        .as("the newest value is the highest")
        .isEqualTo(0xff3b82f6);
    assertThat(image.getRGB(0, image.getHeight() - 1) >>> 24).as("a gap is transparent").isZero();
  }

  @Test
  void gmailClipsNoMail() throws Exception {
    for (String example : ExampleAlerts.ALL.keySet()) {
      assertThat(GreenMailUtil.getWholeMessage(send("", example)).length())
          .as(example)
          .isLessThan(100_000);
    }
  }

  @Test
  void anAlertsTextIsNoMarkup() throws Exception {
    MimeMessage mail = send("", "hostile");
    assertThat(mail.getHeader("Bcc")).isNull();
    assertThat(text(mail, "html"))
        .contains("&lt;script&gt;", "%22%3E%3Cscript")
        .doesNotContain("<script", "<img src=x", "\"javascript:", "data:", "\u202e");
  }

  @Test
  void aFieldOfTheUsersWins() throws Exception {
    MimeMessage mail = send("headers: {subject: S}, text: T", "disk");
    assertThat(mail.getSubject()).isEqualTo("S");
    assertThat(text(mail, "plain")).isEqualTo("T");
    assertThat(text(mail, "html")).contains("Runbook");
    mail = send("html: H", "disk");
    assertThat(text(mail, "html") + text(mail, "plain")).isEqualTo("H");
    mail = send("html: ''", "disk");
    assertThat(text(mail, "html")).isEmpty();
    assertThat(text(mail, "plain")).contains("Runbook");
  }

  @Test
  void aDescriptionKeepsItsLinesInBothParts() throws Exception {
    MimeMessage mail = send("", "buried");
    assertThat(text(mail, "plain")).contains("Only 1.2% left\r\nkubectl get pvc");
    assertThat(text(mail, "html")).contains("Only 1.2% left<br>kubectl get pvc");
  }
}
