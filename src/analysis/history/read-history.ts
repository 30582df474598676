/** Reads a history in either format. */
import { readEdnHistory } from './edn.js';
import type { HistoryText } from './event-fields.js';
import { readJsonlHistory } from './jsonl.js';
import type { TimeUnit } from './times.js';

export type HistoryFormat = 'edn' | 'jsonl';

export interface ReadHistory extends HistoryText {
  readonly format: HistoryFormat;
}

export interface ReadOptions {
  readonly format?: HistoryFormat | 'auto';
  /** The unit to assume for timestamps that do not state their unit. */
  readonly timeUnit?: TimeUnit;
}

export function readHistory(text: string, { format = 'auto', timeUnit }: ReadOptions = {}): ReadHistory {
  const found = format === 'auto' ? formatOf(text) : format;
  const read = found === 'edn' ? readEdnHistory(text, timeUnit) : readJsonlHistory(text, timeUnit);
  return { ...read, format: found };
}

/** Detects the format from the first key: EDN uses keywords, and JSON uses quoted names. */
function formatOf(text: string): HistoryFormat {
  // Comments, tags and lists exist only in EDN; otherwise the first key decides.
  const start = /^[\s,\ufeff]*(?:[;(#]|\[?[\s,]*(?:[;#]|\{[\s,]*:))/.exec(text.slice(0, 2000));
  return start === null ? 'jsonl' : 'edn';
}
