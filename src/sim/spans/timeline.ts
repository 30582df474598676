/** Derives the timeline of a run from its records: triggers, symptoms, and whether the system recovered. */

import { formatDuration, formatInstant, formatRatio } from '../../analysis/format.js';
import type { ResourceMetrics } from '../../analysis/metrics/resource.js';
import { OF_CLIENTS } from '../../analysis/results/event-kinds.js';
import type { PodUse } from '../../analysis/results/pods.js';
import type { TimelineEvent } from '../../analysis/results/system.js';
import type { MeasureRecord } from '../../analysis/run-record.js';
import { greatest, groupedBy, sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Gauge } from './gauge.js';
import type { EdgeRecord, GroupRecord } from './ledger.js';
import type { ClientRecord } from './operations.js';
import { type Period, type Series, WINDOWS } from './series.js';
import { type Backlog, backlogsOf, joinInputs } from './timeline/backlogs.js';
import { Detector, SHARE_MIN } from './timeline/detector.js';
import { contentionOf, rejectionsOf } from './timeline/full-meters.js';
import { sessionSymptoms } from './timeline/sessions.js';
import {
  clientSymptoms,
  edgeSymptoms,
  groupSymptoms,
  killSymptoms,
  type Symptom,
} from './timeline/symptoms.js';
import type { Trigger } from './timeline/triggers.js';

const UNNOTICED = {
  kind: 'unnoticed',
  at: '',
  text: 'Clients saw no clear increase in failures and no sustained increase of 50 % or more in mean latency.',
} as const;

/** Traffic has ended if no operation ends for this many times the mean gap between operations. */
const SILENT_GAPS = 10;

export interface Records {
  readonly groups: readonly GroupRecord[];
  readonly edges: readonly EdgeRecord[];
  readonly clients: readonly ClientRecord[];
  readonly meters: readonly ResourceMetrics[];
  readonly pods: readonly PodUse[];
  /** The measures of the client groups that have sessions. */
  readonly sessions: readonly MeasureRecord[];
  /** The length of the windows of meters and measures. */
  readonly step: Duration;
  /** The groups and edges on the critical paths of clients. */
  readonly awaited: ReadonlySet<string>;
}

/** The run of the same seed without faults and load peaks. */
export interface Control {
  readonly records: Records;
  /** The triggers that it still has, such as a load that rises and stays. */
  readonly triggers: readonly Trigger[];
  readonly end: Instant;
  /** Whether it reached a limit before the time that was asked for. */
  readonly isCutShort: boolean;
}

/**
 * Builds the timeline in chronological order. Simultaneous events are listed in this order: triggers, nodes,
 * edges (deepest first), clients.
 *
 * @param controlUntil simulates the control up to a time. It returns `undefined` if no trigger can be removed.
 */
export function timelineOf(
  records: Records,
  triggers: readonly Trigger[],
  period: Period,
  controlUntil?: (at: Instant) => Control | undefined,
): readonly TimelineEvent[] {
  const { warmUp, duration: end } = period;
  const alone = eventsOf(records, triggers, period);
  const back = alone.find(({ kind }) => kind === 'recovered' || kind === 'not recovered')?.from;
  // The control costs a run, which is needless if the symptoms end together with a trigger.
  const isPlain =
    back === undefined || triggers.some(({ to }) => to < end && Math.abs(back - to) < end / WINDOWS);
  const control = isPlain ? undefined : controlUntil?.(Math.min(end, Math.max(back, warmUp) + lagIn(end)));
  const events = control === undefined ? alone : eventsOf(records, triggers, period, control);
  // Symptoms that began in the warm-up are dated to the end of the warm-up, or to the first trigger if that is earlier.
  const start = Math.min(warmUp, triggers[0]?.from ?? Infinity);
  // Operations that a trigger finds in progress are affected only from then on.
  const triggeredAt = (at: Instant) => triggers.findLast(({ from }) => from <= at)?.from ?? start;
  const times = (from: Instant, to: Instant) => ({
    time_s: Math.max(from, start) / SECOND,
    ...(to < end && { until_s: to / SECOND }),
  });
  return events
    .sort((a, b) => a.from - b.from)
    .map(({ kind, at, text, from, to, arrived, nodes, resource, usage }) => ({
      ...times(from, to),
      ...(arrived && { arrivals: times(Math.max(arrived.from, triggeredAt(from)), arrived.to) }),
      kind,
      at,
      text,
      ...(nodes !== undefined && nodes > 1 && { nodes }),
      ...(resource !== undefined && { resource }),
      ...(usage && { usage }),
    }));
}

