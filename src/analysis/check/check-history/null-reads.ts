/** Decides whether a read that returns `null` saw the value `null` or has an unknown result. */
import type { HistoryEvent, Json, Operation } from '../../history/history.js';
import { isRead } from '../sessions/history.js';

/**
 * The meaning of a read that returned `null`. With `value`, the read saw `null`. With `unknown`, its result is not
 * known, as in Jepsen's models. `auto` chooses `unknown` if the initial state is not `null` and no operation writes
 * `null`. Otherwise it chooses `value`.
 */
export type NullReads = 'value' | 'unknown' | 'auto';

export interface NullReadsOptions {
  readonly model: string;
  readonly initial?: Json;
  readonly nullReads?: NullReads;
}

export function nullReadsOf(events: readonly HistoryEvent[], options: NullReadsOptions): 'value' | 'unknown' {
  const { model, initial, nullReads = 'auto' } = options;
  if (nullReads !== 'auto') return nullReads;
  if (initial === undefined || initial === null) return 'value';
  if (model === 'multi-register') return 'unknown';
  if (model !== 'register' && model !== 'cas-register') return 'value';
  const writesNull = ({ type, f, value }: HistoryEvent) =>
    type === 'invoke' && !isRead(f) && (value === null || (Array.isArray(value) && value.includes(null)));
  return events.some(writesNull) ? 'value' : 'unknown';
}

export function isUnknownRead({ f, outcome, output }: Operation, nullReads: 'value' | 'unknown'): boolean {
  return nullReads === 'unknown' && isRead(f) && outcome === 'ok' && output === null;
}
