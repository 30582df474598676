/** Evaluates the expectation `stable` in the thread of a run. */

import { aftermathText, evaluateAftermath } from '../../analysis/check/collapse.js';
import type { Evaluation } from '../../analysis/check/evaluation.js';
import { formatCount } from '../../analysis/format.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import { triggerText } from '../../analysis/results/stability.js';
import { greatest, put } from '../../kernel/collect.js';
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

/** The record of each trial. */
type Records = WeakMap<Scenario, TimeSeries>;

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
  const records: Records = new WeakMap();
  const examination = examineAll(design, records);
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
    records.set(trial, record.timeSeries);
    step = examination.next({ ...record, metrics: metricsOfRun(trial, record) });
  }
  return { evaluation: step.value, events };
}

/** Examines every trigger, until one ends in a collapse. */
function* examineAll(design: Design, records: Records): Examination<Evaluation> {
  const all: Examined[] = [];
  const nameOf = ({ trial }: Examined) => triggerText({ ...trial.trigger, size_s: trial.size / SECOND });
  for (const trial of allTrialsOf(design)) {
    const found = yield* examine(design, trial);
    if (found.outcome === 'collapses')
      return {
        ...evaluateAftermath(found, `the system stays down after ${nameOf(found)}; ${aftermathText(found)}`),
        trial: {
          trigger: nameOf(found),
          seed: found.scenario.seed,
          timeSeries: withSpike(records.get(found.scenario)!, design, found),
        },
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

/** Adds the event of a spike. The other triggers are faults, which the run has recorded. */
function withSpike(record: TimeSeries, { scenario }: Design, { trial }: Examined): TimeSeries {
  if (trial.trigger.kind !== 'spike') return record;
  const { began: at, over: until } = periodOf(scenario, trial);
  const spike = { at, until, kind: 'fault', of: '', name: 'spike', value: 'load spike' } as const;
  return { ...record, events: [spike, ...record.events].sort((a, b) => a.at - b.at) };
}
