/** Completion and hover texts of the editor. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { EditorState } from '@codemirror/state';
import type { EditorView, Tooltip } from '@codemirror/view';
import { hintsAt } from '../../../scenario/hints.js';
import { byId, html } from '../dom.js';
import { inflated } from '../link.js';

const schema = () => new Response(inflated(byId('schema').textContent)).json();

const hints = async ({ doc }: EditorState, offset: number) => hintsAt(await schema(), doc.toString(), offset);

const firstWord = (text: string): string => /^[\w/-]*/.exec(text)![0];

export async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const { from, text } = context.matchBefore(/[\w/-]*/)!;
  if (context.matchBefore(/#.*/) || !(context.explicit || /^[a-z]/i.test(text))) return null;
  const options = (await hints(context.state, from)).map((hint) => ({ label: hint.text, info: hint.about }));
  return { from, options, validFor: /^[\w/-]*$/ };
}

export async function explain({ state }: EditorView, offset: number): Promise<Tooltip | null> {
  const line = state.doc.lineAt(offset);
  const pos = line.from + state.sliceDoc(line.from, offset).search(/[\w/-]*$/);
  const word = firstWord(state.sliceDoc(pos, line.to));
  const about = word && (await hints(state, pos)).find(({ text }) => firstWord(text) === word)?.about;
  return about
    ? { pos, end: pos + word.length, create: () => ({ dom: html('div', { class: 'help' }, about) }) }
    : null;
}