function eventsOf(
  records: Records,
  triggers: readonly Trigger[],
  period: Period,
  control?: Control,
): Symptom[] {
  const { clients } = records;
  const { warmUp, duration: end } = period;
  const latencies = clients.flatMap(({ operations }) =>
    [...operations.values()].map(({ latency }) => latency),
  );
  const { horizon, silentFrom } = trafficOf(latencies, end);
  const detector = new Detector(
    triggers,
    warmUp,
    horizon,
    control && counterpartsOf(records, control.records),
  );
  const all = symptomsOf(records, triggers, period, detector, control);
  const canCompare = latencies.length > 0 && latencies.every((latency) => detector.usual(latency));
  const isNoticed = all.some(({ kind }) => OF_CLIENTS.includes(kind));
  const unnoticed = canCompare && !isNoticed ? [{ ...UNNOTICED, from: end, to: end }] : [];
  const removed = triggers.filter((own) => !control?.triggers.some(({ text }) => text === own.text));
  const isUsual = ({ isUsual, from }: Symptom) => isUsual === true && from >= (removed[0]?.from ?? end);
  const without = `without ${namesOf(removed)}`;
  const symptoms = all.map((each) =>
    isUsual(each) ? { ...each, text: `${each.text} This also occurs ${without}.` } : each,
  );
  const inUse = removed.filter((trigger) => isInUse(trigger, records));
  // Background work may keep a resource busy at any time, so recovery does not wait for it.
  const lasting = all.filter(({ kind, at }) => kind !== 'full' || records.awaited.has(at));
  const own = lasting.filter((each) => !isUsual(each));
  const last = ending(own, inUse, triggers.length > 1, { end, silentFrom, clients }).map((event) => {
    if (control?.isCutShort)
      return {
        ...event,
        text: `The time of recovery is not known, because the run ${without} stopped early.`,
      };
    const recurs = lasting.some((each) => isUsual(each) && each.to > event.from);
    return recurs ? { ...event, text: `${event.text} Later symptoms also occur ${without}.` } : event;
  });
  return [...triggers, ...symptoms, ...unnoticed, ...last];
}

function symptomsOf(
  records: Records,
  triggers: readonly Trigger[],
  period: Period,
  detector: Detector,
  control: Control | undefined,
): Symptom[] {
  const { groups, edges, clients } = records;
  const sessionsOf = ({ sessions, step }: Records) =>
    triggers.length > 0 ? sessionSymptoms(sessions, step, triggers[0]!.from) : [];
  const ofControl = control && [
    ...control.records.pods.flatMap(killSymptoms),
    ...meterSymptoms(control.records, [], triggers, { ...period, duration: control.end }),
    ...sessionsOf(control.records),
  ];
  const compared = (some: Symptom[]) =>
    ofControl ? some.map((each) => attributed(each, ofControl, lagIn(period.duration))) : some;
  const symptoms = [
    ...compared(records.pods.flatMap(killSymptoms)),
    ...groups.flatMap((group) => groupSymptoms(group, detector)),
  ];
  const isOfClients = ({ from }: EdgeRecord) => clients.some(({ client }) => client === from);
  for (const edge of edges.toReversed().sort((a, b) => Number(isOfClients(a)) - Number(isOfClients(b)))) {
    // Without retries, a client's failed attempts are the same as its failed operations, so report them only once.
    const repeats = edge.retrying.sum === 0 && isOfClients(edge);
    symptoms.push(...edgeSymptoms(edge, detector).filter(({ kind }) => kind !== 'failing' || !repeats));
  }
  return [
    ...symptoms,
    ...compared(meterSymptoms(records, symptoms, triggers, period)),
    ...clients.flatMap((client) => clientSymptoms(client, detector)),
    ...compared(sessionsOf(records)),
  ];
}

