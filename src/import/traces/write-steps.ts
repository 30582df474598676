/**
 * Writes the steps of the traced operations. A service's cores in the draft decide whether its time is work or waiting.
 */

import { formatCount, formatDuration } from '../../analysis/format.js';
import { mean } from '../../analysis/stats/interval.js';
import { greatest, numbersFrom, sumOf } from '../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { Commented, type Draft, type Written } from '../draft.js';
import { fitMeasured, timeText } from '../fit.js';
import { callSteps } from './structure.js';
import { type Operation, type Slot, type System, servicesOf } from './system.js';
import { timeoutOf, toleranceOf } from './write-groups.js';
import { runsPerMessage } from './write-messaging.js';

export function writeSteps(draft: Draft, system: System): void {
  for (const service of servicesOf(system).filter(({ broker }) => broker === undefined)) {
    const { name } = service;
    const cores = Number(draft.get(['nodes', name, 'params', 'cores']));
    const operations = [...service.operations.values()];
    const all = operations.map((operation) => {
      const steps = isTraced(operation)
        ? tracedSteps(operation, cores, system)
        : untracedSteps(operation, system);
      return [operation.name, repeated(steps, runsPerMessage(system, operation))] as const;
    });
    draft.set(
      ['nodes', name, 'params', 'operations'],
      all.length === 1 ? all[0]![1] : Object.fromEntries(all),
    );
    for (const operation of operations)
      for (const reason of guessesAbout(operation, system)) draft.guess(firstStepOf(operation), reason);
    if (!(cores > 0)) continue;
    const computing = operations.filter((each) => isTraced(each) && !isWaiting(each, cores));
    const main = greatest(computing, ({ selfTimes }) => sumOf(selfTimes));
    if (main !== undefined)
      draft.guess(firstStepOf(main), `The time of ${name} outside its calls is assumed to be CPU time.`);
  }
}

/** A guess about an operation is recorded for its first step. */
export const firstStepOf = ({ service, name }: Operation): readonly string[] => [
  ...['nodes', service.name, 'params', 'operations'],
  ...(service.operations.size === 1 ? [] : [name]),
  '0',
];

const isTraced = ({ selfTimes, censored, inferred, slots }: Operation): boolean =>
  selfTimes.length + censored.length + inferred.length + slots.length > 0;

function guessesAbout(operation: Operation, { topics }: System): readonly string[] {
  const { service, name, selfTimes, censored, inferred, seen, slots } = operation;
  const subject = `${service.name}.${name}`;
  const reasons: string[] = [];
  if (selfTimes.length + censored.length + seen.ok.length + seen.failed.length === 0)
    reasons.push(
      `No usable span of ${subject} has a duration, so its time is ${inferred.length > 0 ? 'that of the spans around it' : 'taken as 0 s'}.`,
    );
  if (topics.get(name)?.subscriptions.get(service)?.isProcessed === false)
    reasons.push(`${subject} has only receive spans, which may not include the processing of a message.`);
  if (slots.some(({ isRecursive }) => isRecursive))
    reasons.push(`A recursive call of ${subject} is replaced by a wait, which uses no resources.`);
  return reasons;
}

/** Runs the steps `times` times on average, which keeps the total work of a consumer. */
function repeated(steps: readonly Written[], times: number): readonly Written[] {
  const whole = Math.floor(times);
  const percent = Number((100 * (times % 1)).toPrecision(3));
  const why = `${Number(times.toPrecision(3))} deliveries were traced for each published message`;
  return [
    ...(whole === 0 ? [] : whole === 1 ? steps : [new Commented({ [`repeat ${whole}`]: steps }, why)]),
    ...(percent === 0 ? [] : [new Commented({ 'by chance': { [`${percent}%`]: steps } }, why)]),
  ];
}

const failing = (failed: number, total: number): readonly string[] =>
  failed === 0 ? [] : [`fail ${Number(((100 * failed) / total).toPrecision(3))}% of ${total}`];

/** The durations of an operation's own work, by outcome. */
interface Times {
  readonly ok: readonly Duration[];
  readonly failed: readonly Duration[];
  readonly censored: readonly Duration[];
}

/**
 * Splits an operation's time into the steps before a failure can occur (`first`) and the steps after it (`rest`).
 * `rest` is empty unless failures are much faster than successes.
 */
