/** The fault assumptions of the queue, and the coverage conditions that a hunt should reach. */
import type { Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

export const sometimes = (p: SettingsOf<typeof params>) =>
  [
    p.ack === 'manual' &&
      [p.consumers, p.subscribers].some((groups) => (groups as { nodes: string[] }).nodes.length > 0) &&
      'a message is redelivered',
    p.deduplicate > 0 && 'a repeated publish is recognised',
    'a node takes over stored messages',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;

/**
 * The queue's assumptions. Wall clocks must not jump, because the queue uses them for deduplication windows and
 * timeouts, which outlast restarts and leader changes.
 */
export const assumes = (): Assumptions => ({ never: ['message-altered', 'record-lost', 'clock-jump'] });
