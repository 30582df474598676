/**
 * Compares a run of the imported scenario with the measurements from which it came.
 *
 * Steps are independent of each other, but real calls may not be: the last of several parallel calls may do extra work.
 * The steps then use the right amount of resources, but their latency is too short.
 */
import { formatDuration } from '../analysis/format.js';
import type { Counts } from '../analysis/stats/share-interval.js';
import { sumOf } from '../kernel/collect.js';
import { listed } from '../kernel/text.js';
import type { Duration } from '../kernel/time.js';
import {
  type Checked,
  checksOf,
  LARGE,
  leastFor,
  type Observed,
  QUANTILES,
  SMALL,
  STANDARD_ERRORS,
} from './differences.js';
import type { Draft, Path } from './draft.js';
import type { Found, Measurement } from './found.js';
import { autoscalersIn } from './policies.js';
import type { Simulation, Subject } from './simulation.js';
import { quantileOf } from './traces/measurement.js';
import type { Operation, System } from './traces/system.js';
import { completionsOf } from './traces/write-messaging.js';
import { firstStepOf, writeSteps } from './traces/write-steps.js';

/** Runs the draft without the values at these paths. Returns `undefined` if the scenario is invalid. */
type Simulate = (omitted?: readonly Path[]) => Simulation | undefined;

interface Measured extends Observed {
  /** The mean latency. It is `NaN` if it is not known. */
  readonly measured: Duration;
  readonly standardError: Duration;
}

/** With `TRACES_MIN` traces, a relative difference above `SMALL` is reported. With fewer, it must be above `LARGE`. */
const TRACES_MIN = 100;
/** No wait step is added if more than this share of the latency was spent in queues, which the import leaves out. */
const WAITING_MAX = 0.02;

/**
 * Adds the comparisons to `found`, and a warning for each difference. If the steps of a well-sampled operation are
 * faster than its traces, a wait step makes up the difference.
 */
export function reconcile(
  draft: Draft,
  found: Found,
  system: System,
  loadTest: Measurement | undefined,
  simulate: Simulate,
): void {
  const observed = [...measuredIn(system), ...(loadTest === undefined ? [] : ofLoadTest(draft, loadTest))];
  const all = observed.filter(({ measured }) => !Number.isNaN(measured));
  const first = observed.length === 0 ? undefined : simulate();
  if (first === undefined) return;
  const hasQueued = system.waited > WAITING_MAX * sumOf(all, ({ samples, measured }) => samples * measured);
  const padded = all.filter((each) => {
    const { subject, operation, samples, measured } = each;
    const simulated = first.of(subject)?.mean ?? Infinity;
    if (hasQueued || samples < TRACES_MIN || operation === undefined || operation.service.broker)
      return false;
    if ('done' in subject || simulated > measured || !differs(each, simulated, SMALL)) return false;
    operation.unexplained = measured - simulated;
    return true;
  });
  if (padded.length > 0) writeSteps(draft, system);
  const last = (padded.length > 0 && simulate()) || first;
  if (last.isStopped)
    found.warnings.push(
      'The scenario is too large for a whole run here, so the comparison covers only the start of one.',
    );
  const runWithout = withoutAutoscalers(draft, simulate);
  for (const each of all) {
    const { name, samples, measured, subject, operation } = each;
    found.comparisons.push({ name, samples, measured, simulated: last.of(subject)?.mean });
    const isPrecise = samples >= TRACES_MIN && !hasQueued && !('done' in subject) && operation !== undefined;
    const simulated = (padded.includes(each) ? first : last).of(subject)?.mean;
    const share = isPrecise ? SMALL : LARGE;
    if (!differs(each, simulated, share)) continue;
    const difference = `The imported scenario gives ${name} a mean latency of ${formatDuration(simulated!)}, but ${formatDuration(measured)} was measured.`;
    const cause = simulated! > measured ? autoscalersBehind(each, share, draft, runWithout) : undefined;
    const warning = `${difference} ${cause?.text ?? remarkOn(padded.includes(each), hasQueued && simulated! < measured)}`;
    found.warnings.push(warning);
    if (cause !== undefined)
      for (const group of cause.groups) draft.guessFirst(['nodes', group, 'params'], warning);
    else if (operation !== undefined && !operation.service.broker)
      draft.guessFirst(firstStepOf(operation), warning);
  }
  report(checksOf(observed, system, last), draft, found);
}

