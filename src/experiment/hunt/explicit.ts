/**
 * The second stage of shrinking, for cases that still depend on a random network or have many operations.
 *
 * In such a case, any change reshuffles the random losses and latencies, and the failure disappears. This stage records
 * the run, lists its operations, and forces on each message its recorded fate (delivered, lost, delayed or duplicated).
 * It can then remove single operations, losses and delays without changing the times of the others. The remaining
 * losses and delays become ordinary faults.
 */
import { roundedUp } from '../../kernel/samples.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { scheduled } from '../../sim/workload/schedule.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { isAboutSafety, withClients } from './candidates/parts.js';
import { inOrder } from './candidates/plans.js';
import { withText } from './candidates/refer.js';
import { runCase } from './case.js';
import { withMessageFaults } from './explicit/faults.js';
import { recorded } from './explicit/record.js';
import { canBeScheduled } from './explicit/record-clients.js';
import { retimed } from './explicit/retime.js';
import { faultsIn, operationsIn } from './explicit/search.js';
import { type Attempt, smallest } from './explicit/smallest-case.js';
import type { Steered } from './explicit/steered-case.js';
import type { Armed } from './explicit/timers.js';
import { createTrials, type Failing, type TrialOptions, type Trials } from './explicit/trials.js';
import type { Shrunk } from './shrink.js';

/** A case with a perfect network and at most this many operations is simple enough already. */
const OPERATIONS_SIMPLE = 10;
/** An explicit case with more faults or operations is harder to read than the random one. */
const FAULTS_MAX = 25;
const OPERATIONS_MAX = 50;
/**
 * The searches with pinned timers. If no seed reproduces one search's result, the next usually finds a different case.
 */
const PINNED: readonly Attempt[] = [
  { share: 0.9, narrowingsMax: 4 },
  { share: 0.9, narrowingsMax: 0 },
  { share: 0.9, narrowingsMax: 2 },
];
/** The expensive first phase, which all of these searches share. */
const COARSE: Attempt = { share: 0.8, narrowingsMax: 0, operationsEnough: 2 * OPERATIONS_SIMPLE };

/** Returns an explicit form of the case if a small one is found, and otherwise the case itself. */
export function explicit(shrunk: Shrunk, models: Models, signature: string, options: TrialOptions): Shrunk {
  const { goOn, isSame, ...common } = options;
  const { scenario } = shrunk;
  if (!isAboutSafety(scenario) || !(isRandom(scenario) || scenario.clients.some(canBeScheduled)))
    return shrunk;
  const operations = isRandom(scenario) ? Infinity : runCase(scenario, models, common).operations;
  // Each operation of a program adds several lines to the counterexample, so even a few are worth removing.
  if (operations <= (hasPrograms(scenario) ? 1 : OPERATIONS_SIMPLE)) return shrunk;
  if (goOn?.(shrunk.tried) === false) return { ...shrunk, finished: false };
  const trials = createTrials(shrunk, models, signature, { ...common, goOn, isSame });
  const isBetter = (best: Failing) =>
    faultsIn(best) <= FAULTS_MAX &&
    operationsIn(best) <= OPERATIONS_MAX &&
    faultsIn(best) + operationsIn(best) < scenario.faults.length + operations;
  for (const start of recorded(scenario, models, common)) {
    if (!trials.mayRun(1)) break;
    const first = trials.run(start, 'order') ?? trials.run(start, 'time');
    if (first === undefined || !trials.isValid(first.scenario)) continue;
    for (const best of smallestFrom(first, trials)) {
      const written = isBetter(best) ? asScenario(best, trials) : undefined;
      if (written !== undefined)
        return { scenario: written, tried: trials.tried, finished: !trials.isCutShort };
    }
  }
  return { scenario, tried: trials.tried, finished: shrunk.finished && !trials.isCutShort };
}

/** Shrinks with pinned timers, which is much more effective. If that gives no result, shrinks without pins. */
function* smallestFrom(first: Failing, trials: Trials): Iterable<Failing> {
  const coarse = first.pins === undefined ? first : smallest(first, trials, COARSE);
  for (const attempt of first.pins === undefined ? [] : PINNED) {
    const pinned = smallest(coarse, trials, attempt);
    const free = operationsIn(pinned) <= OPERATIONS_MAX ? unpinned(pinned, trials) : undefined;
    if (free !== undefined) yield smallest(free, trials);
  }
  // The searches above may have used up the budget, so this search gets an extra 50 %.
  yield smallest({ ...first, pins: undefined }, trials, { share: 1.5, narrowingsMax: 0 });
}

/** Writes a steered case as an ordinary scenario. Returns `undefined` if that scenario does not fail. */
function asScenario(best: Failing, trials: Trials): Scenario | undefined {
  const exact = withMessageFaults(best);
  if (trials.failedAt(exact) === undefined || !trials.isValid(exact)) return undefined;
  const fails = (candidate: Scenario) => trials.mayRun(Infinity) && trials.failedAt(candidate) !== undefined;
  const rounded = withRoundTimes(exact, fails);
  // A run continues until its operations have ended, but charts show only its duration.
  const duration = Math.max(rounded.duration, roundedUp(trials.failedAt(rounded)! + 1, 2));
  const clients = rounded.clients.map((group) => (group.schedule ? { ...group, until: duration } : group));
  const whole = { ...rounded, duration, clients };
  return fails(whole) ? whole : rounded;
}