/** Marks a symptom that has no series, if the control has it throughout the same period. */
function attributed(symptom: Symptom, ofControl: readonly Symptom[], tolerance: Duration): Symptom {
  const isUsual = ofControl.some(
    ({ kind, at, resource, from, to }) =>
      kind === symptom.kind &&
      at === symptom.at &&
      resource === symptom.resource &&
      Math.max(from, symptom.from) < Math.min(to, symptom.to) &&
      from <= symptom.from + tolerance &&
      to >= symptom.to - tolerance,
  );
  return { ...symptom, isUsual };
}

/** Pairs each series of a run with the same series of the control. */
function counterpartsOf(records: Records, control: Records): ReadonlyMap<Series, Series | undefined> {
  const others = new Map(seriesIn(control));
  return new Map(seriesIn(records).map(([key, series]) => [series, others.get(key)]));
}

function seriesIn({ groups, edges, clients }: Records): (readonly [key: string, Series])[] {
  const named = (of: string, series: Readonly<Record<string, Series>>, gauges: readonly Gauge[] = []) => [
    ...Object.entries(series).map(([name, each]) => [`${of} ${name}`, each] as const),
    ...gauges.map(({ node, name, full }) => [`${of} ${node} ${name}`, full] as const),
  ];
  return [
    ...groups.flatMap(({ name, working, resources }) => named(name, { working }, resources)),
    ...edges.flatMap(({ name, failing, retrying, pools, breakers }) =>
      named(name, { failing, retrying }, [...pools, ...breakers]),
    ),
    ...clients.flatMap(({ client, operations }) =>
      [...operations.values()].flatMap(({ operation, failing, degraded, latency }) =>
        named(`${client}.${operation}`, { failing, degraded, latency }),
      ),
    ),
  ];
}

const namesOf = (triggers: readonly Trigger[]): string =>
  Array.from(groupedBy(triggers, nameOf), ([name, { length }]) => `${name}${length > 1 ? 's' : ''}`).join(
    ' and ',
  );

const nameOf = ({ kind, limited }: Trigger): string =>
  limited ?? (kind === 'fault' ? 'the fault' : 'the load peak');

/** Returns when traffic ends (`silentFrom`), and the last window in which symptoms can be observed (`horizon`). */
function trafficOf(latencies: readonly Series[], end: Instant) {
  // Without clients, the nodes start their own work until the end of the run.
  if (latencies.length === 0) return { horizon: WINDOWS - 1, silentFrom: Infinity };
  const last = Math.max(...latencies.map(({ windows }) => windows.length - 1));
  const width = latencies[0]?.width ?? end;
  const until = (last + 1) * width;
  const gap = until / sumOf(latencies, ({ weight }) => weight);
  return end - until > SILENT_GAPS * gap
    ? { horizon: Math.ceil(end / width) - 1, silentFrom: until }
    : { horizon: last, silentFrom: Infinity };
}

/** Returns the episodes of metered resources. A pool is left out if its edge is already `known` to be full. */
function meterSymptoms(
  { meters, step, edges }: Records,
  known: readonly Symptom[],
  triggers: readonly Trigger[],
  period: Period,
): Symptom[] {
  const isFullPool = ({ group, name }: ResourceMetrics) =>
    known.some(
      ({ at, resource }) =>
        resource === name && edges.some((edge) => edge.name === at && edge.from === group),
    );
  const isMeasured = ({ to }: Backlog) => to > period.warmUp;
  const symptomOf = (
    kind: Symptom['kind'],
    meter: ResourceMetrics,
    { text, from, to, usage }: Backlog,
  ): Symptom => ({ kind, at: meter.group, resource: meter.name, text, from, to, ...(usage && { usage }) });
  const others = meters.filter((meter) => !meter.isOnCredit && !isFullPool(meter));
  const backlogs = others.flatMap((meter) => backlogsOf(meter, step, period, triggers)).filter(isMeasured);
  const full = others
    .filter((meter) => !backlogs.some(({ resource }) => resource === meter))
    .flatMap((meter) =>
      [...rejectionsOf(meter, step, period.duration), ...contentionOf(meter, step, period)]
        .filter(isMeasured)
        .map((episode) => symptomOf('full', meter, episode)),
    );
  return [...full, ...joinInputs(backlogs).map((each) => symptomOf('backlog', each.resource, each))];
}

