/** An option as its file states it: the verdict, the cost, and what its faults do to availability and to the data. */

import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import type { OptionResult } from '../../../analysis/results/options.js';
import { greatest } from '../../../kernel/collect.js';
import { MILLISECOND } from '../../../kernel/time.js';
import { writesBehind } from '../../../model/data-loss.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { accepts, type ScenarioFile } from '../../../scenario/source.js';
import { theoryOf } from '../../predict/theory.js';
import type { Point } from '../../run/job.js';
import { withPlan } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { runCommand, settingText } from '../../run/seeds.js';
import { seedsWithin } from '../../verdict/budget.js';
import { FLOOR, SEEDS } from '../../verdict/constants.js';
import { decideVariant } from '../../verdict/study.js';
import { costOf, type Trial } from '../../verdict/trials.js';
import { type SeedOptions, samplingOf } from '../../verdict/until-ci.js';
import { countingStoresOf, lossChecksOf, lossesIn, observing } from '../lost-writes.js';
import { meanOfRuns } from '../mean-of-runs.js';
import { createPointRuns } from '../sweep/point.js';
import type { Option } from './list.js';

export interface OptionStudy extends Pick<SeedOptions, 'seed' | 'runs'> {
  readonly source: ScenarioFile;
}

export interface AsStated {
  readonly entries: Omit<OptionResult, 'latency' | 'limit'>;
  /** The mean work of a run. */
  readonly work: number;
}

const NO_FAULT = { unchecked: 'the file has no fault with a time' };

/**
 * Returns `undefined` if the command is interrupted.
 *
 * @param shares the number of options, which share the work of one verdict as the points of a sweep do
 */
export async function runAsStated(
  option: Option,
  study: OptionStudy,
  shares: number,
  runner: Runner,
): Promise<AsStated | undefined> {
  const { source } = study;
  const loaded = source.loadAgain([...option.settings, ...measuring(option, source)]);
  const point = {
    ...loaded,
    scenario: withPlan(loaded.scenario, { hasFaultShares: true }),
    name: `${source.file}: ${option.text}`,
  };
  const sampling = samplingOf(study, loaded.scenario);
  const flags = { ...runner.options, settings: option.settings.map(settingText) };
  const replay = runCommand(source.file, sampling.seeds[0]!, study.runs, flags);
  const collect = ({ scenario, models }: Point, work: number | undefined) => {
    const theory = theoryOf(scenario, models, []);
    const own = createPointRuns(scenario, {
      ...runner,
      untilCi: undefined,
      work,
      theory,
      replay: () => replay,
    });
    return {
      ...own,
      // One run can fail an option, but its other entries need a sample.
      get wanted() {
        if (work === undefined) return undefined;
        const hasRun = own.trial.evaluator.runs.length > 0;
        const least = hasRun ? Math.min(FLOOR.seeds, seedsWithin(work, costOf(own.trial))) : SEEDS.min;
        return Math.max(least, own.wanted!);
      },
    };
  };
  const found = await decideVariant(point, { ...sampling, shares, collect }, runner);
  if (found === undefined) return undefined;
  const { trial } = found.collector;
  const { verdict, reasons, expectations, runs, period, followUp, assumed, rows } = found.collector.result(
    { at: [], text: option.text },
    found.decision,
  );
  const cost = rows.find(({ metric, of }) => metric === 'cost' && of === WHOLE_SYSTEM);
  const entries = {
    text: option.text,
    changes: option.changes,
    verdict,
    reasons,
    expectations,
    runs,
    ...(period && { period }),
    ...(followUp && { followUp }),
    ...(assumed && { assumed }),
    availability: availabilityIn(trial),
    lostWrites: lostWritesIn(trial, option),
    staleness: stalenessIn(trial, option),
    cost: cost
      ? { value: cost.value, ciLow: cost.ciLow, ciHigh: cost.ciHigh, unit: cost.unit }
      : { unchecked: 'the file states no prices' },
    replay,
  };
  return { entries, work: runs === 0 ? 0 : costOf(trial) };
}

