/** What the steps of a verdict pass on to each other. */

import type { FollowUp } from '../../../analysis/results/follow-up.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { isForecast } from '../reasons.js';
import { type Inquiry, missesOf, type Procedure, reasonsOf, type Trial } from '../trials.js';

export interface Findings {
  readonly measured: Trial;
  /** The longest run of the continued seed. */
  readonly continued?: Trial;
  readonly followUp: FollowUp;
  /** For the expectations that the measured period cannot decide, the first result with their text counts. */
  readonly results: readonly ExpectationResult[];
  /** Set once there can be no pass. `shown` are the runs that give the reasons. */
  readonly end?: { readonly shown: Trial; readonly reasons: readonly Reason[] };
}

/** Tries times other than those of the measured period with single runs, and confirms a miss on fresh seeds. */
export interface Probe {
  applies(measured: Trial): boolean;
  /** Whether the runs show a sign of something slow, so that brief ones cannot stand for ordinary ones; see `times/brief.ts`. */
  readonly needsTime?: (measured: Trial) => boolean;
  run(found: Findings, inquiry: Inquiry): Procedure<Findings>;
}

/** The reasons that do not depend on what comes later. */
export const firmReasonsOf = ({ measured, results }: Findings, inquiry: Inquiry): Reason[] =>
  reasonsOf(measured, inquiry).flatMap((reason): Reason | [] => {
    const expectation = results.find(
      ({ text }) => reason.kind === 'expectation' && reason.expectation.text === text,
    );
    if (expectation === undefined) return isForecast(reason) ? [] : reason;
    return expectation.verdict === 'pass' ? [] : { kind: 'expectation', expectation };
  });

export const withFacts = (found: Findings, facts: FollowUp): Findings => ({
  ...found,
  followUp: { ...found.followUp, ...facts },
});

export const missedIn = (shown: Trial, found: Findings, facts: FollowUp): Findings => ({
  ...withFacts(found, facts),
  end: { shown, reasons: missesOf(shown).reasons },
});