/** Whether the trigger can affect requests. A fault cannot if its nodes neither send nor receive requests. */
function isInUse({ kind, at }: Trigger, { groups, edges }: Records): boolean {
  const used = [...groups.map(({ name }) => name), ...edges.map(({ from }) => from)];
  return kind !== 'fault' || at === '' || used.some((name) => ` ${at}`.includes(` ${name}/`));
}

/** Returns the last event of the timeline, which states whether the system recovered from the triggers. */
function ending(
  symptoms: readonly Symptom[],
  triggers: readonly Trigger[],
  isOneOfSeveral: boolean,
  {
    end,
    silentFrom,
    clients,
  }: { readonly end: Instant; readonly silentFrom: Instant } & Pick<Records, 'clients'>,
): Symptom[] {
  if (triggers.length === 0) return [];
  const isUndrained = ({ kind, to }: Symptom) => kind === 'backlog' && to >= end;
  const caused = symptoms.filter((symptom) => symptom.from >= triggers[0]!.from || isUndrained(symptom));
  const backlog = backlogOf(caused, end);
  const last = greatest(
    caused.filter((symptom) => !backlog.includes(symptom)),
    ({ to }) => to,
  );
  if (last === undefined) return [];
  const before = triggers.filter(({ from }) => from <= last.to);
  const trigger = greatest(before, ({ from, to, limited }) => (limited ? from : to))!;
  const which = isOneOfSeveral ? ` that began at ${formatInstant(trigger.from)}` : '';
  const what = `${nameOf(trigger)}${which}`;
  const since = (at: Instant) =>
    trigger.limited
      ? `${formatDuration(at - trigger.from, 2)} after ${trigger.limited} began`
      : trigger.to >= end || at < trigger.to
        ? `${formatDuration(Math.max(0, at - trigger.from), 2)} into ${what}, which is still in effect`
        : at - trigger.to < MILLISECOND
          ? `as ${what} ends`
          : `${formatDuration(at - trigger.to, 2)} after ${what} ended`;
  if (last.to < end) {
    // Abandoned attempts may time out long after the clients have recovered.
    const back = greatest(
      caused.filter(({ kind }) => OF_CLIENTS.includes(kind)),
      ({ to }) => to,
    )?.to;
    const isEarlier = back !== undefined && last.kind === 'failing' && back + lagIn(end) < last.to;
    const earlier = isEarlier ? ` Clients are affected only until ${roughly(back)}.` : '';
    const standing = symptoms.filter(({ kind, to }) => kind === 'failed' && to >= end);
    const recovery =
      standing.length > 0
        ? `The system returns to its earlier state ${since(last.to)}. Operations of ${placesOf(standing)} keep failing as they did before.`
        : `The system recovers ${since(last.to)}.${earlier}`;
    const drained = Math.max(...backlog.map(({ to }) => to));
    const text =
      backlog.length === 0
        ? recovery
        : `The clients recover ${since(last.to)}, but resources are still saturated at ${placesOf(backlog)}${drained < end ? ` until ${roughly(drained)}` : ''}.`;
    const idle = last.to >= silentFrom ? ' There is no traffic from then on.' : '';
    return [{ kind: 'recovered', at: last.at, text: text + idle, from: last.to, to: Infinity }];
  }
  const lasting = caused.filter(({ to }) => to >= end);
  const has = (...kinds: readonly Symptom['kind'][]) => lasting.some(({ kind }) => kinds.includes(kind));
  const failure = greatest(
    caused.filter(({ kind }) => kind === 'failed'),
    ({ to }) => to,
  );
  // Without saturation, a higher latency is stable. Fallbacks are expected only while the fault lasts.
  const isSettled = !has('failed', 'full', 'backlog', 'killed') && (trigger.to >= end || !has('degraded'));
  if (isSettled && failure !== undefined && shareOf(clients, 'failing', failure.to) < SHARE_MIN) {
    const text = `The operations of clients succeed again, ${since(failure.to)}.${remainderOf(lasting)}`;
    return [{ kind: 'recovered', at: failure.at, text, from: failure.to, to: Infinity }];
  }
  // Failures that have ended belong to the trigger, and not to the symptoms that last.
  const from = Math.max(failure?.to ?? 0, Math.min(...lasting.map((each) => each.from)));
  const effect = has('failed') ? '' : effectOn(clients, from, has(...OF_CLIENTS));
  const text = lasting.every((each) => each.from < triggers[0]!.from)
    ? `The backlog at ${placesOf(lasting)} began before ${what}, and remains at the end of the run.${effect}`
    : `The system has not recovered by the end of the run, ${since(end)}. Still affected: ${placesOf(lasting)}.${effect}`;
  return [{ kind: 'not recovered', at: last.at, text, from: end, to: Infinity }];
}

