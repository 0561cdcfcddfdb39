// The editor for a reader's program. It lives in a shadow tree: there, its styles need no permission of the page's
// content security policy.

import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { EditorView, drawSelection, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const look = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--card)", fontSize: "var(--code-size, 12.5px)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
  ".cm-gutters": { color: "var(--soft)", backgroundColor: "var(--card)", border: "0" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "transparent" },
  "&.cm-focused .cm-activeLine": { backgroundColor: "color-mix(in srgb, var(--faint) 60%, transparent)" },
  ".cm-cursor": { borderLeftColor: "var(--ink)" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground": {
    backgroundColor: "color-mix(in srgb, var(--edge) 36%, transparent)",
  },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "transparent", outline: "1px solid var(--edge)" },
});

const colours = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], color: "var(--term1)" },
  { tag: [tags.string, tags.regexp], color: "var(--term3)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--term6)" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: "var(--term4)" },
  { tag: tags.comment, color: "var(--soft)" },
]);

/** The editor outlives its panel: after a look at the story, the reader finds the text, the cursor and undo again. */
let view;
let tell;

/** Replaces the text. */
export function replace(text) {
  view?.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, selection: { anchor: 0 }, scrollIntoView: true });
}

/** Shows the editor in `host`, the first time with this text. `changed` gets the text at once, and each change. */
export function show(host, text, label, changed) {
  const root = host.attachShadow({ mode: "open", delegatesFocus: true });
  // Letters in the text are no keys of the page.
  host.onkeydown = (event) => event.stopPropagation();
  const state = view?.state ?? firstState(text, label);
  view?.destroy();
  view = new EditorView({ state, parent: root, root, scrollTo: EditorView.scrollIntoView(state.selection.main, { yMargin: 120 }) });
  tell = changed;
  tell(state.doc.toString());
}

function firstState(text, label) {
  return EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(),
      history(),
      drawSelection(),
      highlightActiveLine(),
      indentOnInput(),
      bracketMatching(),
      javascriptLanguage,
      syntaxHighlighting(colours),
      // Tab leaves the editor, as it leaves every field.
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.updateListener.of((update) => update.docChanged && tell(update.state.doc.toString())),
      look,
    ],
  });
}
