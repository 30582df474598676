/** The scenario editor. It underlines parse errors in the text and lists them below the verdict. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
} from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  invertedEffects,
  undo,
  undoDepth,
} from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { Annotation, type EditorState, StateEffect, StateField, Transaction } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, lineNumbers, type Tooltip } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { capital } from '../../../../reports/charts/text.js';
import type { Problem } from '../../../language/problem.js';
import { hintsAt } from '../../../scenario/hints.js';
import { button, byId, html, part, refill } from '../dom.js';
import type { Design } from '../messages.js';
import { showSource } from './panels.js';

declare global {
  /** The editor is a script of its own, so that it can be compressed. This variable is its only export. */
  var editorScript: { readonly createEditor: typeof createEditor };
}

globalThis.editorScript = { createEditor };

/** The rest of the design is part of the editor's state, so that Undo restores it with the text. */
type Rest = Omit<Design, 'text'>;
const setRest = StateEffect.define<Rest>();
const rest = StateField.define<Rest>({
  create: () => ({ file: '', data: [] }),
  update: (value, { effects }) => effects.findLast((each) => each.is(setRest))?.value ?? value,
});
/** Marks a change from `show`. It is true if the change continues the drag that made the previous one. */
const continues = Annotation.define<boolean>();

const HISTORY = [
  rest,
  history({ joinToEvent: (change, isAdjacent) => change.annotation(continues) ?? isAdjacent }),
  invertedEffects.of(({ effects, startState }) =>
    effects.some((each) => each.is(setRest)) ? [setRest.of(startState.field(rest))] : [],
  ),
];

/** @param edited called after each change that did not come from `show`, such as typing or Undo */
function createEditor(edited: (design: Design) => void) {
  /** The gesture that made the latest change. */
  let latestGesture: number | undefined;
  const view = new EditorView({
    parent: byId('editor'),
    extensions: [
      lineNumbers(),
      HISTORY,
      yaml(),
      syntaxHighlighting(classHighlighter),
      autocompletion({ override: [complete], icons: false }),
      hoverTooltip(explain),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Scenario in YAML' }),
      EditorView.updateListener.of(({ transactions, docChanged, startState, state }) => {
        byId<HTMLButtonElement>('undo').disabled = undoDepth(state) === 0;
        if (!docChanged && state.field(rest) === startState.field(rest)) return;
        if (transactions.some((each) => each.annotation(continues) !== undefined)) return;
        latestGesture = undefined;
        edited({ ...state.field(rest), text: state.doc.toString() });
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
    /** @param gesture consecutive changes with the same number are undone together */
    show({ text, ...others }: Design, gesture?: number): void {
      const old = view.state.doc.toString();
      const { file } = view.state.field(rest);
      const isNew = file !== '' && (old !== text || file !== others.file);
      const annotations = [
        continues.of(gesture !== undefined && gesture === latestGesture),
        // The history joins only changes that are close in time, but a drag may pause.
        Transaction.time.of(0),
        Transaction.addToHistory.of(isNew),
      ];
      if (isNew) latestGesture = gesture;
      view.dispatch({ changes: difference(old, text), effects: setRest.of(others), annotations });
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
  const options = (await hints(context.state, from)).map((hint) => ({
    label: hint.text,
    info: hint.about,
    apply,
  }));
  return { from, options, validFor: /^[\w/-]*$/ };
}

/** Replaces the whole word at the cursor. A key keeps the colon that it already has. */
function apply(view: EditorView, { label }: Completion, from: number, to: number): void {
  const [, word, colon] = /^([\w/-]*)( *:(?= |$))?/.exec(
    view.state.sliceDoc(to, view.state.doc.lineAt(to).to),
  )!;
  const text = colon ? label.replace(/: $/, '') : label;
  view.dispatch(
    insertCompletionText(view.state, text, from, colon || !label.endsWith(': ') ? to + word!.length : to),
  );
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
