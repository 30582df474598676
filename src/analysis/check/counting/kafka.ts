/**
 * `kafka`: Jepsen's workload for partitioned logs, without transactions. See Kingsbury, "Redpanda 21.10.1" (2022), §2.
 *
 * The verdict differs from Jepsen's in two cases. Acknowledged messages beyond the last polled offset make it
 * inconclusive, not failed. A subscription excuses only the skips and rewinds of the process that subscribed.
 */
import { put } from '../../../kernel/collect.js';
import { formatCount } from '../../format.js';
import type { Explanation } from '../evaluation.js';
import { jsonKey, showJson } from '../objects/value.js';
import type { CountingChecker, CountingResult } from './checker.js';
import {
  type Anomaly,
  type AnomalyName,
  eventAt,
  explained,
  messageText,
  sightingText,
  TITLES,
} from './kafka/anomaly.js';
import { contentAnomalies, type Message, type Partition, partitionsOf, unpolled } from './kafka/partition.js';
import { malformedStep, type Sighting, type Step, stepOf } from './kafka/steps.js';

/** The maximum number of cases that the result lists for one anomaly. */
const LISTED_MAX = 32;

export const kafka: CountingChecker = {
  knowsKeys: true,
  rejects: { txn: 'Kafka transactions are not supported; record the workload with transactions turned off' },
  malformed: malformedStep,
  check(operations, options): CountingResult {
    const steps = operations.map((operation) => stepOf(operation, options));
    const checked = steps.filter(({ messages }) => messages.size > 0).length;
    const byKey = partitionsOf(steps);
    const partitions = [...byKey.values()];
    const messages = partitions.flatMap((partition) => [...partition.messages.values()]);
    const reused = messages.find(({ sends }) => sends.length > 1);
    if (reused !== undefined) {
      const reason = reusedText(reused);
      return { verdict: 'inconclusive', reason, checked, map: { error: reason }, failures: [] };
    }
    const missing = partitions.map(unpolled);
    const unseen = missing.flatMap((each) => each.unseen);
    const anomalies = [
      ...partitions.flatMap(contentAnomalies),
      ...missing.flatMap(({ lost }) => lost),
      ...orderAnomalies(steps, byKey, options.seeks),
      ...(options.isComplete ? unmatched(unseen, messages) : []),
    ];
    const violations = anomalies.filter(({ allowed }) => !allowed);
    const all = byName(anomalies);
    const bad = byName(violations);
    const polled = messages.filter((message) => message.polled !== undefined);
    const reason = violations.length > 0 ? undefined : doubtOf(unseen, polled.length);
    const counts = {
      ...Object.fromEntries(bad.map(([name, cases]) => [`${name}-count`, cases.length])),
      'allowed-by-rebalance-count': anomalies.length - violations.length,
      'unseen-count': unseen.length,
      'never-sent-count': polled.filter(({ sends }) => sends.length === 0).length,
    };
    return {
      verdict: violations.length > 0 ? 'fail' : reason === undefined ? 'pass' : 'inconclusive',
      ...(reason !== undefined && { reason, isIdle: true as const }),
      checked,
      map: {
        'acknowledged-count': messages.filter(({ sends }) => sends[0]?.by.outcome === 'ok').length,
        'polled-count': polled.length,
        ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0)),
        'error-types': all.map(([name]) => name),
        'bad-error-types': bad.map(([name]) => name),
        ...Object.fromEntries(
          all.map(([name, cases]) => [
            name,
            { count: cases.length, errs: cases.slice(0, LISTED_MAX).map(({ details }) => details) },
          ]),
        ),
      },
      failures: bad.map(explainFirst),
    };
  },
};

type Cases = readonly [AnomalyName, readonly Anomaly[]];

function byName(anomalies: readonly Anomaly[]): Cases[] {
  const groups = Map.groupBy(anomalies, ({ name }) => name);
  return (Object.keys(TITLES) as AnomalyName[])
    .filter((name) => groups.has(name))
    .map((name) => [name, groups.get(name)!]);
}

function explainFirst([name, cases]: Cases): Explanation {
  const { explanation, window } = cases[0]!.explain();
  const count = cases.length > 1 ? ` (one of ${formatCount(cases.length, 'case')})` : '';
  return { explanation: `${TITLES[name]}${count}: ${explanation}`, window };
}

/** The messages that were only sent, or only polled. */
function unmatched(unseen: readonly Sighting[], messages: readonly Message[]): Anomaly[] {
  const anomaly = (name: AnomalyName, rest: string) => (sighting: Sighting) => ({
    name,
    details: { key: sighting.key, value: sighting.value },
    explain: () => explained(`on key ${sighting.key}, ${sightingText(sighting)}, ${rest}`, [sighting]),
  });
  const invented = messages.flatMap(({ sends, polled }) => (sends.length === 0 && polled) || []);
  return [
    ...unseen.map(anomaly('unseen', 'but even the final polls did not return it')),
    ...invented.map(anomaly('never-sent', 'but no client had sent it')),
  ];
}

