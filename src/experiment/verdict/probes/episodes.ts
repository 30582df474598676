/**
 * Tests the episodes that are too rare for the runs, such as a breaker that opens by chance. Each is forced on the same seeds.
 *
 * A bound on the whole run gets its long-run value. Any other expectation must hold during an episode that is expected within 30 days.
 */

import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { isIdle } from '../../../analysis/run-record.js';
import { greatest } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import { continuing } from '../../run/earlier-runs.js';
import { slowestWorkOf } from '../../run/milestones.js';
import { seedsOf } from '../../run/simulate.js';
import { EPISODES, GROWTH, SEEDS } from '../constants.js';
import {
  checking,
  confirmedMiss,
  costOf,
  type Inquiry,
  isComplete,
  isSuspected,
  type Procedure,
  suspicionsOf,
  type Trial,
  trialOf,
} from '../trials.js';
import { accumulation } from './episodes/accumulation.js';
import {
  calmRuns,
  forcedRun,
  hasRecovered,
  isOfLongRun,
  mayRepeat,
  seedsIn,
  staysDown,
} from './episodes/forcing.js';
import { isWeighted, overLongRun, resultIn, strainOf, type Tested } from './episodes/long-run.js';
import {
  countsIn,
  episodesIn,
  isExpected,
  lengthOf,
  type Rated,
  rareIn,
  repeated,
  seenIn,
  unreachedReason,
} from './episodes/rates.js';
import { reportOf } from './episodes/report.js';
import { type Findings, firmReasonsOf, missedIn, type Probe, withFacts } from './findings.js';

export const rareEpisodes: Probe = {
  applies: (measured) => isOfLongRun(measured) && episodesIn(measured).some(({ rate }) => rate.high > 0),
  needsTime: (measured) =>
    rareEpisodes.applies(measured) &&
    (mayHideTrips(measured) || !rareIn(measured).every((each) => isOfTimer(each, measured))),
  run: testEpisodes,
};

/** What the forced runs of an episode have left open: the budget ended before the system had recovered, or its effects add up. */
type Outcome = Tested & { readonly isCutShort: boolean; readonly accumulates?: Reason | undefined };

function* testEpisodes(found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const first = yield* calmRuns(found, 1, inquiry);
  if (!isComplete(first) || (rareIn(first).length === 0 && !mayHideTrips(first))) return found;
  const calm = yield* calmRuns(found, SEEDS.min, inquiry);
  const all: Outcome[] = [];
  for (const episode of isComplete(calm) ? rareIn(calm) : []) {
    const outcome = yield* testEpisode(episode, calm, found, inquiry);
    if ('measured' in outcome) return yield* shortestStreak(episode, outcome, calm, found, inquiry);
    all.push(outcome);
  }
  return yield* weighed(all, calm, found, inquiry);
}

/** Whether an episode is the expiry of a timer. Any other may have milder and more frequent forms, as the longest garbage collection has. */
const isOfTimer = ({ group, name }: Rated, { evaluator }: Trial): boolean =>
  evaluator.runs.some(({ implied = [] }) =>
    implied.some((each) => each.group === group && each.name === name && each.timer !== undefined),
  );

/** Whether the system fails by chance, and a threshold has counted none of that. A run has few health checks, for example. */
function mayHideTrips(calm: Trial): boolean {
  const all = episodesIn(calm);
  return (
    all.some(({ streak }) => streak?.probability) &&
    all.some(({ lasts, rate }) => lasts > 0 && rate.value === 0)
  );
}

/** A shorter streak comes more often, so the result names the shortest that ends the verdict too. It is found by bisection. */
function* shortestStreak(
  episode: Rated,
  ended: Findings,
  calm: Trial,
  found: Findings,
  inquiry: Inquiry,
): Procedure<Findings> {
  let shortest = ended;
  for (let low = 0, high = episode.streak?.times ?? 1; high - low > 1 && !inquiry.stopping?.isScreening;) {
    const times = Math.ceil((low + high) / 2);
    const outcome = yield* testEpisode(repeated(episode, times), calm, found, inquiry);
    if ('measured' in outcome) [shortest, high] = [outcome, times];
    else low = times;
  }
  return shortest;
}

