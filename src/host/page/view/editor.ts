/** The scenario editor. It underlines parse errors in the text and lists them below the verdict. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, undo } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { type EditorState, Transaction } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, lineNumbers, type Tooltip } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { capital } from '../../../../reports/charts/text.js';
import type { Problem } from '../../../language/problem.js';
import { hintsAt } from '../../../scenario/hints.js';
import { button, byId, html, part, refill } from '../dom.js';
import { showSource } from './panels.js';

declare global {
  /** The editor is a script of its own, so that it can be compressed. This variable is its only export. */
  var editorScript: { readonly createEditor: typeof createEditor };
}

globalThis.editorScript = { createEditor };

/** @param typed called with the text after each change that did not come from `show` */
function createEditor(typed: (text: string) => void) {
  const view = new EditorView({
    parent: byId('editor'),
    extensions: [
      lineNumbers(),
      history(),
      yaml(),
      syntaxHighlighting(classHighlighter),
      autocompletion({ override: [complete], icons: false }),
      hoverTooltip(explain),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Scenario in YAML' }),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
          typed(state.doc.toString());
      }),
    ],
  });

  function diagnosticOf({ line, column, expected, received, hint }: Problem): Diagnostic {
    const { doc } = view.state;
    const { from: start, to: end } = doc.line(Math.min(line, doc.lines));
    const from = Math.min(start + column - 1, end);
    const message = `Line ${line}: expected ${expected}; received ${received}. ${capital(hint ?? '')}`;
    return { from, to: view.state.wordAt(from)?.to ?? end, severity: 'error', message };
  }

  function goTo(anchor: number): void {
    showSource(true);
    view.dispatch({ selection: { anchor: Math.min(anchor, view.state.doc.length) }, scrollIntoView: true });
    view.focus();
  }

  return {
    undo: () => undo(view),
    show(text: string): void {
      const old = view.state.doc.toString();
      if (old === text) return;
      const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(old !== '')];
      view.dispatch({ changes: difference(old, text), annotations });
    },
    mark(problems: readonly Problem[]): void {
      const diagnostics = problems.map(diagnosticOf);
      // Scroll to the cursor, because the list of problems shrinks the editor and could hide the line that is being
      // typed.
      const scrollIntoView = view.hasFocus && problems.length > 0;
      view.dispatch(setDiagnostics(view.state, diagnostics), { scrollIntoView });
      refill(
        byId('problems'),
        diagnostics.map(({ message, from }) => button(message, () => goTo(from))),
      );
    },
  };
}

/** Finds the part of the text that changed. Replacing only that part preserves the cursor and the scroll position. */
function difference(old: string, text: string) {
  const shorter = Math.min(old.length, text.length);
  let from = 0;
  let tail = 0;
  while (from < shorter && old[from] === text[from]) from++;
  while (from + tail < shorter && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  return { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
}

const schema = () => part('schema').json();

const hints = async ({ doc }: EditorState, offset: number) => hintsAt(await schema(), doc.toString(), offset);

const firstWord = (text: string): string => /^[\w/-]*/.exec(text)![0];

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const { from, text } = context.matchBefore(/[\w/-]*/)!;
  if (context.matchBefore(/#.*/) || !(context.explicit || /^[a-z]/i.test(text))) return null;
  const options = (await hints(context.state, from)).map((hint) => ({ label: hint.text, info: hint.about }));
  return { from, options, validFor: /^[\w/-]*$/ };
}

async function explain({ state }: EditorView, offset: number): Promise<Tooltip | null> {
  const line = state.doc.lineAt(offset);
  const pos = line.from + state.sliceDoc(line.from, offset).search(/[\w/-]*$/);
  const word = firstWord(state.sliceDoc(pos, line.to));
  const about = word && (await hints(state, pos)).find(({ text }) => firstWord(text) === word)?.about;
  return about
    ? { pos, end: pos + word.length, create: () => ({ dom: html('div', { class: 'help' }, about) }) }
    : null;
}
