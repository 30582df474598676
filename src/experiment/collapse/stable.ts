/** Evaluates the expectation `stable` in the thread of a run. */

import { aftermathText, evaluateAftermath } from '../../analysis/check/collapse.js';
import type { Evaluation } from '../../analysis/check/evaluation.js';
import { formatCount } from '../../analysis/format.js';
import { type Metrics, requestsOf, succeededOf, windowsOf } from '../../analysis/metrics/metrics.js';
import { wholeWindows } from '../../analysis/metrics/windows.js';
import { triggerText } from '../../analysis/results/stability.js';
import { greatest, put, sumOf } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { loadOf } from '../run/load.js';
import { clockListener, withClockListener } from '../run/simulate/clock-listener.js';
import { type SimulateOptions, simulate } from '../run/simulate.js';
import { metricsOfRun } from '../run/summary.js';
import { type Examination, type Examined, examine, hasSurvived, rateIn } from './examine.js';
import { periodOf } from './trial.js';
import { allTrialsOf, type Design } from './triggers.js';

interface Tested {
  readonly evaluation: Evaluation;
  /** The events of all trials. */
  readonly events: number;
}

/** The trials choose their own seeds, so all runs of a scenario share them, and their number does not change the verdict. */
const remembered = new WeakMap<Scenario, Map<number, Tested>>();

/** `metrics` are those of the scenario's own run. They give the rate if the file does not state it. */
export function runTrials(
  { scenario, models }: Omit<Design, 'rate'>,
  metrics: Metrics,
  options: SimulateOptions,
): Tested {
  const load = loadOf(scenario);
  const isStated = load?.unit === '1/s' && load.groups.length === scenario.clients.length;
  const rate = isStated ? load.stated : Number(rateIn(metrics).toPrecision(1));
  const byRate = remembered.get(scenario) ?? new Map<number, Tested>();
  remembered.set(scenario, byRate);
  return byRate.get(rate) ?? put(byRate, rate, simulateAll({ scenario, models, rate }, options));
}

function simulateAll(design: Design, options: SimulateOptions): Tested {
  const examination = examineAll(design);
  const outer = clockListener();
  const { duration } = design.scenario;
  let step = examination.next();
  let events = 0;
  while (!step.done) {
    const trial = step.value;
    const { record } = withClockListener(
      // The scenario's own run is over. The listener may still abandon a trial.
      () => outer?.({ now: duration, duration }),
      () => simulate(trial, design.models, { ...options, seed: trial.seed, isShown: false }),
    );
    events += record.events;
    step = examination.next({ ...record, metrics: metricsOfRun(trial, record) });
  }
  return { evaluation: step.value, events };
}

/** Examines every trigger, until one ends in a collapse. */
function* examineAll(design: Design): Examination<Evaluation> {
  const all: Examined[] = [];
  const nameOf = ({ trial }: Examined) => triggerText({ ...trial.trigger, size_s: trial.size / SECOND });
  for (const trial of allTrialsOf(design)) {
    const found = yield* examine(design, trial);
    if (found.outcome === 'collapses')
      return {
        ...evaluateAftermath(found, `the system stays down after ${nameOf(found)}; ${aftermathText(found)}`),
        ...courseOf(design, found, nameOf(found)),
      };
    all.push(found);
  }
  const open = all.find((each) => !hasSurvived(each));
  if (open !== undefined)
    return evaluateAftermath(open, `no recovery from ${nameOf(open)} is shown; ${aftermathText(open)}`);
  const slowest = greatest(all, ({ within }) => within)!;
  const count = formatCount(all.length, 'trigger');
  return evaluateAftermath(
    slowest,
    `it survives ${count}; after the worst, ${nameOf(slowest)}, ${aftermathText(slowest)}`,
  );
}

/** Clients see a collapse if they end with less than this share of their first throughput. */
const THROUGHPUT_KEPT = 0.8;

/** The throughput of a trial, unless it hides the collapse, as it does if only a backlog behind a queue grows. */
function courseOf(
  design: Design,
  { trial, scenario, metrics }: Examined,
  trigger: string,
): Pick<Evaluation, 'collapse'> {
  const { began } = periodOf(design.scenario, trial);
  const step_s = metrics.step / SECOND;
  const byClient = scenario.clients.map(({ name }) =>
    wholeWindows(metrics, windowsOf(metrics, name, undefined)),
  );
  const first = Math.ceil(metrics.warmUp / metrics.step);
  const windows = (byClient[0] ?? []).map((_, i) => ({
    time_s: (first + i) * step_s,
    ended: sumOf(byClient, (each) => requestsOf(each[i]!)) / step_s,
    succeeded: sumOf(byClient, (each) => succeededOf(each[i]!)) / step_s,
  }));
  const isSeen = windows.length > 0 && windows.at(-1)!.succeeded < THROUGHPUT_KEPT * windows[0]!.succeeded;
  return isSeen ? { collapse: { trigger, from_s: began / SECOND, step_s, windows } } : {};
}
