/** Notes on doubtful events in a history and how they were interpreted: one sentence per kind. */
import { formatCount } from '../format.js';
import type { HistoryEvent } from './history.js';

/** For each kind, a sentence about `n` events that names the first. */
const SENTENCES = {
  'late answer': (n: number) =>
    `${formatCount(n, 'operation')} ${n === 1 ? 'was' : 'were'} answered after an info: the answer counts, the info does not`,
  'repeated answer': (n: number) =>
    `${formatCount(n, 'completion')} without an open invocation ${n === 1 ? 'repeats' : 'repeat'} an earlier answer of the same process and ${n === 1 ? 'was' : 'were'} left out`,
  'no invocation': (n: number) =>
    `${formatCount(n, 'completion')} ${n === 1 ? 'has' : 'have'} no invocation in the file: the operation may have begun at any time since the process's one before`,
  'repeated invocation': (n: number) =>
    `${formatCount(n, 'line')} ${n === 1 ? 'repeats' : 'repeat'} an invocation and ${n === 1 ? 'was' : 'were'} left out`,
  'several open': (n: number) =>
    `${formatCount(n, 'invocation')} came while the same process was still waiting for an answer: answers were matched by what was asked; give concurrent clients different processes`,
  'other answer': (n: number) =>
    `${formatCount(n, 'completion')} ${n === 1 ? 'does' : 'do'} not answer what was asked`,
  'went on after info': (n: number) =>
    `${formatCount(n, 'time')} a process went on after an info: its unfinished operation stays open beside the new ones`,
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
