/**
 * Tests an episode whose effect does not end, such as a poison message that holds a slot for good. One may be harmless, but they add up.
 *
 * No run shows that an effect never ends, so a miss leaves the verdict open.
 */

import { PROJECTION_HORIZON, type Stock } from '../../../../analysis/record/stocks.js';
import type { Reason } from '../../../../analysis/results/reason.js';
import { ERRORS_MIN, shiftOf } from '../../../../analysis/stats/drift.js';
import { numbersFrom } from '../../../../kernel/collect.js';
import { type Duration, SECOND } from '../../../../kernel/time.js';
import { FAULTS_MAX, occurrencesOf } from '../../../../sim/faults/index.js';
import { continuing } from '../../../run/earlier-runs.js';
import { slowestWorkOf } from '../../../run/milestones.js';
import { withTimes } from '../../../run/other-times.js';
import type { PlannedScenario } from '../../../run/run-plan.js';
import { BEGINNING, GROWTH, SEEDS } from '../../constants.js';
import {
  confirmedMiss,
  costOf,
  type Inquiry,
  isComplete,
  isSuspected,
  type Procedure,
  precautionReach,
  type Trial,
  trialOf,
} from '../../trials.js';
import { mayComeBack, seedsIn } from './forcing.js';
import { countsIn, lengthOf, type Rated } from './rates.js';

/**
 * Why there is no pass, if the effect outlasts a precaution and the occurrences of 30 days together miss an expectation.
 *
 * @param pilot a run with one forced occurrence
 */
export function* accumulation(
  episode: Rated,
  pilot: Trial,
  calm: Trial,
  inquiry: Inquiry,
): Procedure<Reason | undefined> {
  const { group, name, rate } = episode;
  const lasting =
    rate.value * PROJECTION_HORIZON >= 2 ? yield* followed(episode, pilot, calm, inquiry) : undefined;
  if (lasting === undefined) return undefined;
  const reason = {
    kind: 'lasting episode',
    group,
    name,
    every_s: 1 / rate.value / SECOND,
    followed_s: (lasting.scenario.duration - pilot.scenario.plan!.forced!.at) / SECOND,
  } as const;
  const most = mostAtOnce(episode, lasting, reason.followed_s * SECOND);
  for (let count = 1, last = calm; count < most;) {
    count = Math.min(most, GROWTH * count);
    if (count > FAULTS_MAX || GROWTH * costOf(last) > inquiry.workLeft / SEEDS.min) return reason;
    last = yield* trialOf(afterMany(count, pilot, calm), inquiry.models, seedsIn(pilot, 1));
    if (!isComplete(last)) return reason;
    if (hasNewBacklog(last, calm) || (yield* confirmedMiss(last, inquiry))) return { ...reason, count };
  }
  return undefined;
}

/** The longest run, if the forced request still comes back at its end, or a resource is still held. */
function* followed(
  episode: Rated,
  pilot: Trial,
  calm: Trial,
  { models }: Inquiry,
): Procedure<Trial | undefined> {
  const held = heldIn(pilot, calm);
  const lasts = (trial: Trial) =>
    recurs(episode, trial) || heldIn(trial, calm).some((stock) => held.some((each) => isSame(each, stock)));
  for (let last = pilot; lasts(last);) {
    const duration = GROWTH * last.scenario.duration;
    // Even the largest system may grow once.
    if (last !== pilot && (duration > precautionReach(last) || isSuspected(last))) return last;
    const longer = continuing(last, withTimes(pilot.scenario, { duration }));
    const next = yield* trialOf(longer, models, seedsIn(pilot, 1));
    if (!isComplete(next)) return last;
    last = next;
  }
  return undefined;
}

const recurs = (episode: Rated, trial: Trial): boolean =>
  mayComeBack(countsIn(trial.evaluator.runs[0]!, episode)?.recurredAt, trial);

/** The occurrences whose effects may overlap within 30 days. Work that is slower than the run explains an effect, and ends it. */
function mostAtOnce(episode: Rated, lasting: Trial, followedFor: Duration): number {
  const all = Math.floor(episode.rate.value * PROJECTION_HORIZON);
  const slowest = slowestWorkOf(lasting.scenario);
  if (recurs(episode, lasting) || slowest < followedFor) return all;
  const usual = episode.rate.value * slowest;
  return Math.min(all, Math.ceil(usual + ERRORS_MIN * Math.sqrt(usual)));
}

const isSame = (a: Stock, b: Stock): boolean => a.kind === b.kind && a.group === b.group && a.name === b.name;

/** The limited resources of which a run uses more at its end than the calm runs do. */
function heldIn(trial: Trial, { evaluator: { steadiness } }: Trial): Stock[] {
  const endOf = ({ levels }: Stock) => levels.slice(-Math.ceil(BEGINNING * levels.length));
  const steady = steadiness.stocks
    .all()
    .filter((own) => !steadiness.drifts.some((each) => isSame(each, own)));
  return trial.evaluator.steadiness.stocks.all().filter((stock) => {
    const usual =
      stock.kind === 'use' && stock.limit < Infinity && steady.find((each) => isSame(each, stock));
    return usual && shiftOf(endOf(usual), endOf(stock), stock.grain / 2) < 0;
  });
}

/** The scenario that spreads `count` occurrences over a period, lets their passing effects end, and measures the next period. */
function afterMany(count: number, { scenario }: Trial, calm: Trial): PlannedScenario {
  const { text, ...first } = scenario.plan!.forced!;
  const length = lengthOf(calm);
  const others = numbersFrom(1, count - 1).flatMap((i) => {
    const at = first.at + Math.round((i * length) / count);
    return occurrencesOf({ ...first, at }, at);
  });
  const warmUp = scenario.duration + length;
  return withTimes(
    { ...scenario, faults: [...scenario.faults, ...others] },
    { warmUp, duration: warmUp + length },
    { isChosen: undefined },
  );
}

const hasNewBacklog = ({ evaluator }: Trial, calm: Trial): boolean =>
  evaluator.steadiness.drifts.some(
    (drift) =>
      drift.kind === 'queue' && !calm.evaluator.steadiness.drifts.some((each) => isSame(each, drift)),
  );