/** A difference is a warning, and makes the steps of its operation a guess. */
function report(checks: readonly Checked[], draft: Draft, found: Found): void {
  for (const { operation, difference } of checks) {
    if (difference === undefined) continue;
    found.warnings.push(difference);
    if (operation !== undefined && !operation.service.broker) draft.guess(firstStepOf(operation), difference);
  }
  for (const [statistic, same] of Map.groupBy(checks, (each) => each.statistic))
    if (same.every(({ difference }) => difference === undefined)) found.agreeing.push(statistic);
}

type RunWithout = (autoscalers: readonly string[]) => Simulation | undefined;

/** Each set of autoscalers is tried once. A group of fixed size may have no `lifecycle`. */
function withoutAutoscalers(draft: Draft, simulate: Simulate): RunWithout {
  const runs = new Map<string, Simulation | undefined>();
  const pathsOf = (name: string) => [
    ['nodes', name],
    ['nodes', String(draft.get(['nodes', name, 'params', 'group'])), 'lifecycle'],
  ];
  return (names) => {
    if (!runs.has(names.join())) runs.set(names.join(), simulate(names.flatMap(pathsOf)));
    return runs.get(names.join());
  };
}

/** Finds one autoscaler, or else all of them, without which a rerun has the measured latency. */
function autoscalersBehind(each: Measured, share: number, draft: Draft, runWithout: RunWithout) {
  const all = autoscalersIn(draft);
  const meanWithout = (groups: readonly string[]) => runWithout(groups)?.of(each.subject)?.mean;
  const agrees = (groups: readonly string[]) =>
    meanWithout(groups) !== undefined && !differs(each, meanWithout(groups), share);
  if (all.length === 0 || !agrees(all)) return undefined;
  const groups = all.map((name) => [name]).find(agrees) ?? all;
  return {
    groups,
    text: `Without ${listed(groups, 3)}, it is ${formatDuration(meanWithout(groups)!)}, so the imported autoscaling differs from that of the measured system.`,
  };
}

/** What is known about a difference whose cause no rerun has found. */
function remarkOn(isPadded: boolean, lacksQueueing: boolean): string {
  if (isPadded) return 'A wait step makes up the difference.';
  return lacksQueueing
    ? 'The traced requests waited for a pool or a thread, whose number may not be set.'
    : 'The cause is not known.';
}

function measuredIn(system: System): readonly Measured[] {
  const of = (
    name: string,
    subject: Subject,
    operation: Operation,
    times: readonly Duration[],
    failures?: Counts,
  ): Measured => {
    const samples = times.length;
    const measured = sumOf(times) / samples;
    const standardError = Math.sqrt(sumOf(times, (time) => (time - measured) * (time - measured))) / samples;
    const quantiles =
      samples === 0 ? [] : QUANTILES.map((q) => ({ quantile: q, value: quantileOf(times, q) }));
    return { name, subject, operation, samples, measured, standardError, quantiles, failures };
  };
  const requests = [...system.entries].flatMap(([{ name: target }, { byOperation, failures }]) =>
    Array.from(failures, ([operation, counts]) =>
      of(
        `${target}.${operation.name}`,
        { target, operation: operation.name },
        operation,
        byOperation.get(operation) ?? [],
        counts,
      ),
    ),
  );
  const messages = completionsOf(system).map(({ group, operations, times }) =>
    of(`${group}.done`, { done: group }, operations[0]!, times),
  );
  return [...requests, ...messages].sort((a, b) => b.samples - a.samples);
}

/** A load test can be compared only if it is clear where its requests enter. */
function ofLoadTest(
  draft: Draft,
  { mean, requests, failed, quantiles, tool }: Measurement,
): readonly Measured[] {
  const [clients, ...others] = draft.keys(['clients']);
  if (clients === undefined || others.length > 0) return [];
  const target = String(draft.get(['clients', clients, 'target']));
  const failures = failed === undefined ? undefined : { part: failed, count: requests };
  const observed = {
    name: `${target} (${tool})`,
    subject: { target },
    operation: undefined,
    samples: requests,
  };
  return [{ ...observed, quantiles, failures, measured: mean ?? Number.NaN, standardError: 0 }];
}

function differs(
  { measured, standardError, subject }: Measured,
  simulated: Duration | undefined,
  share: number,
) {
  return (
    simulated !== undefined &&
    Math.abs(measured - simulated) >
      Math.max(share * measured, STANDARD_ERRORS * standardError, leastFor(subject))
  );
}
