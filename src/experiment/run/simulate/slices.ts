/**
 * Records the time slices for per-window bounds, from clients, resources and the measures of models.
 *
 * It also records the counts for per-key bounds.
 *
 * Work counts in the slice in which it arrived, whenever and however it ends. Only throughput counts completions.
 */
import { isClientTimeout } from '../../../analysis/metrics/count.js';
import { KeyTally } from '../../../analysis/metrics/key-tally.js';
import { atBest, type Observed } from '../../../analysis/metrics/metrics.js';
import { Slices } from '../../../analysis/metrics/slices.js';
import type { Visit } from '../../../analysis/metrics/station/recorder.js';
import type { ClientRecord, FaultRecord, RunRecord } from '../../../analysis/run-record.js';
import { isAbort } from '../../../kernel/error-code.js';
import type { Instant } from '../../../kernel/time.js';
import { type Classifier, classifier } from '../../../language/keys/classes.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { isOfMeasure } from '../../../scenario/expectations/metrics.js';
import { statisticOf, type Windowed } from '../../../scenario/expectations/windowed.js';
import { isBadFor, type WorstKey } from '../../../scenario/expectations/worst-key.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Watch } from '../../../sim/workload/recorder.js';
import type { MeasureRegistry } from '../../../sim/world/measures.js';
import type { StationWatch, TimeSource, WatchFor } from '../../../sim/world/resource/watch.js';
import { recordedPeriod } from '../disturbed-bounds.js';
import type { MissCounter } from './hopeless.js';

export interface SliceRecorder {
  /** Wraps the observers of stations and of a client group without a history. */
  stations(watchFor: WatchFor): WatchFor;
  clients(name: string, watch: Watch, faultySince: ((from: Instant) => boolean) | undefined): Watch;
  measures(registry: MeasureRegistry): void;
  /** Adds the operations of the histories, and returns the slices and tallies by the text of their expectation. */
  finish(
    clients: readonly ClientRecord[],
    faults: readonly FaultRecord[],
    now: Instant,
    isAtGuard: boolean,
  ): Pick<RunRecord, 'slices' | 'keyTallies'>;
}

/** Returns `undefined` if the scenario has no such bound. */
export function createSliceRecorder(
  { expect, observe, warmUp, duration, keyClasses = [] }: Scenario,
  implied: readonly (Windowed | undefined)[] = [],
  counters: readonly MissCounter[] = [],
): SliceRecorder | undefined {
  const windowed = [...expect, ...observe, ...implied].filter((each) => each?.kind === 'in every');
  const ofKeys = [...expect, ...observe].filter((each) => each.kind === 'worst-key');
  if (windowed.length + ofKeys.length + counters.length === 0) return undefined;
  const classOf = classifier(keyClasses);
  const tallyOf = (bound: WorstKey['inner']) =>
    new KeyTally({
      from: warmUp,
      to: duration,
      hasHistograms: bound.metric.kind === 'quantile',
      isBad: (value) => isBadFor(bound, value),
    });
  const tallies = new Map(ofKeys.map(({ text, inner }) => [text, { inner, slices: tallyOf(inner) }]));
  const slicesOf = (expectation: Windowed) => {
    const { inner, window } = expectation;
    const around = statisticOf(inner).kind === 'quantile' ? inner.bound : undefined;
    return new Slices({
      ...recordedPeriod(expectation, { warmUp, duration }),
      window,
      around,
      isBeyond: (value) => !holds(inner, value),
    });
  };
  const all = new Map(windowed.map((each) => [each.text, { inner: each.inner, slices: slicesOf(each) }]));
  const bounds = [...all.values()].flatMap(({ inner, slices }) =>
    inner.kind === 'bound' ? { bound: inner, slices } : [],
  );
  const tallied = [...tallies.values()].flatMap(({ inner, slices }) =>
    inner.kind === 'bound' ? { bound: inner, slices } : [],
  );
  const ofClients = (name: string) =>
    [...bounds, ...tallied].filter(({ bound }) => bound.of === name && bound.station === undefined);
  const feeds: StationFeed[] = [];
  return {
    stations: (watchFor) => (clock, group, members, resource) =>
      bounds
        .filter(({ bound }) => bound.of === group && bound.station?.resource === resource)
        .reduce(
          (watch, { bound, slices }) => feeds[feeds.push(stationFeed(watch, clock, bound, slices)) - 1]!,
          watchFor(clock, group, members, resource),
        ),
    clients(name, watch, faultySince) {
      const own = [...ofClients(name), ...counters.filter(({ bound }) => bound.of === name)];
      if (own.length === 0) return watch;
      const add = (operation: Observed) => {
        for (const { bound, slices } of own) addOperation(slices, bound, operation, classOf, faultySince);
      };
      return alsoTo(watch, add);
    },
    measures(registry) {
      for (const { inner, slices } of all.values())
        if (inner.kind === 'measured')
          registry.listen(inner.group, inner.measure, (at, value) => slices.add(at, value));
      for (const { inner, slices } of tallies.values())
        if (inner.kind === 'measured')
          registry.listen(inner.group, inner.measure, (at, value, key) => slices.add(at, value, key));
    },
    finish(clients, faults, now, isAtGuard) {
      for (const feed of feeds) feed.finish();
      // Skip groups that report `outages`. Their history is truncated, and they were already observed during the run.
      for (const { name, operations } of clients.filter(({ outages }) => outages === undefined))
        for (const { bound, slices } of ofClients(name))
          for (const operation of operations) {
            const end = operation.completedAt ?? now;
            addOperation(slices, bound, isAtGuard ? atBest(operation, now) : operation, classOf, (from) =>
              faults.some((each) => each.from <= end && from <= each.to),
            );
          }
      return {
        slices: new Map([...all].map(([text, { slices }]) => [text, slices])),
        keyTallies: new Map([...tallies].map(([text, { slices }]) => [text, slices])),
      };
    },
  };
}