const reusedText = ({ value, sends: [first, second] }: Message): string =>
  `${showJson(value)} was sent to key ${first!.key} more than once (events ${eventAt(first!.by)} and ${eventAt(second!.by)}), so its copies cannot be distinguished; send each value only once`;

/** Explains why a history without violations is inconclusive, or returns `undefined` if it passes. */
function doubtOf(unseen: readonly Sighting[], polledCount: number): string | undefined {
  const [first] = unseen;
  if (first === undefined) return polledCount === 0 ? 'no poll returned a message' : undefined;
  return `no poll reached ${formatCount(unseen.length, 'acknowledged message')}: for example, ${sightingText(first)} to key ${first.key}. Either the end of the log is lost, or the consumers were behind. End the test by polling every key up to its last offset`;
}

interface Client {
  subscribed: boolean;
  /** For each key, the last message of a successful poll and of a successful send. */
  readonly last: { readonly poll: Map<string, Sighting>; readonly send: Map<string, Sighting> };
  /** The keys that a rebalance may have moved since their last successful poll. */
  readonly movable: Set<string>;
}

/** The maximum number of skipped values that the result lists for one skip. */
const SKIPPED_MAX = 32;

/** Checks that each process polls every partition in order and without gaps, and that its sends arrive in order. */
function orderAnomalies(
  steps: readonly Step[],
  partitions: ReadonlyMap<string, Partition>,
  seeks = false,
): Anomaly[] {
  const clients = new Map<number | string, Client>();
  const found: Anomaly[] = [];
  for (const step of steps) {
    const { f, process, outcome } = step.operation;
    const client =
      clients.get(process) ??
      put(clients, process, {
        subscribed: false,
        last: { poll: new Map(), send: new Map() },
        movable: new Set(),
      });
    for (const key of step.rebalanced) client.movable.add(key);
    if (f !== 'poll' && f !== 'send') {
      if (outcome !== 'fail') select(client, step);
      continue;
    }
    if (f === 'send' && outcome === 'fail') continue;
    for (const [key, messages] of step.messages) {
      const wasMoved = f === 'poll' && step.rebalanced.includes(key);
      let previous = seeks && f === 'poll' ? undefined : client.last[f].get(key);
      for (const next of messages) {
        const anomaly = previous && between(previous, next, partitions.get(key)!);
        const allowed = f === 'poll' && (client.subscribed || client.movable.has(key));
        if (anomaly !== undefined && previous!.by !== next.by) found.push({ ...anomaly, allowed });
        else if (anomaly !== undefined && !wasMoved) found.push(anomaly);
        previous = next;
      }
      if (outcome !== 'ok') continue;
      client.last[f].set(key, previous!);
      if (f === 'poll' && !wasMoved) client.movable.delete(key);
    }
  }
  return found;
}

/** Applies `assign` or `subscribe`, which replace the keys of the consumer. */
function select(client: Client, { operation, kept }: Step): void {
  for (const last of Object.values(client.last))
    for (const key of last.keys()) if (!kept.includes(key)) last.delete(key);
  if (client.subscribed) for (const key of client.last.poll.keys()) client.movable.add(key);
  client.subscribed = operation.f === 'subscribe';
}

/** Compares two consecutive messages of a process. Sends may skip offsets, because other producers use them. */
function between(
  first: Sighting,
  second: Sighting,
  { key, log, indices, messages }: Partition,
): Anomaly | undefined {
  const indexOf = ({ offset, value }: Sighting): number =>
    indices.get(offset ?? messages.get(jsonKey(value))?.places[0]?.offset ?? Number.NaN) ?? Number.NaN;
  const from = indexOf(first);
  const to = indexOf(second);
  const delta = to - from;
  const f = second.by.f === 'send' ? 'send' : 'poll';
  if (Number.isNaN(delta) || delta === 1 || (delta > 1 && f === 'send')) return undefined;
  const scope = first.by === second.by ? 'int-' : '';
  const details = {
    key,
    delta,
    values: [first.value, second.value],
    events: [first, second].map(({ by }) => eventAt(by)),
  };
  const pair = (): string =>
    `on key ${key}, ${sightingText({ ...first, offset: log[from]![0]!.offset })} and then ${messageText({ ...second, offset: log[to]![0]!.offset })} (${scope === '' ? `event ${eventAt(second.by)}` : 'same operation'})`;
  if (delta < 1) {
    const result =
      f === 'send' ? 'The log does not keep the order of its sends' : 'Its position did not advance';
    return {
      name: `${scope}nonmonotonic-${f}`,
      details,
      explain: () => explained(`${pair()}. ${result}`, [first, second]),
    };
  }
  const skipped = log.slice(from + 1, Math.min(to, from + 1 + SKIPPED_MAX)).map(([placed]) => placed!);
  return {
    name: `${scope}poll-skip`,
    details: { ...details, skipped: skipped.map(({ value }) => value) },
    explain: () =>
      explained(
        `${pair()}. It skipped ${formatCount(delta - 1, 'message')}: ${delta > 2 ? 'for example, ' : ''}${sightingText(skipped[0]!)}`,
        [first, second, skipped[0]!],
      ),
  };
}