/** Whether the fates of messages depend on random numbers or on triggers. */
const isRandom = ({ network, faults }: Scenario): boolean =>
  [network, ...network.links].some(
    ({ latency, loss, packetLoss, duplicate, corrupt }) =>
      latency.kind !== 'constant' || loss + packetLoss + duplicate + corrupt > 0,
  ) || faults.some(({ action }) => ['degrade', 'interrupt', 'reset'].includes(action.kind));

/** The coarsest rounding unit is at most this share of the run, so that rounded times stay meaningful. */
const UNIT_SHARE = 1 / 50;
const UNITS_MAX = 5;
/** The number of passes. A time can often be rounded only after other times have moved. */
const ROUNDS = 2;

/** Rounds the times of the faults and scheduled operations of an explicit case. */
export function withRoundTimes(first: Scenario, fails: (candidate: Scenario) => boolean): Scenario {
  let best = first;
  const { duration: end } = first;
  /** Tries rounder values of a time, the roundest first. `direction` tells which neighbour is tried first. */
  const round = (time: Instant, direction: 1 | -1, change: (time: Instant) => Scenario | undefined) => {
    for (const unit of unitsOf(end)) {
      if (time % unit === 0) return;
      const down = time - (time % unit);
      for (const rounder of direction === 1 ? [down + unit, down] : [down, down + unit]) {
        const candidate = change(rounder);
        if (candidate === undefined || !fails(candidate)) continue;
        best = candidate;
        return;
      }
    }
  };
  const between = (i: number, at: Instant, until: Instant | undefined): Scenario | undefined => {
    if (at >= end || (until !== undefined && until <= at)) return undefined;
    const fault = withText({ ...best.faults[i]!, at, duration: until && until - at });
    return { ...best, faults: best.faults.with(i, fault) };
  };
  const endOf = (i: number) => best.faults[i]!.duration && best.faults[i]!.at + best.faults[i]!.duration!;
  for (let i = 0; i < ROUNDS; i++) {
    // Faults are widened first, so that they still hit their messages when operations move.
    for (const i of best.faults.keys()) round(best.faults[i]!.at, -1, (at) => between(i, at, endOf(i)));
    for (const i of best.faults.keys())
      round(endOf(i) ?? 0, 1, (until) => between(i, best.faults[i]!.at, until));
    for (const [g, { schedule = [] }] of best.clients.entries())
      for (const operation of schedule)
        round(operation.at, -1, (at) => {
          const group = best.clients[g]!;
          const moved = group.schedule!.map((each) => (each === operation ? { ...each, at } : each));
          return at < end ? withClients(best, scheduled(group, moved)) : undefined;
        });
  }
  const sorted = { ...best, faults: inOrder(best.faults) };
  return sorted.faults.every((fault, i) => fault === best.faults[i]) || !fails(sorted) ? best : sorted;
}

function unitsOf(duration: Instant): readonly Duration[] {
  const units = [1];
  while (units[0]! * 10 <= duration * UNIT_SHARE) units.unshift(units[0]! * 10);
  return units.slice(0, UNITS_MAX);
}

const SEEDS_MAX = 400;

/**
 * Looks for a seed with which a case fails without pinned timers.
 *
 * Each seed makes the timers fire at different times. For each pin in turn, the time before the pin is therefore
 * stretched or compressed until the pin coincides with the time at which its timer would fire anyway.
 *
 * The first seed that is tried is the case's own.
 */
function unpinned(pinned: Failing, trials: Trials): Failing | undefined {
  for (let i = 0; i <= SEEDS_MAX && trials.mayRun(1); i++) {
    const scenario = i === 0 ? pinned.scenario : { ...pinned.scenario, seed: String(i) };
    const failing = fitted({ ...pinned, scenario }, trials);
    if (failing !== undefined) return failing;
  }
  return undefined;
}

function fitted(pinned: Failing, trials: Trials): Failing | undefined {
  const pins = [...pinned.pins!.fired]
    .flatMap(([timer, times]) => times.map((at, nth) => ({ timer, nth, at })))
    .filter(({ at }) => at <= pinned.failedAt)
    .sort((a, b) => a.at - b.at);
  let steered: Steered = pinned;
  let fixed: Instant = 0;
  for (const { timer, nth } of pins) {
    const armed: Armed[] = [];
    const failing = trials.run({ ...steered, pins: undefined }, 'content', armed);
    if (failing !== undefined) return failing;
    const at = steered.pins!.fired.get(timer)![nth]!;
    const own = armed.filter((each) => each.timer === timer && each.at < at);
    const due = (own.filter(({ hasFired }) => hasFired)[nth] ?? own.at(-1))?.due;
    if (due === undefined || due <= fixed || at <= fixed) continue;
    steered = retimed(steered, stretch(fixed, at, due));
    fixed = due;
  }
  return trials.run({ ...steered, pins: undefined }, 'content');
}

/** Keeps the times up to `fixed`, moves `from` to `to`, and shifts all later times with it. */
const stretch =
  (fixed: Instant, from: Instant, to: Instant) =>
  (time: Instant): Instant => {
    if (time <= fixed) return time;
    return time >= from
      ? time + to - from
      : fixed + Math.floor(((time - fixed) / (from - fixed)) * (to - fixed));
  };
