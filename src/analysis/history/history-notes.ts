/** Builds the notes that explain how ambiguous events in a history were interpreted. */
import { formatCount } from '../format.js';
import type { HistoryEvent } from './history.js';

/** For each kind of ambiguity, builds a sentence that counts the `n` affected events and names the first of them. */
const SENTENCES = {
  'late completion': (n: number) =>
    `${formatCount(n, 'operation')} completed after an info event: the completion is used and the info event is ignored`,
  'repeated completion': (n: number) =>
    `${formatCount(n, 'completion')} without an open invocation ${n === 1 ? 'repeats' : 'repeat'} an earlier completion of the same process and ${n === 1 ? 'was' : 'were'} left out`,
  'no invocation': (n: number) =>
    `${formatCount(n, 'completion')} ${n === 1 ? 'has' : 'have'} no invocation in the file: the operation may have begun at any time after the previous operation of its process`,
  'repeated invocation': (n: number) =>
    `${formatCount(n, 'line')} ${n === 1 ? 'repeats' : 'repeat'} an invocation and ${n === 1 ? 'was' : 'were'} left out`,
  'several open': (n: number) =>
    `${formatCount(n, 'invocation')} occurred while the same process had an operation in progress, so completions were matched by operation and value. Give each concurrent client its own process`,
  'mismatched completion': (n: number) =>
    `${formatCount(n, 'completion')} ${n === 1 ? 'does' : 'do'} not match the invocation`,
  'continued after info': (n: number) =>
    `a process continued after an info event ${formatCount(n, 'time')}, so its unfinished operation is treated as concurrent with the later ones`,
} as const;

export type HistoryWarning = keyof typeof SENTENCES;

export interface HistoryWarnings {
  add(warning: HistoryWarning, event: HistoryEvent, detail?: string): void;
  sentences(): readonly string[];
}

export function createHistoryWarnings(): HistoryWarnings {
  const found = new Map<HistoryWarning, { count: number; readonly first: string }>();
  return {
    add(warning, { index, process, type, f }, detail = `${type} ${f}`) {
      const known = found.get(warning);
      if (known !== undefined) known.count++;
      else found.set(warning, { count: 1, first: `event ${index}, process ${process}: ${detail}` });
    },
    sentences: () =>
      [...found].map(([warning, { count, first }]) => `${SENTENCES[warning](count)} (first: ${first})`),
  };
}