/** Reports each operation to `add` too. */
function alsoTo(watch: Watch, add: (operation: Observed) => void): Watch {
  // One object serves all successes, because nothing keeps it.
  const success: { -readonly [K in keyof Observed]: Observed[K] } = {
    f: '',
    key: null,
    outcome: 'ok',
    invokedAt: 0,
    completedAt: 0,
  };
  return {
    ok(f, from, now, key) {
      watch.ok(f, from, now, key);
      success.f = f;
      success.key = key;
      success.invokedAt = from;
      success.completedAt = now;
      add(success);
    },
    other(operation, now) {
      watch.other(operation, now);
      add(operation);
    },
    flush: () => watch.flush(),
  };
}

/** Follows the definitions in `metrics/metrics.ts`. */
function addOperation(
  sink: Pick<KeyTally, 'add'>,
  { metric: { kind }, operation: wanted, during }: Bound,
  operation: Observed,
  classOf: Classifier,
  faultySince: ((from: Instant) => boolean) | undefined,
): void {
  const { f, name = f, key, outcome, completedAt, code } = operation;
  if (wanted !== undefined && name !== wanted && classOf(key) !== wanted) return;
  const from = operation.intendedAt ?? operation.invokedAt;
  const isAnswered = outcome === 'ok' || operation.no === true || operation.degraded === true;
  if (kind === 'throughput') {
    if (isAnswered && !operation.isAssumed) sink.add(completedAt!, 1, key);
    return;
  }
  if (during !== 'always' && (faultySince?.(from) ?? false) !== (during === 'during faults')) return;
  const isAborted = outcome === 'fail' && isAbort(code);
  if (kind === 'aborted' || kind === 'deadlocks')
    sink.add(from, Number(isAborted && (kind === 'aborted' || code === 'deadlock')), key);
  else if (isAborted && operation.restarted) return;
  else if (kind === 'availability' || kind === 'errors')
    sink.add(from, Number(isAnswered === (kind === 'availability')), key);
  else if (kind === 'degraded') sink.add(from, Number(operation.degraded === true), key);
  else sink.add(from, isAnswered ? completedAt! - from : Infinity, key);
  if (kind === 'max' && sink instanceof Slices && !isAnswered && isClientTimeout(operation))
    sink.dropMaximum(from);
}

interface StationFeed extends StationWatch {
  /** Called at the end of the run. */
  finish(): void;
}

/** Records the time slices for a bound on a resource, and forwards every event to the resource's usual observer. */
function stationFeed(watch: StationWatch, clock: TimeSource, bound: Bound, slices: Slices): StationFeed {
  const { metric, operation, station } = bound;
  const { kind } = metric;
  const isLevel = kind === 'utilisation' || kind === 'queue';
  /** The number of requests that have not left yet, indexed by the slice in which they arrived. */
  const open = new Float64Array(slices.length);
  let servers = 0;
  let level = 0;
  let since = 0;
  const count = (at: number, change: number) => {
    const slice = slices.sliceOf(at);
    if (slice >= 0) open[slice]! += change;
  };
  const integrate = () => {
    slices.addLevel(since, clock.now, kind === 'utilisation' ? level / (servers || Infinity) : level);
    since = clock.now;
  };
  /** Utilisation counts only the servers of nodes that are running. */
  const resize = (more: number) => {
    if (isLevel) integrate();
    if (servers < Infinity) servers += more;
  };
  const add = ({ arrivedAt, served, delayed }: Visit, isServed: boolean) => {
    if (kind === 'dropped') slices.add(arrivedAt, Number(!isServed));
    else if (kind === 'delayed') slices.add(arrivedAt, Number(delayed));
    else if (isServed && kind === 'throughput') slices.add(clock.now, 1);
    else if (isServed && !isLevel)
      slices.add(arrivedAt, clock.now - arrivedAt - (station!.statistic === 'wait' ? served : 0));
  };
  return {
    get window() {
      return watch.window;
    },
    join(more) {
      watch.join(more);
      resize(more);
    },
    resize(more) {
      watch.resize?.(more);
      resize(more);
    },
    begin: () => watch.begin(),
    end: () => watch.end(),
    foundFull: () => watch.foundFull(),
    shift(waiting, busy, present) {
      watch.shift(waiting, busy, present);
      if (!isLevel) return;
      integrate();
      level += kind === 'queue' ? waiting : busy;
    },
    arrived() {
      watch.arrived();
      count(clock.now, 1);
    },
    refused(why) {
      watch.refused(why);
      count(clock.now, -1);
      if (kind === 'dropped') slices.add(clock.now, 1);
    },
    left(visit, why) {
      watch.left(visit, why);
      if (visit.counted) count(visit.arrivedAt, -1);
      if (operation === undefined || visit.class === operation) add(visit, why === undefined);
      // A level, such as utilisation, has no individual samples, so the requests are counted as its checks.
      const slice = isLevel ? slices.sliceOf(visit.arrivedAt) : -1;
      if (slice >= 0) slices.count[slice]!++;
    },
    finish() {
      if (isLevel) integrate();

      // The utilisation of unlimited servers is undefined.
      if (kind === 'utilisation' && servers === Infinity) slices.count.fill(0);
      // The class of a request is not known before it leaves.
      if (!isOfMeasure(metric) || operation !== undefined) return;
      open.forEach((left, slice) => {
        for (let i = 0; i < left; i++) slices.add(slices.startOf(slice) + 1, Infinity);
      });
    },
  };
}
