package tocsin.server.ui.editor;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.duration.DurationText;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.configs.Change;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.configs.Tenant;
import tocsin.server.configs.Upload;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.replay.Night;
import tocsin.server.ui.editor.TrialResults.Checked;
import tocsin.server.ui.editor.TrialResults.Replayed;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.TeamNarrowing;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Edits one stored rule group. A write names the version that it started from, and is refused if
/// there is a newer one. The page then keeps the draft, and shows the other change.
@Path("/rule-groups/edit")
@Scoped(Scoping.CONFINED)
@TeamNarrowing.Exempt
public final class GroupEditorPage {
  private final ConfigService configs;
  private final TrialResults trials;
  private final Supplier<Instant> clock;
  private final Rendering render;

  GroupEditorPage(
      ConfigService configs, TrialResults trials, Supplier<Instant> clock, Rendering render) {
    this.configs = configs;
    this.trials = trials;
    this.clock = clock;
    this.render = render;
  }

  /// @param theirs the newest version, if the draft started from another
  /// @param changes what saving would change
  /// @param rejection why the stored version is not in force
  record Model(
      Draft draft,
      Outcome outcome,
      Optional<VersionView> theirs,
      List<DiffLine> changes,
      Optional<String> rejection,
      List<RuleChoice> rules,
      List<VersionView> versions,
      String list) {
    boolean isChanged() {
      return !changes.isEmpty();
    }

    Optional<VersionView> stored() {
      return versions.stream().findFirst();
    }
  }

  /// The result of a button.
  record Outcome(String problem, Optional<Checked> checked, Optional<Replayed> replayed) {
    static final Outcome NONE = failed("");

    static Outcome failed(String problem) {
      return new Outcome(problem, Optional.empty(), Optional.empty());
    }
  }

  /// @param value its position and name, so that a change to the text is noticed
  record RuleChoice(String value, String name, String expression, boolean selected) {}

  /// A stored group, or an example for a new one.
  @GET
  public Response open(@Context UriInfo uri, @Context HttpHeaders headers) {
    try {
      Draft link = draft(Fields.of(uri));
      History history = history(link);
      if (!link.isNew() && history.versions().isEmpty()) {
        throw ConfigException.notFound("The " + ConfigService.NO_GROUP + ".");
      }
      return render.answer(
          200,
          page(history, history.version(), link.openedAt(history), Outcome.NONE),
          uri,
          headers);
    } catch (ConfigException e) {
      return RuleEditor.refused(e, render, uri);
    }
  }

