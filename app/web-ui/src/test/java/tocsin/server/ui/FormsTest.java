package tocsin.server.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.incident.Note;
import tocsin.incident.Notes;
import tocsin.integration.AlertReference;
import tocsin.labels.Labels;
import tocsin.server.fixture.VirtualMember;

/// What all forms share, with second taps and second users.
class FormsTest {
  private static final String SILENCE = "/silences/" + VirtualMember.ID;
  private static final Instant NOW = VirtualMember.NOW;

  private final Site site = new Site();

  @BeforeEach
  void start() throws Exception {
    site.start();
    post("/silences/new", "filter=a%3Db&createdBy=ana&comment=first&duration=1.5h");
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private HttpResponse<String> post(String path, String form) {
    try {
      return site.post(path, form, "Sec-Fetch-Site", "same-origin");
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private String field(String page, String name) {
    String value =
        Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)")
            .matcher(page)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    return name + "=" + URLEncoder.encode(value.replace("&amp;", "&"), StandardCharsets.UTF_8);
  }

  private Duration length() {
    return Duration.between(NOW, site.member.silences().getFirst().endsAt());
  }

  private Alert fire(String name, String severity, int minutesAgo) {
    Instant start = NOW.minusSeconds(60L * minutesAgo);
    var alert =
        new Alert(
            Labels.of("alertname", name, "severity", severity),
            Labels.EMPTY,
            start,
            NOW.plusSeconds(600),
            start,
            "",
            false);
    site.member.fire(alert);
    return alert;
  }

  @Test
  void everyFormThatChangesSomethingNamesItsPage() throws Exception {
    int checked = 0;
    try (var files =
        Files.newDirectoryStream(Path.of("src/main/resources/tocsin/server/ui"), "*.mustache")) {
      for (Path file : files) {
        for (var form :
            Pattern.compile("(?s)<form [^\n]*?method=\"post\".*?</form>")
                .matcher(Files.readString(file))
                .results()
                .toList()) {
          // Picking a team and logging out can be repeated.
          if (!form.group().contains("{{root}}scope\"") && !form.group().contains("-/logout")) {
            assertThat(form.group()).as("%s", file).contains("{{>once}}");
            checked++;
          }
        }
      }
    }
    assertThat(checked).isGreaterThan(20);
  }

  /// A plain redirect would count as a refusal, so that a copy of the form would act again.
  @Test
  void everyFormThatActsRespondsWithANotice() throws Exception {
    try (var files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith("Page.java")).toList()) {
        String source = Files.readString(file);
        if (source.contains("@POST") && !file.endsWith("TeamChoicePage.java")) {
          assertThat(source).as("%s", file).doesNotContain("Rendering.redirect", "status(303)");
        }
      }
    }
  }

  @Test
  void overlappingCopiesActOnceAndANewPageActsAgain() throws Exception {
    String form = field(site.get(SILENCE).body(), "page-id") + "&by=1h";
    List<HttpResponse<String>> copies =
        IntStream.range(0, 8)
            .boxed()
            .gather(Gatherers.mapConcurrent(8, _ -> post(SILENCE + "/extend", form)))
            .toList();

    assertThat(length()).isEqualTo(Duration.ofMinutes(150));
    for (HttpResponse<String> copy : copies) {
      assertThat(site.follow(copy)).contains("Extended the silence of a=&quot;b&quot; until");
    }
    post(SILENCE + "/extend", field(site.get(SILENCE).body(), "page-id") + "&by=1h");
    assertThat(length()).isEqualTo(Duration.ofMinutes(210));
  }

  @Test
  void aRefusedFormMayBeSentAgain() {
    String form = "page-id=1&by=1h";
    String extend = "/silences/" + VirtualMember.SECOND_ID + "/extend";
    assertThat(post(extend, form).statusCode()).isEqualTo(404);

    post("/silences/new", "filter=a%3Dc&createdBy=ana&comment=second&duration=1h");
    assertThat(post(extend, form).statusCode()).isEqualTo(303);
  }

  @Test
  void aStaleEditKeepsTheDraftAndTheColleaguesEnd() throws Exception {
    String draft = "filter=a%3Db&createdBy=ana&comment=OPS-12&";
    String opened = site.get(SILENCE + "/edit").body();
    post(SILENCE + "/extend", "by=4h");

    var refused =
        post(SILENCE + "/edit", draft + field(opened, "version") + "&" + field(opened, "ends"));
    assertThat(refused.statusCode()).isEqualTo(409);
    assertThat(refused.body()).contains("Nothing was saved", "<dt>End</dt>", "OPS-12");
    post(
        SILENCE + "/edit",
        draft + field(refused.body(), "version") + "&" + field(refused.body(), "ends"));
    assertThat(length()).isEqualTo(Duration.ofMinutes(330));
    assertThat(site.member.silences().getFirst().comment()).isEqualTo("OPS-12");
  }

