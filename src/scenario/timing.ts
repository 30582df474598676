/** The times that follow from what a file states. Times are in ns. */

import { type Duration, type Instant, SECOND } from '../kernel/time.js';
import type { Plan } from '../model/extensions.js';
import type { Fault } from '../sim/faults/index.js';
import type { Scenario } from './scenario.js';
import { dailyIn, varies } from './time-of-day.js';

/** The duration until one is chosen, unless the file has later times. */
export const USUAL_DURATION: Duration = 60 * SECOND;
/** The longest run. Simulated time ends after 104 days, and a run may go on for a while after its duration. */
export const DURATION_MAX: Duration = 50 * 86_400 * SECOND;

/** When the plans begin. One that begins at 0 s is a change too, unlike a fault that is present from the start. */
export const startsOf = (plans: readonly Plan[] = []): Instant[] =>
  plans.flatMap(({ starts }) => starts.map((at) => Math.max(1, at)));

export const isMovable = ({ at, isPinned }: Fault): boolean => at > 0 && isPinned !== true;

/** The faults as the file lists them, without their repetitions. */
export const entriesOf = (faults: readonly Fault[]): readonly Fault[] =>
  faults.filter(({ repeats }) => !repeats?.index);

/** The length of a day, if the file asks for the course of its daily traffic: with `day=`, or with a long duration. */
export function dayOf(scenario: Scenario): Duration | undefined {
  const isOpen = scenario.timing?.open.includes('duration');
  return dailyIn(scenario.clients).find((each) =>
    isOpen ? each.day! <= scenario.duration : varies(each, scenario),
  )?.day;
}

/** The windows of the bounds with `in every`. */
export const windowsOf = ({ expect, observe }: Pick<Scenario, 'expect' | 'observe'>): Duration[] =>
  [...expect, ...observe].flatMap((each) => ('window' in each && each.window ? each.window : []));
