/**
 * Chooses the combinations of failures to simulate, and gives each its rate.
 *
 * Parts fail independently, so the number of failed parts of each recurring fault is binomial, whatever the distributions
 * of its times. The combinations form a tree. A child adds one failure, of the same fault or of a shorter one, and
 * stands for all combinations below it until those are simulated too. The most probable child is simulated next.
 */

import { isIdle } from '../../analysis/run-record.js';
import type { Cost } from '../../analysis/stats/episodes.js';
import { meanLossOf, meanOfCurve, shareAfterFirst } from '../../analysis/stats/episodes.js';
import { greatest, numbersFrom, sumOf } from '../../kernel/collect.js';
import { exp } from '../../kernel/math/exp.js';
import { log, log1p } from '../../kernel/math/log.js';
import { createStreams } from '../../kernel/random.js';
import type { Instant } from '../../kernel/time.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import { mean } from '../../language/distributions/index.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Indicator } from '../../scenario/recurring.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { Recurring } from '../../scenario/stated-times.js';
import { DURATION_MAX } from '../../scenario/timing.js';
import { faultList, isInstant, occurrencesOf } from '../../sim/faults/index.js';
import type { RecurringFault } from '../../sim/faults/recurring.js';
import { downShareOf } from '../../sim/faults/recurring.js';
import type { World } from '../../sim/world/world.js';
import type { Episode } from '../run/episodes.js';
import { hazardOf, scaledTime } from '../run/episodes.js';
import { modelWarnings } from '../run/model-warnings.js';
import { isSameData } from '../run/same-data.js';
import { Run, withFallback } from '../run/simulate.js';
import { metricsOfRun } from '../run/summary.js';
import { effectsOf } from '../run/unstated-effects.js';
import { ceilingOf, workOf } from '../verdict/budget.js';
import { ALLOWANCE, FLOOR, RUN_OVERHEAD, SEEDS } from '../verdict/constants.js';
import { type Burden, measureCosts } from './costs.js';
import { type Calm, type Course, type EpisodePlan, shortestStageOf } from './episode.js';
import { type Part, partsIn } from './parts.js';

/** Failures that have settled. */
interface State extends Burden {
  readonly failures: readonly (Part & { readonly fault: number; readonly at: Instant })[];
  readonly settledAt: Instant;
  /** The parts of each fault, with their roles in this state. */
  readonly parts: readonly (readonly Part[])[];
  /** The probability of these kinds of parts, and of exactly these failures of the faults before the last one. */
  readonly weight: number;
}

/** One more failure, of any of the parts that are `alike`. */
interface Branch extends Pick<State, 'weight'>, Pick<Episode, 'fault' | 'rate'> {
  readonly state: State;
  readonly alike: readonly Part[];
  /** The share of the time in this combination or one below it. */
  readonly share: number;
}

/**
 * Combinations are left out if even as full outages they would add this share to the loss. Beyond the work of the floor,
 * they are left out if they would use this share of the error budget that remains.
 */
const NEGLIGIBLE = { ofLoss: 0.03, ofRest: 0.2, time: 1e-8 };

/** @param allowance the share of a run's work that this load may use */
export function runCombinations(calm: Calm, recurring: Recurring, allowance: number) {
  const { faults, period } = recurring;
  const { scenario, indicators, usual } = calm;
  const inspect = (world: World) => faults.map(({ action }) => partsIn(world, action));
  const root = intact(calm, faults, inspect);
  const parts = root.parts.map(({ length }) => length);
  const open = branchesOf(root, faults, parts);
  const episodes: Episode[] = [];
  const lost = [...usual];
  const found = { events: 0, choices: 1 };
  const leftOut = () => sumOf(open, exposureOf);
  const matters = ({ budget = 0 }: Indicator, i: number) => {
    const work = (workOf(scenario, found) + RUN_OVERHEAD * episodes.length) / allowance;
    if (work < FLOOR.work && leftOut() > Math.max(NEGLIGIBLE.time, NEGLIGIBLE.ofLoss * lost[i]!)) return true;
    return (
      SEEDS.min * work < ALLOWANCE.sample * ceilingOf(scenario) &&
      leftOut() > NEGLIGIBLE.ofRest * Math.max(budget - lost[i]!, lost[i]!) &&
      lost[i]! < budget
    );
  };
  while (open[0]?.state === root || indicators.some(matters)) {
    const branch = open[0]!.state === root ? open[0]! : greatest(open, exposureOf)!;
    open.splice(open.indexOf(branch), 1);
    const { episode, state, events } = follow(branch, calm, recurring, inspect);
    episodes.push(inEitherOrder(episode, branch, episodes, faults));
    found.events += events;
    if (branch.alike[0]!.hasState) found.choices = Math.max(found.choices, branch.alike.length);
    for (const i of lost.keys()) lost[i]! += meanLossOf(hazardOf(episode, faults, i), period);
    if (state !== undefined) open.push(...branchesOf(state, faults, parts));
  }
  return { ...found, episodes, parts, leftOut: leftOut() };
}

