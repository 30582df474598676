/** The story of a run, as a pure function of its records: what struck, what gave way, and whether it came back. */

import { formatDuration, formatInstant } from '../../analysis/format.js';
import { GIVING, OF_CLIENTS } from '../../analysis/results/first-to-give.js';
import type { StoryEvent } from '../../analysis/results/system.js';
import { greatest } from '../../kernel/collect.js';
import { type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import type { EdgeRecord, GroupRecord } from './ledger.js';
import type { ClientRecord } from './operations.js';
import { type Period, WINDOWS } from './series.js';
import { Detector } from './story/detector.js';
import { clientSymptoms, edgeSymptoms, groupSymptoms, type Symptom } from './story/symptoms.js';
import type { Trigger } from './story/triggers.js';

const UNNOTICED = {
  kind: 'unnoticed',
  at: '',
  text: 'Clients saw no clear rise in failures, and no lasting rise of their mean latency by half.',
} as const;

interface Records {
  readonly groups: readonly GroupRecord[];
  readonly edges: readonly EdgeRecord[];
  readonly clients: readonly ClientRecord[];
}

/** In order of time. Of simultaneous events, causes come first: triggers, nodes, the deepest edges, clients. */
export function storyOf(
  { groups, edges, clients }: Records,
  triggers: readonly Trigger[],
  { warmUp, duration: end }: Period,
): readonly StoryEvent[] {
  const latencies = clients.flatMap(({ operations }) =>
    [...operations.values()].map(({ latency }) => latency),
  );
  const detector = new Detector(
    triggers,
    warmUp,
    Math.max(...latencies.map(({ windows }) => windows.length - 1)),
  );
  const symptoms = groups.flatMap((group) => groupSymptoms(group, detector));
  const isOfClients = ({ from }: EdgeRecord) => clients.some(({ client }) => client === from);
  for (const edge of edges.toReversed().sort((a, b) => Number(isOfClients(a)) - Number(isOfClients(b)))) {
    // Without retries, the failed attempts of clients are their failed operations, which are told anyway.
    const repeats = edge.retrying.sum === 0 && isOfClients(edge);
    const isTold = (symptom: Symptom) =>
      symptom.kind !== 'failing' || !repeats || givesFirst(edge, symptom, symptoms, triggers);
    symptoms.push(...edgeSymptoms(edge, detector).filter(isTold));
  }
  symptoms.push(...clients.flatMap((client) => clientSymptoms(client, detector)));
  const canCompare = latencies.length > 0 && latencies.every((latency) => detector.usual(latency));
  const isNoticed = symptoms.some(({ kind }) => OF_CLIENTS.includes(kind));
  const unnoticed = canCompare && !isNoticed ? [{ ...UNNOTICED, from: end, to: end }] : [];
  return [...triggers, ...symptoms, ...unnoticed, ...ending(symptoms, triggers, end)]
    .sort((a, b) => a.from - b.from)
    .map(({ kind, at, text, from, to }) => ({
      time_s: from / SECOND,
      ...(to < end && { until_s: to / SECOND }),
      kind,
      at,
      text,
    }));
}

/** Whether a fault of the callee makes the edge fail, before anything else has given way. */
const givesFirst = (
  { to }: EdgeRecord,
  { from }: Symptom,
  others: readonly Symptom[],
  triggers: readonly Trigger[],
) =>
  triggers.some((trigger) => trigger.from <= from && ` ${trigger.at}`.includes(` ${to}/`)) &&
  !others.some((other) => GIVING.includes(other.kind) && other.from <= from);

/** Whether the symptoms that followed a trigger have ended. */
function ending(symptoms: readonly Symptom[], triggers: readonly Trigger[], end: Instant): Symptom[] {
  const caused = symptoms.filter(({ from }) => from >= (triggers[0]?.from ?? Infinity));
  const backlog = backlogOf(caused, end);
  const last = greatest(
    caused.filter((symptom) => !backlog.includes(symptom)),
    ({ to }) => to,
  );
  if (last === undefined) return [];
  const before = triggers.filter(({ from }) => from <= last.to);
  const trigger = greatest(before, ({ to }) => to)!;
  const which = triggers.length > 1 ? ` that began at ${formatInstant(trigger.from)}` : '';
  const what = `${trigger.kind === 'fault' ? 'the fault' : 'the higher load'}${which}`;
  const since = (at: Instant) =>
    trigger.to >= end || at < trigger.to
      ? `before ${what} is over`
      : at - trigger.to < MILLISECOND
        ? `as ${what} ends`
        : `${formatDuration(at - trigger.to, 2)} after ${what} ended`;
  if (last.to < end) {
    const text =
      backlog.length === 0
        ? `The system is back to normal by itself, ${since(last.to)}.`
        : `The clients are back to normal, ${since(last.to)}. Still fully busy then: ${placesOf(backlog)}.`;
    return [{ kind: 'recovered', at: last.at, text, from: last.to, to: Infinity }];
  }
  const lasting = caused.filter(({ to }) => to >= end);
  const clients = lasting.some(({ kind }) => OF_CLIENTS.includes(kind)) ? '' : ', but not the clients';
  const text = `The system is not back to normal at the end of the run, ${since(end)}. Still affected: ${placesOf(lasting)}${clients}.`;
  return [{ kind: 'not recovered', at: last.at, text, from: end, to: Infinity }];
}

/** Resources that stay full ten windows after clients and calls have recovered: under LIFO, old requests harm nobody. */
function backlogOf(caused: readonly Symptom[], end: Instant): readonly Symptom[] {
  if (!caused.some(({ kind }) => OF_CLIENTS.includes(kind))) return [];
  const back = Math.max(...caused.filter(({ kind }) => kind !== 'full').map(({ to }) => to));
  return caused.filter(({ to }) => Math.min(to, end) > back + (10 * end) / WINDOWS);
}

const placesOf = (symptoms: readonly Symptom[]): string =>
  [...new Set(symptoms.map(({ at }) => at))].join(', ');
