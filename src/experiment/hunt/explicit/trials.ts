/** Runs the candidates of explicit shrinking, and keeps track of its budget. */

import type { Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { hasPrograms } from '../../run/simulate/programs.js';
import type { Models } from '../../run/simulate.js';
import { type CaseOptions, type CaseOutcome, runCase } from '../case.js';
import { isReadable } from '../controls.js';
import type { Matching } from './match.js';
import { steer } from './steer.js';
import type { Sent, Steered } from './steered.js';
import { type Armed, pin, pinsOf } from './timers.js';

export interface TrialOptions extends CaseOptions {
  /**
   * Called before each run, with the total number of runs in both shrinking stages. Returning false ends the search.
   */
  readonly goOn?: ((tried: number) => boolean) | undefined;
  /** Whether a failing candidate fails for the same reason as the original; see `controls.ts`. */
  readonly isSame: (candidate: Scenario) => boolean;
}

/** A steered case that fails, with the time by which it has failed. */
export type Failing = Steered & { readonly failedAt: Instant };

export interface Trials {
  readonly models: Models;
  /** The total number of runs in both shrinking stages. */
  readonly tried: number;
  /** Whether a run was refused, by `goOn` or for lack of budget. */
  readonly isCutShort: boolean;
  /** Whether another run may start, if the search may use this share of the budget. */
  mayRun(share: number): boolean;
  /** Runs a steered case. If it fails, returns it with the messages and timers of this run. `armed` receives the timers. */
  run(steered: Steered, matching: Matching, armed?: Armed[]): Failing | undefined;
  /** Runs an ordinary scenario. Returns the time of its failure, if it fails and each of its faults hits something. */
  failedAt(candidate: Scenario): Instant | undefined;
  /** Whether a failing candidate can be written as a file, and fails for the same reason as the original. */
  isValid(candidate: Scenario): boolean;
}

/** The budget, in simulated events. Each run also counts as `EVENTS_PER_RUN` events. */
const EVENTS_MAX = 6_000_000;
const EVENTS_PER_RUN = 200;
/** Simulating an event of a program takes about this many times as long as an event of a model. */
const COST_OF_PROGRAMS = 10;

export function createTrials(
  { scenario, tried: before }: { readonly scenario: Scenario; readonly tried: number },
  models: Models,
  signature: string,
  { goOn = () => true, isSame, ...options }: TrialOptions,
): Trials {
  const mustBeReadable = isReadable(scenario, models);
  let [tried, events, isCutShort] = [before, 0, false];
  const failureIn = (outcome: CaseOutcome) => {
    tried += 1;
    events += (outcome.events + EVENTS_PER_RUN) * (hasPrograms(scenario) ? COST_OF_PROGRAMS : 1);
    return outcome.failures.find((each) => each.signature === signature);
  };
  return {
    models,
    get tried() {
      return tried;
    },
    get isCutShort() {
      return isCutShort;
    },
    mayRun(share) {
      const may = events <= share * EVENTS_MAX && goOn(tried);
      isCutShort ||= !may;
      return may;
    },
    run(steered, matching, armed) {
      const { pins } = steered;
      const [messages, timers]: [Sent[], Armed[]] = [[], armed ?? []];
      const outcome = runCase(steered.scenario, models, {
        ...options,
        steer(world) {
          steer(world, steered, matching, messages);
          if (pins !== undefined || armed !== undefined) pin(world, pins, timers);
        },
      });
      const failure = failureIn(outcome);
      return (
        failure && { ...steered, messages, pins: pins && pinsOf(timers, pins.ranges), failedAt: failure.at }
      );
    },
    failedAt(candidate) {
      const outcome = runCase(candidate, models, options);
      const failure = failureIn(outcome);
      return outcome.faults.every(({ hit }) => hit) ? failure?.at : undefined;
    },
    isValid: (candidate) => (!mustBeReadable || isReadable(candidate, models)) && isSame(candidate),
  };
}
