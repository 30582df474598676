/** The anomalies of Jepsen's Kafka workload, with Jepsen's names, and the phrases that their explanations share. */
import type { Operation } from '../../../history/history.js';
import type { Explanation } from '../../evaluation.js';
import { showJson } from '../../objects/value.js';
import type { CountingMap } from '../checker.js';
import type { Sighting } from './steps.js';

/** The title of each anomaly. Causes come before their usual consequences, and are reported first. */
export const TITLES = {
  'inconsistent-offsets': 'Inconsistent offsets',
  'lost-write': 'Lost write',
  unseen: 'Message that no poll returned',
  'never-sent': 'Message that nobody sent',
  duplicate: 'Duplicate',
  G1a: 'Read of a failed send (G1a)',
  'int-nonmonotonic-poll': 'Non-monotonic poll within one operation',
  'int-poll-skip': 'Skip within one poll operation',
  'nonmonotonic-poll': 'Non-monotonic poll',
  'poll-skip': 'Skip between polls',
  'int-nonmonotonic-send': 'Non-monotonic send within one operation',
  'nonmonotonic-send': 'Non-monotonic send',
} as const;

export type AnomalyName = keyof typeof TITLES;

export interface Anomaly {
  readonly name: AnomalyName;
  /** The fields for the result map. */
  readonly details: CountingMap;
  /** Set if the anomaly is not a violation, because a rebalance of a consumer group can explain it. */
  readonly allowed?: boolean;
  explain(): Explanation;
}

export const eventAt = ({ start, end }: Operation): number => (Number.isFinite(end) ? end : start);

export const messageText = ({ value, offset }: Sighting): string =>
  `${showJson(value)}${offset === null ? '' : ` at offset ${offset}`}`;

/** For example, `process 1 polled "a" at offset 3 (event 7)`. */
export const sightingText = (sighting: Sighting): string =>
  `process ${sighting.by.process} ${sighting.by.f === 'send' ? 'sent' : 'polled'} ${messageText(sighting)} (event ${eventAt(sighting.by)})`;

export const explained = (explanation: string, sightings: readonly Sighting[]): Explanation => ({
  explanation,
  window: [...new Set(sightings.map(({ by }) => by))].sort((a, b) => a.start - b.start),
});
