// The PromQL editor. tools/build-editor bundles this file with its packages.
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, closeCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, insertNewlineAndIndent } from "@codemirror/commands";
import { bracketMatching, HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView, keymap, placeholder } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { PromQLExtension } from "@prometheus-io/codemirror-promql";

const highlighting = HighlightStyle.define([
  { tag: tags.number, color: "var(--warning)" },
  { tag: tags.string, color: "var(--good)" },
  { tag: [tags.keyword, tags.function(tags.variableName)], color: "var(--quiet)" },
  { tag: tags.labelName, color: "var(--info)" },
  { tag: tags.comment, color: "var(--soft)", fontStyle: "italic" },
]);

const theme = EditorView.theme({
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", fontSize: ".95rem" },
  ".cm-content": { padding: ".44rem .2rem", caretColor: "var(--ink)" },
  // The default underline is a data URL, which the content security policy forbids.
  ".cm-lintRange": { backgroundImage: "none", textDecoration: "underline wavy var(--critical)" },
  ".cm-placeholder": { color: "var(--soft)" },
  ".cm-tooltip": { background: "var(--paper)", border: "1px solid var(--line)", borderRadius: "6px", boxShadow: "var(--shadow)" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--selected)", color: "var(--ink)" },
});

/** The editor lives in a shadow root. There CodeMirror needs no style element, which the content security policy forbids. */
export function attach(textarea, serverUrl, run) {
  const host = Object.assign(document.createElement("div"), { className: "editor" });
  const focused = document.activeElement === textarea;
  textarea.after(host);
  textarea.hidden = true;

  const view = new EditorView({
    parent: host.attachShadow({ mode: "open" }),
    doc: textarea.value,
    selection: { anchor: textarea.value.length },
    extensions: [
      new PromQLExtension().setComplete({ remote: { url: serverUrl, httpMethod: "GET" } }).asExtension(),
      autocompletion({ selectOnOpen: false, icons: false }),
      bracketMatching(),
      closeBrackets(),
      history(),
      syntaxHighlighting(highlighting),
      theme,
      placeholder(textarea.placeholder),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": textarea.ariaLabel }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) textarea.value = state.doc.toString();
      }),
      keymap.of([
        { key: "Enter", run: execute, shift: insertNewlineAndIndent },
        { key: "Tab", run: acceptCompletion },
        ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap,
      ]),
    ],
  });

  function execute() {
    closeCompletion(view);
    run();
    return true;
  }

  host.focus = () => view.focus();
  if (focused) view.focus();
  return {
    replace: (text) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } }),
    insert(text) {
      view.dispatch(view.state.replaceSelection(text));
      view.focus();
    },
  };
}
