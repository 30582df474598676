/** What the tests for metastable failures share: the design at any load, a way to run trials, and their scenarios. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { factorOf } from '../../../analysis/record/scale.js';
import type { RunPeriod } from '../../../analysis/results/follow-up.js';
import { triggerText } from '../../../analysis/results/stability.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario, ScenarioFile } from '../../../scenario/source.js';
import { type Examination, type Examined, rateIn } from '../../collapse/examine.js';
import type { Design } from '../../collapse/triggers.js';
import type { Load } from '../../run/load.js';
import { type CellPlan, withPlan } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { extremesOf } from '../../verdict/statistics/extremes.js';
import { withPeriod } from '../../verdict/times/horizon.js';
import { collectFinished, runVariant } from '../../verdict/variants.js';

/** A scenario at its limit. */
export interface AtLimit {
  readonly source: ScenarioFile;
  readonly settings: readonly Override[];
  readonly load: Load;
  /** The merged metrics of the runs at the limit. */
  readonly metrics: Metrics;
  /** The mean work of those runs. */
  readonly work: number;
  /** The period of those runs, if the file states none. */
  readonly period?: RunPeriod | undefined;
  /** Their cell, which the trials use too. Rates and operations are then those of the cell. */
  readonly cell: CellPlan | undefined;
  readonly seed: string;
}

export interface Laboratory extends Pick<AtLimit, 'source' | 'seed'> {
  /** The load under test, and the load in the file. */
  readonly load: number;
  readonly stated: number;
  readonly runner: Runner;
  /** The longest response time at the limit. */
  readonly response: Duration;
  /** The number of operations for which the budget suffices. */
  readonly affordable: number;
  /** The scenarios that repeat the results, by file name. */
  readonly replays: ReadonlyMap<string, Scenario>;
  rounded(load: number): number;
  settingsAt(load: number): readonly Override[];
  designAt(load: number, changes?: readonly Override[]): Design & LoadedScenario;
  /** Returns `undefined` if a run is lost or interrupted. */
  run<T>(design: Design, examination: Examination<T>): Promise<T | undefined>;
  /** Adds the scenario of a trial to `replays`, and returns its file name, which ends in the suffix. */
  keep(suffix: string, found: Examined): string;
}

export function createLaboratory(limit: AtLimit, load: number, stated: number, runner: Runner): Laboratory {
  const { source, metrics, seed } = limit;
  const replays = new Map<string, Scenario>();
  const settingsAt = (at: number) => [...limit.settings, ...limit.load.settingsAt(at)];
  const { modelFiles } = source.loadAgain(limit.settings);
  // The mean rate of a load that varies is below its peak, at which the trials run.
  const factor = factorOf(metrics.scale);
  const perLoad = Math.max(rateIn(metrics) / limit.load.stated, Number(limit.load.unit === '1/s')) / factor;
  return {
    source,
    seed,
    load,
    stated,
    runner,
    response: extremesOf(metrics).response,
    affordable:
      (Math.max(0, runner.budget?.left ?? Infinity) * rateIn(metrics) * metrics.duration) /
      SECOND /
      limit.work /
      factor,
    replays,
    settingsAt,
    rounded: (at) => (limit.load.unit === 'count' ? Math.ceil(at) : Number(at.toPrecision(2))),
    designAt(at, changes = []) {
      const loaded = source.loadAgain([...settingsAt(at), ...changes]);
      const scenario = {
        ...withPlan(withPeriod(loaded.scenario, limit.period), { cell: limit.cell }),
        seed,
        warmUp: metrics.warmUp,
        warmUpBy: { kind: 'time' },
      } as const;
      return { ...loaded, scenario, rate: perLoad * at };
    },
    async run({ models }, examination) {
      let step = examination.next();
      while (!step.done) {
        const point = {
          name: `${source.file}: recovery from a trigger`,
          scenario: step.value,
          models,
          modelFiles,
        };
        const collect = () => collectFinished(({ summary }) => summary);
        const [summary] =
          (await runVariant(point, { seeds: [step.value.seed], isPart: true, collect }, runner))?.values ??
          [];
        if (summary === undefined) return undefined;
        step = examination.next(summary);
      }
      return step.value;
    },
    keep(suffix, { trial: { trigger, size, shedTo }, scenario }) {
      const name = `${[trigger.kind, trigger.group, suffix].filter(Boolean).join('-')}.yaml`;
      const shed = shedTo === undefined ? '' : ', if load is shed';
      const question = `Does the system recover from ${triggerText({ ...trigger, size_s: size / SECOND })}${shed}?`;
      replays.set(name, { ...scenario, question });
      return name;
    },
  };
}