/** Even an instantaneous failure takes some time to recover from. */
const exposureOf = ({ share, rate }: Branch): number => Math.max(share, rate * SECOND);

/**
 * Harm that needs failures of different faults together also begins if they come in the other order, and it ends with the
 * first repair. It is thus more frequent and shorter by the same factor. Other harm belongs to the last failure alone.
 */
function inEitherOrder(
  episode: Episode,
  { state, fault, alike }: Branch,
  known: readonly Episode[],
  faults: readonly RecurringFault[],
): Episode {
  const { costs, rate, scale } = episode;
  const alone = known.find((each) => each.fault === fault && each.names.join() === nameWithRole(alike[0]!));
  const levelOf = ({ untilRepair, lasting }: Cost) =>
    Math.max(0, untilRepair.slope, lasting.points.at(-1)![1]);
  if (alone === undefined || costs.every((each, i) => levelOf(each) <= 2 * levelOf(alone.costs[i]!)))
    return episode;
  const repairs = sumOf(state.failures, (each) =>
    each.fault === fault ? 0 : 1 / mean(faults[each.fault]!.mttr),
  );
  const factor = 1 + scale * mean(faults[fault]!.mttr) * repairs;
  return { ...episode, rate: rate * factor, scale: scale / factor };
}

type Inspect = EpisodePlan<State['parts']>['inspect'];

const intact = (
  { scenario, models, options, usual }: Calm,
  recurring: readonly RecurringFault[],
  inspect: Inspect,
): State =>
  withFallback(options, (own) => {
    // The compiled tier keeps the roles only of groups that a fault names.
    const dormant = recurring.flatMap(({ action }) =>
      occurrencesOf({ at: Number(DURATION_MAX), duration: undefined, action }, 0),
    );
    const { driver, world } = new Run({ ...scenario, faults: [...scenario.faults, ...dormant] }, models, own);
    const settledAt = Math.max(SECOND, scenario.warmUp);
    driver.runTo(settledAt);
    return {
      failures: [],
      settledAt,
      parts: inspect(world),
      weight: 1,
      levels: usual,
      aftermath: usual.map(() => 0),
    };
  });

function branchesOf(state: State, faults: readonly RecurringFault[], parts: readonly number[]): Branch[] {
  const order = [...faults.keys()].sort((a, b) => mean(faults[b]!.mttr) - mean(faults[a]!.mttr));
  let { weight } = state;
  return order.slice(order.indexOf(state.failures.at(-1)?.fault ?? order[0]!)).flatMap((fault) => {
    const failed = state.failures.filter((each) => each.fault === fault);
    const left = state.parts[fault]!.filter(
      ({ action }) => !failed.some((each) => isSameData(each.action, action)),
    );
    const [exactly = 0, ...more] = binomial(parts[fault]!, downShareOf(faults[fault]!)).slice(failed.length);
    const branches = Array.from(Map.groupBy(left, nameWithRole).values(), (alike): Branch => {
      const own = (weight * alike.length) / left.length;
      const rate = (own * exactly * more.length) / mean(faults[fault]!.mtbf);
      return { state, fault, alike, weight: own, rate, share: own * sumOf(more) };
    });
    weight *= exactly;
    return branches.filter(({ rate }) => rate > 0);
  });
}