/** Describes what still differs at the end of a run in which clients have recovered, as after a failover. */
function remainderOf(lasting: readonly Symptom[]): string {
  const inner = lasting.filter(({ kind }) => !OF_CLIENTS.includes(kind));
  return [
    lasting.some(({ kind }) => kind === 'delayed') ? ' Their latency stays higher than before.' : '',
    lasting.some(({ kind }) => kind === 'degraded') ? ' Some still receive a fallback response.' : '',
    inner.length > 0 ? ` Within the system, these remain affected: ${placesOf(inner)}.` : '',
  ].join('');
}

/** The share of the operations of clients that fail or receive a fallback response, from the time `from` on. */
function shareOf(clients: readonly ClientRecord[], kind: 'failing' | 'degraded', from: Instant): number {
  const windows = clients
    .flatMap(({ operations }) => [...operations.values()])
    .flatMap(({ [kind]: series }) => series.windows.slice(Math.floor(from / series.width)))
    .filter((each) => each !== undefined);
  return sumOf(windows, ({ sum }) => sum) / sumOf(windows, ({ weight }) => weight);
}

/**
 * Describes the effect on clients. Failures that began before the first trigger are not symptoms, but still count here.
 */
function effectOn(clients: readonly ClientRecord[], from: Instant, isNoticed: boolean): string {
  const failing = shareOf(clients, 'failing', from);
  if (isNoticed) return failing === 0 ? ' No operation of clients fails.' : '';
  if (failing >= SHARE_MIN)
    return ` Meanwhile, ${formatRatio(failing, 2)} of the operations of clients fail.`;
  return shareOf(clients, 'degraded', from) >= SHARE_MIN ? '' : ' The clients are not affected.';
}

/**
 * Returns the resources that stay saturated for over ten windows after clients and calls have recovered. This happens
 * when old requests remain in a LIFO queue, for example.
 */
function backlogOf(caused: readonly Symptom[], end: Instant): readonly Symptom[] {
  if (!caused.some(({ kind }) => OF_CLIENTS.includes(kind))) return [];
  const back = Math.max(...caused.filter(({ kind }) => kind !== 'full').map(({ to }) => to));
  return caused.filter(({ to }) => Math.min(to, end) > back + lagIn(end));
}

/** The time by which one symptom must outlast another to count as clearly longer. */
const lagIn = (end: Instant): Duration => (10 * end) / WINDOWS;

/** The end of a window, to three significant digits. */
const roughly = (at: Instant): string => formatInstant(Number(at.toPrecision(3)));

const placesOf = (symptoms: readonly Symptom[]): string =>
  [...new Set(symptoms.map(({ at }) => at))].join(', ');