  @Test
  void aStaleEditBringsBackNoRecurringSilence() throws Exception {
    String draft =
        "name=backup&filter=a%3Db&createdBy=ana&comment=kept&schedule=-+weekdays:+[monday]";
    assertThat(post("/recurring-silences", draft).statusCode()).isEqualTo(303);
    String version = field(site.get("/recurring-silences/backup/edit").body(), "version");
    post("/recurring-silences/backup/delete", "");

    assertThat(post("/recurring-silences", draft + "&replace=true&" + version).body())
        .contains("Nothing was saved", "deleted", ">kept<");
    assertThat(site.get("/recurring-silences").body()).contains("No recurring silences");
  }

  @Test
  void aColleaguesAcknowledgementStays() throws Exception {
    Alert hers = fire("CartSlow", "critical", 5);
    Alert other = fire("CartErrors", "critical", 5);
    String link =
        "/actions/acknowledge?alerts="
            + new AlertReference.Listed(
                    Set.of(hers.fingerprint(), other.fingerprint()), NOW.toEpochMilli())
                .encode();
    String own = "/alerts/" + hers.fingerprint() + "/acknowledgement";
    post(own, "createdBy=Ana&comment=dump+running&duration=7d");

    assertThat(site.follow(post(own, "createdBy=Max")))
        .contains("Nothing was changed", "stays acknowledged by Ana");
    assertThat(site.follow(post(link, "createdBy=Max&duration=1m")))
        .contains("1 alert acknowledged", "CartSlow stays acknowledged by Ana", "dump running");
    assertThat(post(own, "createdBy=Max&comment=typed&duration=60d").body())
        .contains("at most 30d", "value=\"typed\"");
  }

  @Test
  void aLinkLeavesALaterIncidentAloneUnlessItHasNoTime() throws Exception {
    Alert again = fire("ReplicaLag", "critical", 5);
    String link = "/actions/acknowledge?alerts=";
    String old =
        new AlertReference.Listed(
                Set.of(again.fingerprint()), NOW.minusSeconds(3600).toEpochMilli())
            .encode();

    assertThat(post(link + old, "createdBy=ana&duration=1h").body())
        .contains("has ended, and a new one is firing")
        .doesNotContain("<form id=\"action\"");
    assertThat(post(link + "f." + again.fingerprint(), "createdBy=ana&duration=1h").statusCode())
        .isEqualTo(303);
  }

  @Test
  void alertsAreListedInTheOrderOfMessages() throws Exception {
    fire("First", "critical", 50);
    fire("Fourth", "urgent", 40);
    fire("Fifth", "none", 30);
    fire("Third", "error", 20);
    fire("Second", "major", 25);
    assertThat(site.get("/?view=table").body().split("id=\"items\"")[1])
        .containsSubsequence("First", "Second", "Third", "Fourth", "Fifth");
  }

  @ParameterizedTest
  @ValueSource(strings = {"90m", "90min", "1.5h", "1h+30m"})
  void aDurationCountsFromNowOnceASilenceHasStarted(String duration) {
    post(
        SILENCE + "/edit",
        "filter=a%3Db&createdBy=ana&comment=first&starts="
            + NOW.minusSeconds(3_000)
            + "&duration="
            + duration);

    assertThat(site.member.silences())
        .filteredOn(each -> each.endsAt().isAfter(NOW))
        .extracting(each -> Duration.between(NOW, each.endsAt()))
        .containsExactly(Duration.ofMinutes(90));
  }

  @Test
  void expiringLeavesASilenceThatAColleagueHasJustExtended() throws Exception {
    String seen = field(site.get("/silences").body(), "version");
    post(SILENCE + "/extend", "by=4h");

    String page = site.follow(post(SILENCE + "/expire", seen));
    assertThat(page).contains("Nothing was changed, because somebody has just edited");
    assertThat(length()).isEqualTo(Duration.ofMinutes(330));
    assertThat(site.follow(post(SILENCE + "/expire", field(page, "version"))))
        .contains("Expired the silence");
  }

  @Test
  void expiringAReplacedSilenceLeadsToItsReplacement() throws Exception {
    String seen = field(site.get(SILENCE).body(), "version");
    post(SILENCE + "/edit", "filter=a%3Dc&createdBy=ben&comment=replacement&duration=1h");

    assertThat(site.follow(post(SILENCE + "/expire", seen)))
        .contains("Nothing was changed", "replacement", VirtualMember.SECOND_ID)
        .doesNotContain("Expired the silence");
  }

  @Test
  void deletingARecurringSilenceNamesWhatChangedAndWhatStillMutes() throws Exception {
    String form =
        "name=nights&createdBy=ana&filter=job%3Dbatch&schedule=weekdays%3A+%5Bmonday%3Asunday%5D%0Atimes%3A+%5B%7Bstart_time%3A+%2700%3A00%27%2C+end_time%3A+%2723%3A00%27%7D%5D&comment=";
    assertThat(post("/recurring-silences", form + "one").statusCode()).isEqualTo(303);
    String seen = field(site.get("/recurring-silences").body(), "version");
    post("/recurring-silences", form + "two&replace=true");

    String page = site.follow(post("/recurring-silences/nights/delete", seen));
    assertThat(page).contains("has just edited the recurring silence nights: comment.");

    String window =
        site.member.silences().stream()
            .filter(each -> each.comment().contains("two") && each.endsAt().isAfter(NOW))
            .findFirst()
            .orElseThrow()
            .id();
    post("/silences/" + window + "/extend", "by=1h");
    assertThat(site.follow(post("/recurring-silences/nights/delete", field(page, "version"))))
        .contains("Deleted the recurring silence nights.", "An edited window still mutes job=");
  }