const isStalenessInTime = (each: Expectation): each is Extract<Expectation, { kind: 'staleness' }> =>
  each.kind === 'staleness' && each.bound.unit === 'time';

const isStore = ({ scenario, models }: Option['loaded'], group: string): boolean =>
  scenario.nodes.some(({ name, model }) => name === group && models.get(model)?.kind === 'store');

/** Observes what the file does not ask about. Behind a service, a check of staleness would slow down every run of a large system. */
function measuring({ loaded, settings }: Option, source: ScenarioFile) {
  const { scenario } = loaded;
  const given = [...scenario.expect, ...scenario.observe];
  const ofReads = scenario.clients.flatMap(({ name, target }) =>
    isStore(loaded, target) && !given.some((each) => isStalenessInTime(each) && each.client === name)
      ? `staleness(${name}) < 1h`
      : [],
  );
  const ofWrites = scenario.faults.length === 0 ? [] : lossChecksOf(countingStoresOf(loaded), given);
  return observing(
    scenario,
    [...ofWrites, ...ofReads].filter((text) =>
      accepts(source, [...settings, ...observing(scenario, [text])]),
    ),
  );
}

function availabilityIn({ scenario, evaluator: { runs } }: Trial): OptionResult['availability'] {
  if (scenario.faults.length === 0) return NO_FAULT;
  const all = Map.groupBy(
    runs.flatMap(({ faultShares = [] }) => faultShares),
    ({ text }) => text,
  );
  const faults = Array.from(all, ([text, own]) => {
    const byClient = Map.groupBy(
      own.flatMap(({ clients }) => clients),
      ({ name }) => name,
    );
    const estimates = Array.from(byClient, ([client, shares]) => ({
      client,
      ...meanOfRuns(
        shares.map(({ succeeded }) => succeeded),
        1,
      ),
    }));
    return { text, ...(greatest(estimates, ({ value }) => -value!) ?? meanOfRuns([])) };
  });
  return faults.length > 0 ? { faults } : { unchecked: 'no run has reached its end' };
}

function lostWritesIn({ scenario, evaluator }: Trial, { loaded }: Option): OptionResult['lostWrites'] {
  if (scenario.faults.length === 0) return NO_FAULT;
  if (countingStoresOf(loaded).length === 0) return { unchecked: 'no model of the system counts them' };
  const early = scenario.nodes.find(({ model, params }) =>
    writesBehind.of(loaded.models.get(model))?.(params),
  );
  if (early) return { unchecked: `${early.name} acknowledges writes before a store has them` };
  const losses = lossesIn(evaluator.runs);
  if (losses.length === 0) return { unchecked: 'no store both acknowledged a write and survived the faults' };
  return {
    ...meanOfRuns(losses.map(({ writes }) => writes)),
    rpo_ms: Math.max(...losses.map(({ rpo }) => rpo)) / MILLISECOND,
    runs: losses.length,
  };
}

function stalenessIn(
  { scenario, evaluator: { runs } }: Trial,
  { loaded }: Option,
): OptionResult['staleness'] {
  const checks = checksOf(scenario);
  const other = scenario.clients.find(
    ({ name, target }) =>
      !isStore(loaded, target) && !checks.some((each) => isStalenessInTime(each) && each.client === name),
  );
  if (other) return { unchecked: `${other.name} calls no store directly, and has no bound on staleness` };
  const values = runs.flatMap(({ evaluations, informational }) =>
    [...evaluations, ...informational].flatMap(({ checked, value }, i) =>
      isStalenessInTime(checks[i]!) && checked > 0 && value !== undefined ? value : [],
    ),
  );
  if (values.length === 0) return { unchecked: 'no key was read after it was written' };
  const longest = Math.max(...values);
  return Number.isFinite(longest)
    ? { max_ms: longest / MILLISECOND }
    : { unchecked: 'a read returned a value that no client wrote' };
}

const checksOf = ({ expect, observe }: Scenario): readonly Expectation[] => [...expect, ...observe];
