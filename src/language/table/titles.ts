/** The titles that Foretell understands in a table of requests, in order of preference, and as `keyOf` spells them. */
import { keyOf, unitIn } from './table.js';

export const TIME_TITLES: readonly string[] = ['time', 'timestamp', 'ts', 'datetime'];

/** Each title is a pattern for a whole name without its unit. */
export const REQUEST_TITLES = {
  latency: ['elapsed', 'latency', 'duration', 'responsetime'],
  start: ['due', 'planned', 'intended', 'sent', 'start', 'timestamp', ...TIME_TITLES],
  status: ['success', 'status', 'statuscode', 'responsecode', 'code'],
  sent: ['request(?:size|bytes|length)', 'sentbytes'],
  received: ['response(?:size|bytes|length)', 'receivedbytes', 'bytes'],
} as const;

export const isTitled = (title: string, pattern: string): boolean =>
  new RegExp(`^${pattern}$`).test(keyOf(unitIn(title).bare));

/** Whether a title names an id or a property of one request. `sent` and `success` could also head counts. */
export function describesRequest(title: string): boolean {
  const { latency, status, sent, received } = REQUEST_TITLES;
  const patterns = [...latency, ...status.slice(1), ...sent, ...received];
  return /(^|[\s_-])id$/.test(title) || patterns.some((pattern) => isTitled(title, pattern));
}
