/**
 * Guards bound the memory of a run. They belong to the simulator and not to the simulated system, so they never reject or
 * delay work: a run that reaches one stops, and `experiment/verdict/bounds/guards.ts` decides what it has shown until then.
 */

import { formatCount } from '../../analysis/format.js';

/** The most items in any backlog that the scenario does not limit. A million take up to about 2 GB. */
export const BACKLOG_MAX = 1_000_000;

/** Why a run has stopped. `what` is a plural, such as `calls in progress`. */
export const guardText = (what: string, max: number): string =>
  `reached Foretell's guard of ${formatCount(max)} ${what}`;