function timeSteps(step: string, remark: string, { ok, failed, censored }: Times, system: System) {
  const written = (values: readonly Duration[], limits: readonly Duration[], comment: string) => {
    const time = fitMeasured(values, { censored: limits, tolerance: toleranceOf(system) });
    const cut = limits.length > 0 ? `; ${formatCount(limits.length)} more cut short by a timeout` : '';
    return new Commented(
      `${step} ${time}`,
      `${values.length === 0 ? '' : `mean ${formatDuration(mean(values))}, `}${comment}${cut}`,
    );
  };
  if (!(failed.length >= 3 && 2 * mean(failed) < mean(ok)))
    return { first: written([...ok, ...failed], censored, remark), rest: [] };
  const later = (values: readonly Duration[], by = mean(failed)) =>
    values.map((value) => Math.max(0, value - by));
  return {
    first: written(failed, [], 'the time of a failure'),
    rest: [written(later(ok), later(censored), `the rest of a success; ${remark}`)],
  };
}

function tracedSteps(operation: Operation, cores: number, system: System): Written[] {
  const { censored, inferred, failed, failedAtOnce, unharmed, slots, unexplained } = operation;
  const isMeasured = operation.selfTimes.length + censored.length > 0;
  const selfTimes = isMeasured ? operation.selfTimes : inferred.length > 0 ? inferred : [0];
  const [step, why] = isWaiting(operation, cores)
    ? ['wait', 'it does not slow down when all cores are taken']
    : ['compute', 'assumed to be CPU time'];
  const [ok, ofFailed] = [false, true].map((isFailed) =>
    selfTimes.filter((_, i) => failed.has(i) === isFailed),
  );
  const { first, rest } = timeSteps(
    step,
    `self time; ${why}`,
    { ok: ok!, failed: ofFailed!, censored },
    system,
  );
  const failure = failing(failed.size, unharmed);
  const isEarly = 2 * failedAtOnce > failed.size;
  const isTolerant = ({ failed, tolerated }: Slot) => 2 * tolerated > failed;
  const stepsOf = (slot: Slot): readonly Written[] => {
    const { service, name } = slot.callee;
    const call = `call ${service.name}${service.operations.size > 1 || service.broker || service.hasSizes ? `.${name}` : ''}`;
    if (slot.isRecursive)
      return [new Commented(`wait ${timeText(slot.time / slot.calls)}`, `in place of the recursive ${call}`)];
    if (2 * slot.unawaited > slot.calls)
      return [new Commented({ 'first 1 of': [call, 'wait 0s'] }, 'the call is not awaited')];
    return isTolerant(slot)
      ? [call, new Commented({ 'if failed': ['wait 0s'] }, 'failures were tolerated')]
      : [call];
  };
  return [
    first,
    ...(isEarly ? failure : []),
    ...rest,
    ...(unexplained > 0
      ? [new Commented(`wait ${timeText(unexplained)}`, 'the latency that the other steps do not explain')]
      : []),
    ...callSteps(operation, stepsOf),
    ...(isEarly ? [] : failure),
    ...(slots.some(isTolerant) ? ['respond ok'] : []),
  ];
}

/** Attempts that ended at their caller's timeout would have taken longer, and are not errors of the callee. */
function untracedSteps({ seen, service }: Operation, system: System): Written[] {
  const edges = [...system.services.values()].flatMap(({ edges }) => edges.get(service) ?? []);
  const timeout = Math.min(...edges.map((edge) => timeoutOf(edge)?.time ?? Infinity));
  const censored = seen.failed.filter((time) => time >= 0.95 * timeout);
  const errors = seen.failed.filter((time) => time < 0.95 * timeout);
  if (seen.ok.length + seen.failed.length === 0) return ['wait 0s'];
  const { first, rest } = timeSteps(
    'wait',
    'client spans',
    { ok: seen.ok, failed: errors, censored },
    system,
  );
  return [first, ...failing(errors.length, seen.ok.length + errors.length), ...rest];
}

/**
 * Whether the operation's time is waiting rather than CPU work, because it does not slow down when all cores are busy.
 * A request that waits for a call needs no core, so only the periods of own work count as overlapping.
 */
function isWaiting({ selfTimes, stretches, durations, instances }: Operation, cores: number): boolean {
  if (!(cores > 0) || selfTimes.length === 0 || 2 * mean(selfTimes) < mean(durations)) return false;
  const crowded: number[] = [];
  const alone: number[] = [];
  for (const visits of Map.groupBy(numbersFrom(0, stretches.length), (i) => instances[i]).values()) {
    let ends: number[] = [];
    for (const i of visits.sort((a, b) => stretches[a]!.start - stretches[b]!.start)) {
      const { start, duration } = stretches[i]!;
      ends = ends.filter((end) => end > start + 1.05 * MILLISECOND);
      (ends.length >= cores ? crowded : alone).push(selfTimes[i]!);
      ends.push(start + duration);
    }
  }
  return crowded.length >= 20 && mean(crowded) < 1.25 * mean(alone);
}
