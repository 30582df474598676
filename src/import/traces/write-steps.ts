/** Writes the steps of the traced operations. The cores that the draft gives a service decide how it spends its time. */
import { formatCount, formatDuration } from '../../analysis/format.js';
import { groupedBy, numbersFrom, sumOf } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';
import { Commented, type Draft, type Written } from '../draft.js';
import { fitMeasured, timeText } from '../fit.js';
import { callSteps } from './structure.js';
import type { Operation, Slot, System } from './system.js';
import { servicesOf, timeoutOf, toleranceOf } from './write-groups.js';

const meanOf = (values: readonly number[]) => sumOf(values, (value) => value) / values.length;

export function writeSteps(draft: Draft, system: System): void {
  for (const service of servicesOf(system)) {
    const cores = Number(draft.get(['nodes', service.name, 'params', 'cores']));
    const all = Array.from(service.operations.values(), (operation) => {
      const isTraced = operation.selfTimes.length + operation.censored.length > 0;
      const steps = isTraced ? tracedSteps(operation, cores, system) : untracedSteps(operation, system);
      return [operation.name, steps] as const;
    });
    draft.set(
      ['nodes', service.name, 'params', 'operations'],
      all.length === 1 ? all[0]![1] : Object.fromEntries(all),
    );
  }
}

const failing = (failed: number, total: number): readonly string[] =>
  failed === 0 ? [] : [`fail ${Number(((100 * failed) / total).toPrecision(3))}% of ${total}`];

function tracedSteps(operation: Operation, cores: number, system: System): Written[] {
  const { selfTimes, censored, failed, unharmed, slots, unexplained } = operation;
  const isIdle = isWaiting(operation, cores);
  const remarks = [
    `self time${selfTimes.length === 0 ? '' : `, mean ${formatDuration(meanOf(selfTimes))}`}`,
    isIdle ? 'it does not slow down when all cores are taken' : 'assumed to be CPU time',
    ...(censored.length > 0 ? [`${formatCount(censored.length)} more cut short by a timeout`] : []),
  ];
  const time = fitMeasured(selfTimes, { censored, tolerance: toleranceOf(system) });
  const isTolerant = ({ failed, tolerated }: Slot) => 2 * tolerated > failed;
  const stepsOf = (slot: Slot): readonly Written[] => {
    const { service, name } = slot.callee;
    const call = `call ${service.name}${service.operations.size > 1 ? `.${name}` : ''}`;
    if (slot.isRecursive)
      return [new Commented(`wait ${timeText(slot.time / slot.calls)}`, `in place of the recursive ${call}`)];
    if (2 * slot.unawaited > slot.calls)
      return [new Commented({ 'first 1 of': [call, 'wait 0s'] }, 'the call is not awaited')];
    return isTolerant(slot)
      ? [call, new Commented({ 'if failed': ['wait 0s'] }, 'failures were tolerated')]
      : [call];
  };
  return [
    new Commented(`${isIdle ? 'wait' : 'compute'} ${time}`, remarks.join('; ')),
    ...(unexplained > 0
      ? [new Commented(`wait ${timeText(unexplained)}`, 'the latency that the other steps do not explain')]
      : []),
    ...callSteps(operation, stepsOf),
    ...failing(failed, unharmed),
    ...(slots.some(isTolerant) ? ['respond ok'] : []),
  ];
}

/** Attempts that ended at their caller's timeout would have taken longer, and are not errors of the callee. */
function untracedSteps({ seen, service }: Operation, system: System): Written[] {
  const edges = [...system.services.values()].flatMap(({ edges }) => edges.get(service) ?? []);
  const timeout = Math.min(...edges.map((edge) => timeoutOf(edge)?.time ?? Infinity));
  const censored = seen.failed.filter((time) => time >= 0.95 * timeout);
  const errors = seen.failed.filter((time) => time < 0.95 * timeout);
  const times = [...seen.ok, ...errors];
  if (times.length + censored.length === 0)
    return [new Commented('wait 0s', 'assumed; no visit was traced to its end')];
  const time = fitMeasured(times, { censored, tolerance: toleranceOf(system) });
  return [
    new Commented(`wait ${time}`, `client spans, mean ${formatDuration(meanOf([...times, ...censored]))}`),
    ...failing(errors.length, times.length),
  ];
}

/** Work does not need a core if it is as fast as usual although it began while all cores had other work. */
function isWaiting({ selfTimes, starts, durations, instances }: Operation, cores: number): boolean {
  if (!(cores > 0) || 2 * meanOf(selfTimes) < meanOf(durations)) return false;
  const [crowded, alone]: [number[], number[]] = [[], []];
  for (const visits of groupedBy(numbersFrom(0, starts.length), (i) => instances[i]).values()) {
    let ends: number[] = [];
    for (const i of visits.sort((a, b) => starts[a]! - starts[b]!)) {
      ends = ends.filter((end) => end > starts[i]! + 1.05 * MILLISECOND);
      (ends.length >= cores ? crowded : alone).push(selfTimes[i]!);
      ends.push(starts[i]! + durations[i]!);
    }
  }
  return crowded.length >= 20 && meanOf(crowded) < 1.25 * meanOf(alone);
}