  /// Does what the field `do` says.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response submit(
      MultivaluedMap<String, String> form, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var fields = new Fields(form);
    Draft draft;
    try {
      draft = draft(fields);
    } catch (ConfigException e) {
      return RuleEditor.refused(e, render, uri);
    }
    try {
      var edit =
          new ConfigService.Edit(
              fields.author(), Optional.of(draft.base()), Caller.current()::mayRead);
      return switch (fields.get("do")) {
        case "save" -> done("Saved", save(draft, edit), uri);
        case "delete" -> {
          configs.delete(draft.key(), edit);
          yield done("Deleted", draft.key(), uri);
        }
        case "rollback" -> {
          configs.rollBack(draft.key(), Fields.of(uri).get("version"), edit);
          yield done("Rolled back", draft.key(), uri);
        }
        case "expression" ->
            render.answer(200, page(withExpression(draft), Outcome.NONE), uri, headers);
        case "check", "replay" ->
            render.answer(
                200, page(draft, trial(draft, fields.get("do").equals("replay"))), uri, headers);
        default ->
            throw ConfigException.invalid(
                "do: expected save, check, replay, expression, rollback or delete");
      };
    } catch (ConfigException e) {
      boolean conflict = e.kind() == ConfigException.Kind.CONFLICT;
      Page page = conflict ? conflict(draft) : page(draft, Outcome.failed(e.reason()));
      return render.answer(e.kind().status(), page, uri, headers);
    } catch (IllegalArgumentException e) {
      return render.answer(
          400, page(draft, Outcome.failed(String.valueOf(e.getMessage()))), uri, headers);
    }
  }

  /// Also narrows the request to the tenant, so that checks and replays see only its data.
  private Draft draft(Fields fields) {
    Tenant tenant = configs.tenant(RequestScope.current(), fields.get("tenant"));
    tenant.scope(configs.label()).ifPresent(RequestScope::narrow);
    return Draft.of(tenant, fields);
  }

  private History history(Draft draft) {
    return draft.isNew() ? History.NONE : configs.history(draft.key());
  }

  /// The key that the text has.
  private static DocumentKey keyOf(Draft draft) {
    if (draft.text().lines().anyMatch(line -> line.startsWith("groups:"))) {
      throw ConfigException.invalid(
          "This is a rule file. Paste one of its groups, from its name on and without the"
              + " dash, or upload the file with tocsin rules sync.");
    }
    DocumentKey key = Upload.groupKey(draft.tenant(), draft.namespace(), draft.text());
    if (!draft.isNew() && !key.group().equals(draft.group())) {
      throw ConfigException.invalid(
          "The name of a group cannot change. Create a new group with this text, and then"
              + " delete this one.");
    }
    return key;
  }

  private DocumentKey save(Draft draft, ConfigService.Edit edit) throws InterruptedException {
    DocumentKey key = keyOf(draft);
    History history = configs.history(key);
    // A new group may take the name of a deleted one.
    boolean free = draft.isNew() && history.content().isEmpty();
    if (draft.isNew() && !free) {
      throw new ConfigException(
          ConfigException.Kind.TAKEN,
          "The name "
              + key.group()
              + " is taken by another group in this namespace. Choose another, or"
              + " edit that group.");
    }
    configs.put(
        key, Content.of(draft.text()), free ? edit.basedOn(Optional.of(history.version())) : edit);
    return key;
  }

  private static Response done(String action, DocumentKey key, UriInfo uri) {
    return Notice.done(
        uri,
        RuleEditor.link(key.tenant(), key.namespace(), key.group()),
        action + " the group " + key.namespace() + " / " + key.group() + ".");
  }

  /// The form now names the version that the page shows, so that the next attempt replaces it.
  private Page conflict(Draft draft) {
    Draft named = draft.isNew() ? draft.basedOn(keyOf(draft).group(), "") : draft;
    History history = history(named);
    return page(
        history,
        named.base(),
        named.basedOn(named.group(), history.version()),
        Outcome.failed(
            "Nothing was saved, because the group has changed. Your draft is below."
                + " Take over what you need and try again."));
  }

  private RuleGroupSpec compiled(Draft draft) {
    return configs.compile(keyOf(draft), Content.of(draft.text())).groups().getFirst();
  }

  private Draft withExpression(Draft draft) {
    var _ = compiled(draft);
    int rule = choices(draft).stream().map(RuleChoice::value).toList().indexOf(draft.rule());
    if (rule < 0 || draft.expression().isEmpty()) {
      throw ConfigException.invalid("Choose a rule of the text, and enter its expression.");
    }
    Draft edited = draft.withText(ExpressionEdit.replace(draft.text(), rule, draft.expression()));
    var _ = compiled(edited);
    return edited;
  }

  private Outcome trial(Draft draft, boolean replays) throws InterruptedException {
    RuleGroupSpec group = compiled(draft);
    ConfigService.checkSources(group, Caller.current()::mayRead);
    Optional<Checked> checked = Optional.of(trials.check(group));
    if (!replays) {
      return new Outcome("", checked, Optional.empty());
    }
    DocumentKey key = keyOf(draft);
    // A stored version that is not in force notifies nobody.
    List<RuleGroupSpec> stored =
        configs.rejection(key).isPresent()
            ? List.of()
            : configs
                .history(key)
                .content()
                .map(content -> configs.compile(key, content).groups())
                .orElse(List.of());
    Instant now = clock.get();
    var range =
        new ReplayRange(
            now.minus(DurationText.parse(draft.last())),
            now,
            true,
            Night.parse("22:00-06:00", draft.zone()));
    return new Outcome("", checked, Optional.of(trials.replay(range, stored, group)));
  }

  private static List<RuleChoice> choices(Draft draft) {
    var choices = new ArrayList<RuleChoice>();
    for (YamlNode rule : ExpressionEdit.rules(draft.text())) {
      var fields = tocsin.yaml.Fields.of(rule, new Problems());
      String name = fields.text("alert").orElseGet(() -> fields.text("record", "")).strip();
      String value = (choices.size() + " " + name).strip();
      choices.add(new RuleChoice(value, name, fields.text("expr", ""), value.equals(draft.rule())));
    }
    return choices;
  }

  private Page page(Draft draft, Outcome outcome) {
    History history;
    try {
      history = history(draft);
    } catch (ConfigException _) {
      // The outcome has the reason, and the draft must be shown all the same.
      history = History.NONE;
    }
    return page(history, draft.base(), draft, outcome);
  }

  private Page page(History history, String base, Draft draft, Outcome outcome) {
    Instant now = clock.get();
    Optional<Change> started =
        history.versions().stream().filter(each -> each.id().equals(base)).findFirst();
    var model =
        new Model(
            draft,
            outcome,
            history
                .newest()
                .filter(newest -> !newest.id().equals(base))
                .map(newest -> VersionView.of(history, newest, started, now)),
            history.content().isEmpty()
                ? List.of()
                : DiffLine.between(history.content(), Optional.of(Content.of(draft.text()))),
            history.content().flatMap(_ -> configs.rejection(draft.key())),
            draft.text().length() > Content.MAX_BYTES ? List.of() : choices(draft),
            VersionView.all(history, now),
            Link.to("rule-groups").with("tenant", draft.tenant().toString()).toString());
    String title = draft.isNew() ? "New rule group" : draft.namespace() + " / " + draft.group();
    return Page.still("rule-group", title, RuleEditor.SECTION, model);
  }
}