const nameWithRole = ({ name, role }: Part): string => (role ? `${name} (${role})` : name);

function caveatsOf({ scenario, record }: Course<unknown>): Pick<Episode, 'warnings' | 'effects'> {
  const metrics = metricsOfRun(scenario, record);
  return {
    warnings: modelWarnings(scenario, { runs: [record] }),
    effects: (scenario.unstated ?? []).map((each) => effectsOf(each, record, metrics)),
  };
}

/** The probability of each number of failed parts. */
function binomial(parts: number, down: number): number[] {
  let logChance = parts * log1p(-down);
  return numbersFrom(0, parts + 1).map((k) => {
    if (k > 0) logChance += log(((parts - k + 1) * down) / (k * (1 - down)));
    return exp(logChance);
  });
}

/** Simulates a branch. There is no new state if further failures could add nothing. */
function follow(branch: Branch, calm: Calm, { faults, period }: Recurring, inspect: Inspect) {
  const { state, fault, alike, rate, weight } = branch;
  const names = [...state.failures, alike[0]!].map(nameWithRole);
  const uniform = createStreams(calm.options.seed).named(`episodes/${names.join()}`);
  const part = alike[Math.floor(uniform() * alike.length)]!;
  // A random time meets health checks and other periodic work in any phase.
  const at =
    MILLISECOND * Math.ceil((state.settledAt + (0.25 + uniform()) * shortestStageOf(calm)) / MILLISECOND);
  const failures = [...state.failures, { ...part, fault, at }];
  const scale = branch.share / (rate * mean(faults[fault]!.mttr)) || 1;
  const length = scaledTime(faults[fault]!.mttr, scale);
  const plan = {
    faults: failures.map(({ at, action }) => ({ at, action })),
    from: state.settledAt,
    groups: part.groups,
    inspect,
  };
  const { costs, courses, ...burden } = measureCosts(calm, plan, length, state);
  const { failure, repairedAt, end, record, inspected } = courses[0]!;
  const [violation] = courses.flatMap((each) => each.record.violations);
  const episode: Episode = {
    names: failures.length === 1 ? names : failures.map(({ name }) => name).sort(),
    ...caveatsOf(courses[0]!),
    fault,
    groups: part.groups,
    rate,
    scale,
    load: 1,
    costs,
    unsettled: courses.some(({ recovery }) => recovery.knownFor < Infinity)
      ? shareAfterFirst(rate * period)
      : failure && failure.knownFor < Infinity
        ? rate * meanOfCurve({ points: [[failure.knownFor, 0]], slope: 1 }, length)
        : 0,
    isIdle: isIdle(record.faults.at(-1)!),
    violated: violation && `${violation.rule} of ${violation.group}`,
    settings: replaySettings(calm.scenario, plan.faults, repairedAt, end),
  };
  const isHit = ({ groups }: Part) => groups.some((group) => part.groups.includes(group));
  const parts = state.parts.map((own, i) => [
    ...own.filter((each) => !isHit(each)),
    ...inspected[i]!.filter(isHit),
  ]);
  const isFinal =
    record.stopped !== undefined ||
    costs.every(({ lasting }, i) => burden.levels[i] === 1 || lasting.points[0]![1] > 0);
  return {
    episode,
    events: sumOf(courses, (each) => each.record.events),
    state: isFinal ? undefined : { ...burden, failures, settledAt: repairedAt, parts, weight },
  };
}

function replaySettings(
  { faults: permanent, warmUp }: Scenario,
  faults: EpisodePlan<unknown>['faults'],
  repairedAt: Instant,
  end: Instant,
): Override[] {
  const rounded = (ns: number, unit: number) => unit * Math.ceil(ns / unit);
  const timed = faults.map(({ at, action }) => ({
    at,
    action,
    duration: isInstant(action) ? undefined : rounded(repairedAt - at, MILLISECOND),
  }));
  return [
    { path: 'faults', value: faultList([...permanent, ...timed]) },
    { path: 'warmUp', value: durationNotation(warmUp) },
    { path: 'duration', value: durationNotation(rounded(end, SECOND)) },
  ];
}
