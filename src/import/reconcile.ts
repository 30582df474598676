/**
 * Compares a brief run of the imported scenario with the measurements from which it came.
 *
 * Steps are independent of each other, but real calls may not be: the last of several parallel calls may do extra work.
 * The steps then use the right amount of resources, but their latency is too short.
 */
import { formatDuration } from '../analysis/format.js';
import { mean } from '../analysis/stats/interval.js';
import { sumOf } from '../kernel/collect.js';
import { type Duration, MILLISECOND } from '../kernel/time.js';
import type { Draft } from './draft.js';
import type { Comparison, Found, Measurement } from './found.js';
import type { Operation, System } from './traces/system.js';
import { completionsOf } from './traces/write-messaging.js';
import { firstStepOf, writeSteps } from './traces/write-steps.js';

/** The requests that enter at a node group (by default of all operations), or the measure `done` of a node group. */
type Subject = { readonly target: string; readonly operation?: string } | { readonly done: string };

/** Returns the simulated mean latency, or `undefined` if nothing succeeded. */
export type MeanOf = (subject: Subject) => Duration | undefined;

interface Measured extends Omit<Comparison, 'simulated'> {
  readonly subject: Subject;
  readonly standardError: Duration;
  /** The traced operation that does the work. */
  readonly operation: Operation | undefined;
}

/** With `TRACES_MIN` traces, a relative difference above `SMALL` is reported. With fewer, it must be above `LARGE`. */
const [TRACES_MIN, SMALL, LARGE] = [100, 0.08, 0.25];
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
  simulate: () => MeanOf | undefined,
): void {
  const all = [...measuredIn(system), ...(loadTest === undefined ? [] : ofLoadTest(draft, loadTest))];
  const first = all.length === 0 ? undefined : simulate();
  if (first === undefined) return;
  const hasQueued = system.waited > WAITING_MAX * sumOf(all, ({ samples, measured }) => samples * measured);
  const padded = all.filter((each) => {
    const { subject, operation, samples, measured } = each;
    const simulated = first(subject) ?? Infinity;
    if (hasQueued || samples < TRACES_MIN || operation === undefined || operation.service.broker)
      return false;
    if ('done' in subject || simulated > measured || !differs(each, simulated, SMALL)) return false;
    operation.unexplained = measured - simulated;
    return true;
  });
  if (padded.length > 0) writeSteps(draft, system);
  const last = (padded.length > 0 && simulate()) || first;
  for (const each of all) {
    const { name, samples, measured, subject, operation } = each;
    found.comparisons.push({ name, samples, measured, simulated: last(subject) });
    const isPrecise = samples >= TRACES_MIN && !hasQueued && !('done' in subject) && operation !== undefined;
    const simulated = (padded.includes(each) ? first : last)(subject);
    if (!differs(each, simulated, isPrecise ? SMALL : LARGE)) continue;
    const warning = warningOf(each, simulated, padded.includes(each), hasQueued);
    found.warnings.push(warning);
    if (operation !== undefined && !operation.service.broker) draft.guess(firstStepOf(operation), warning);
  }
}

function measuredIn(system: System): readonly Measured[] {
  const of = (name: string, subject: Subject, operation: Operation, times: readonly Duration[]): Measured => {
    const measured = mean(times);
    const standardError =
      Math.sqrt(sumOf(times, (time) => (time - measured) * (time - measured))) / times.length;
    return { name, subject, operation, samples: times.length, measured, standardError };
  };
  const requests = [...system.entries].flatMap(([{ name: target }, { byOperation }]) =>
    Array.from(byOperation, ([operation, times]) =>
      of(`${target}.${operation.name}`, { target, operation: operation.name }, operation, times),
    ),
  );
  const messages = completionsOf(system).map(({ group, operations, times }) =>
    of(`${group}.done`, { done: group }, operations[0]!, times),
  );
  return [...requests, ...messages].sort((a, b) => b.samples - a.samples);
}

/** A load test can be compared only if it is clear where its requests enter. */
function ofLoadTest(draft: Draft, { mean: measured, requests, tool }: Measurement): readonly Measured[] {
  const [clients, ...others] = draft.keys(['clients']);
  if (measured === undefined || clients === undefined || others.length > 0) return [];
  const target = String(draft.get(['clients', clients, 'target']));
  const name = `${target} (${tool})`;
  return [{ name, subject: { target }, operation: undefined, samples: requests, measured, standardError: 0 }];
}

function differs(
  { measured, standardError, subject }: Measured,
  simulated: Duration | undefined,
  share: number,
) {
  // The delays of a simulated broker are not fitted to the traces.
  const least = 'done' in subject ? 2 * MILLISECOND : 0.1 * MILLISECOND;
  return (
    simulated !== undefined &&
    Math.abs(measured - simulated) > Math.max(share * measured, 4 * standardError, least)
  );
}

function warningOf(
  { name, measured, subject }: Measured,
  simulated: Duration | undefined,
  isPadded: boolean,
  hasQueued: boolean,
): string {
  const difference = `The imported steps give ${name} a mean latency of ${formatDuration(simulated!)}, but ${formatDuration(measured)} was measured.`;
  if (isPadded)
    return `${difference} Its calls may depend on each other. A wait step makes up the difference.`;
  if (simulated! > measured)
    return `${difference} A capacity may be too small, the measured times may already include queueing, or the time of a callee may depend on its caller.`;
  if ('done' in subject) return `${difference} The messages waited in the broker, or the clocks are skewed.`;
  return hasQueued
    ? `${difference} The traced requests waited for a pool or a thread, whose number may not be set.`
    : `${difference} The scenario lacks part of the work or of the waiting.`;
}