  @Test
  void unacknowledgingLeavesAnAcknowledgementThatThePageDidNotShow() throws Exception {
    String alert = "/alerts/" + fire("DiskFull", "critical", 1).fingerprint();
    String seen = field(site.get("/").body(), "seen");
    post(alert + "/acknowledgement", "createdBy=ben&comment=mine+now");

    String page = site.follow(post(alert + "/acknowledgement/end", seen));
    assertThat(page).contains("Nothing was changed", "DiskFull stays acknowledged by ben");
    assertThat(site.follow(post(alert + "/acknowledgement/end", field(page, "seen"))))
        .contains("Removed the acknowledgement of DiskFull.");
  }

  @Test
  void acknowledgingNamesTheColleagueWhoWasFaster() throws Exception {
    Alert alert = fire("DiskFull", "critical", 1);
    String group = field(site.get("/?ack=false").body(), "selectedGroup");
    post("/alerts/" + alert.fingerprint() + "/acknowledgement", "createdBy=ben");

    assertThat(
            site.follow(
                post("/alerts/selected/acknowledgement?ack=false", group + "&createdBy=ana")))
        .contains("DiskFull stays acknowledged by ben");
  }

  @Test
  void aCommentOnAnAlertThatHasEndedStaysInTheForm() {
    var refused =
        post("/alerts/0123456789abcdef/acknowledgement", "createdBy=ana&comment=restarted");

    assertThat(refused.statusCode()).isEqualTo(404);
    assertThat(refused.body()).contains("No selected alert is firing", "value=\"restarted\"");
  }

  private String pageByHand(Optional<Alert> about) throws Exception {
    site.member.connectTeamX();
    var page =
        site.member.services().pages().page(Optional.empty(), "team-x", "ana", "Is it up?", about);
    return "?alerts=" + new AlertReference.Listed(Set.of(page.alert()), Long.MAX_VALUE).encode();
  }

  @Test
  void aPageByHandShowsItsQuestionAndThenItsAnswer() throws Exception {
    String link = "/actions/acknowledge" + pageByHand(Optional.empty());
    assertThat(site.get(link).body()).contains("Answer the page", "ana paged team-x: Is it up?");

    assertThat(site.follow(post(link, "createdBy=ben&comment=It+is")))
        .contains("Is it up?", "ben has answered: It is")
        .doesNotContain("Nothing to acknowledge", "Details");
    assertThat(site.get("/respond").body()).contains("answered by ben</span> It is");
  }

  @Test
  void aPageByHandCannotBeSilenced() throws Exception {
    String link = "/actions/silence" + pageByHand(Optional.empty());

    assertThat(site.get(link).body())
        .contains("Acknowledge it to answer")
        .doesNotContain("id=\"action\"");
    assertThat(post(link, "createdBy=ben&comment=later&duration=1h").statusCode()).isEqualTo(422);
    assertThat(site.member.silences()).hasSize(1);
  }

  @Test
  void theAnswerToAPageIsNoNoteThatAPersonWrote() throws Exception {
    Alert alert = fire("DiskFull", "critical", 1);
    post("/respond", "alert=" + alert.fingerprint() + "&createdBy=ana&text=Growing+it");
    post("/actions/acknowledge" + pageByHand(Optional.of(alert)), "createdBy=ben");

    Notes notes = site.member.services().member().pipeline().pipeline().responders().notes();
    assertThat(notes.of(List.of(alert))).hasSize(2);
    assertThat(notes.writtenOn(List.of(alert))).map(Note::text).containsExactly("Growing it");
  }

  @Test
  void aNoteReachesTheGroupOfAnAlertThatHasResolved() throws Exception {
    Alert other = fire("DiskFull", "critical", 1);
    String note = "&createdBy=ana&text=Growing+it";
    String alerts = "alert=0123456789abcdef&alert=" + other.fingerprint();

    assertThat(site.follow(post("/respond", alerts + note)))
        .contains("Added the note to 1 alert", ": Growing it");
    assertThat(post("/respond", alerts + note + "&only=true").statusCode()).isEqualTo(422);
    assertThat(post("/respond", "alert=0123456789abcdef" + note).body())
        .contains(">Growing it</textarea>");
  }

  /// Only the version in which the user saw a thing may be expired or deleted.
  @Test
  void everyFormThatEndsSomethingNamesWhatItSaw() throws Exception {
    int checked = 0;
    try (var files =
        Files.newDirectoryStream(Path.of("src/main/resources/tocsin/server/ui"), "*.mustache")) {
      for (Path file : files) {
        for (var form :
            Pattern.compile("(?s)<form [^>]*/(expire|delete)[^>]*>.*?</form>")
                .matcher(Files.readString(file))
                .results()
                .toList()) {
          assertThat(form.group()).as("%s", file).contains("name=\"version\"");
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(2);
  }
}
