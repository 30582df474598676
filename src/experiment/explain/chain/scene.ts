/** What the text of a step needs to know about the whole counterexample. */

import type { Instant } from '../../../kernel/time.js';
import type { Flight } from '../../../sim/journal/step.js';
import type { Naming } from '../../run/node-names.js';
import type { IsDisputed } from './disputed-values.js';
import type { Facts } from './facts.js';
import type { Premature } from './losses.js';
import type { Merged } from './merge.js';
import type { Witnesses } from './witnesses.js';

export interface Scene extends Naming {
  readonly facts: Facts;
  readonly isDisputed: IsDisputed;
  /** The steps that first store the values that a violated rule names. */
  readonly origins: readonly Merged[];
  readonly witnesses: Witnesses;
  /** All messages of the period. */
  readonly flights: readonly Flight[];
  readonly crashes: readonly Merged[];
  readonly premature: ReadonlyMap<Flight, Premature>;
  /** The requests of the period, by id. */
  readonly requests: ReadonlyMap<number, Flight>;
  /** The time of the violation. */
  readonly end: Instant;
  /** The number of the line that shows the sending of a message, or 0 if no line does. */
  lineOf(flight: Flight): number;
  /** Whether a line shows the arrival of a message. */
  isShown(flight: Flight): boolean;
}