/** Returns the findings if the episode ends the verdict by itself. */
function* testEpisode(
  episode: Rated,
  calm: Trial,
  found: Findings,
  inquiry: Inquiry,
): Procedure<Outcome | Findings> {
  const { group, name, lasts, streak } = episode;
  const { models, isScreening } = inquiry;
  const isOver = (trial: Trial) => {
    const run = trial.evaluator.runs[0]!;
    return run.faults.some(isIdle) || (seenIn(run, episode) >= EPISODES.whole && !mayRepeat(episode, trial));
  };
  // An episode may start slow work, of which the file states only the typical time.
  const quietAfter = ({ scenario, evaluator: { runs } }: Trial) =>
    (countsIn(runs[0]!, episode)?.longest ?? 0) + GROWTH * slowestWorkOf(scenario);
  const times = streak && streak.times > 1 ? streak.times : undefined;
  const action = { kind: 'force', nodes: { kind: 'group', group }, episode: name, times } as const;
  const pilot = yield* forcedRun(calm, { action, duration: undefined, lasts, isOver, quietAfter }, inquiry);
  const ending = (missed: Trial, tested: Tested, isLasting = false) =>
    missedIn(missed, found, { episodes: [reportOf(tested, { isDeciding: true, isLasting })] });
  const once = { episode, forced: pilot };
  const down =
    isOver(pilot) && isExpected(episode)
      ? yield* staysDown(pilot, { quietAfter, length: lengthOf(calm) }, inquiry)
      : undefined;
  const lasting = down && (yield* confirmedMiss(down, inquiry));
  if (lasting) return ending(lasting, once, isComplete(pilot));
  if (!isComplete(pilot) || isIdle(pilot.evaluator.runs[0]!.faults.at(-1)!))
    return { ...once, isCutShort: true };

  const { scenario } = pilot;
  const seeds = seedsIn(calm, isScreening && !isSuspected(pilot) ? 1 : SEEDS.min);
  const forced = yield* trialOf(scenario, models, seeds);
  const firm = scenario.expect.filter((each) => !isWeighted(each));
  const suspects = suspicionsOf(forced).reasons.filter(
    (each) => each.kind !== 'expectation' || firm.some(({ text }) => text === each.expectation.text),
  );
  if (suspects.length > 0 && isExpected(episode)) {
    const seed = suspects.flatMap((each) =>
      each.kind === 'expectation' ? each.expectation.seeds : each.kind === 'violation' ? each.seeds : [],
    )[0];
    const suspect = yield* trialOf(continuing(forced, checking(scenario, firm)), models, [seed ?? seeds[0]!]);
    const missed = yield* confirmedMiss(suspect, inquiry);
    if (missed) return ending(missed, { episode, forced });
  }
  // The share of an episode that the run has had stands for the rest, unless a queue is still building up.
  const isSteady =
    !isOver(pilot) && lasts > 0 && pilot.evaluator.steadiness.drifts.every(({ kind }) => kind !== 'queue');
  const isCutShort = !isComplete(forced) || !(isSteady || (isOver(pilot) && hasRecovered(pilot)));
  const hasStatedEnd = lasts > 0 || streak !== undefined;
  const accumulates =
    isCutShort || hasStatedEnd ? undefined : yield* accumulation(episode, pilot, calm, inquiry);
  return { episode, forced, isCutShort, accumulates };
}

/** Gives the bounds on the whole run their long-run values. Forced runs are added while one of them is open. */
function* weighed(
  first: readonly Outcome[],
  calm: Trial,
  found: Findings,
  inquiry: Inquiry,
): Procedure<Findings> {
  const bounds = calm.scenario.expect.filter(
    (bound) => isWeighted(bound) && first.every(({ forced }) => resultIn(forced, bound) !== undefined),
  );
  // A strain of `NaN` matters, because nothing is known about it.
  const affects = (bound: (typeof bounds)[number], each: Tested) =>
    isComplete(each.forced) && !(strainOf(bound, calm, each) < EPISODES.strainMin);
  const resultsOf = (all: readonly Outcome[]) =>
    bounds.flatMap((bound) => {
      const own = all.filter((each) => affects(bound, each));
      const cause = listed(own.map(({ episode: { name, group } }) => `the ${name} at ${group}`));
      return own.length === 0 ? [] : overLongRun(bound, calm, own, cause);
    });
  let all = first.filter((each) => bounds.some((bound) => affects(bound, each)));
  let results = resultsOf(all);
  for (let count = SEEDS.min; count <= EPISODES.seedsMax && isOpen(results, all); count *= 2) {
    const seeds = seedsOf(calm.evaluator.runs[0]!.seed, count);
    if (count * Math.max(...all.map(({ forced }) => costOf(forced))) * all.length > inquiry.workLeft) break;
    const more: Outcome[] = [];
    for (const each of all)
      more.push({ ...each, forced: yield* trialOf(each.forced.scenario, inquiry.models, seeds) });
    if (!more.every(({ forced }) => isComplete(forced))) break;
    all = more;
    results = resultsOf(all);
  }
  const failed = results.filter(({ verdict }) => verdict === 'fail');
  const worst = greatest(all, (each) =>
    Math.max(
      ...bounds.map(
        (bound) => (failed.some(({ text }) => text === bound.text) && strainOf(bound, calm, each)) || 0,
      ),
    ),
  );
  const episodes = all.map((each) => reportOf(each, { isDeciding: failed.length > 0 && each === worst }));
  // After a fault, the result of the measured period is about that fault.
  const kept = results.filter(({ verdict }) => calm === found.measured || verdict !== 'pass');
  const own = {
    ...withFacts(found, episodes.length > 0 ? { episodes } : {}),
    results: [...kept, ...found.results],
  };
  if (failed.length > 0) return { ...own, end: { shown: worst!.forced, reasons: failed.map(asReason) } };
  const open = [
    ...kept.filter(({ verdict }) => verdict !== 'pass').map(asReason),
    ...first.flatMap(({ episode, isCutShort, accumulates }) =>
      isCutShort && isExpected(episode) ? unreachedReason(episode, calm.scenario) : (accumulates ?? []),
    ),
  ];
  const isNew = (reason: Reason) =>
    reason.kind !== 'expectation' || kept.every(({ text }) => text !== reason.expectation.text);
  if (open.length === 0) return own;
  return {
    ...own,
    end: { shown: found.measured, reasons: [...open, ...firmReasonsOf(own, inquiry).filter(isNew)] },
  };
}

/** One forced run does not show how the harm varies. */
const isOpen = (results: readonly ExpectationResult[], all: readonly Tested[]): boolean =>
  all.some(({ forced }) => forced.evaluator.runs.length < SEEDS.min) ||
  (results.every(({ verdict }) => verdict !== 'fail') && results.some(({ verdict }) => verdict !== 'pass'));

const asReason = (expectation: ExpectationResult): Reason => ({ kind: 'expectation', expectation });
