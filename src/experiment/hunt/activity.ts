/** Measures during how much of a run the system made progress, because a stuck system tests nothing. */
import type { Activity } from '../../analysis/results/hunt.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../run/simulate.js';

const PERIODS = 20;
/** A run counts as stuck if, after its faults have ended, this many periods have operations but no success. */
const STUCK_PERIODS = 2;

export const NO_ACTIVITY: Activity = { periods: 0, progressing: 0, stuck: 0 };

/** The longest time for which a model of the scenario is designed to refuse work after a fault. */
export const recoveryOf = ({ nodes }: Scenario, models: Models): number =>
  Math.max(0, ...nodes.map(({ model, params }) => models.get(model)?.assumes?.(params).recovery ?? 0));

/**
 * The activity of one run. A period without any pending operation does not count.
 *
 * @param recovery the time after the last fault in which the system does not count as stuck
 */
export function activityOf({ clients, faults, seed }: RunRecord, duration: number, recovery = 0): Activity {
  const periodOf = (at: number) => Math.min(PERIODS - 1, Math.floor((PERIODS * at) / duration));
  const tried = new Uint8Array(PERIODS);
  const succeeded = new Uint8Array(PERIODS);
  for (const { operations } of clients)
    for (const { invokedAt, completedAt = duration, outcome, no } of operations) {
      const isAnswered = outcome === 'ok' || no === true;
      tried.fill(1, periodOf(invokedAt), periodOf(isAnswered ? completedAt : invokedAt) + 1);
      if (isAnswered) succeeded[periodOf(completedAt)] = 1;
    }
  const healedAt = Math.max(0, ...faults.map(({ to, settledAt = 0 }) => Math.max(to, settledAt) + recovery));
  const idleFrom = Math.max(succeeded.lastIndexOf(1), periodOf(healedAt)) + 1;
  const count = (flags: Uint8Array) => flags.reduce((sum, flag) => sum + flag, 0);
  const isStuck = count(tried.subarray(idleFrom)) >= STUCK_PERIODS;
  return {
    periods: count(tried),
    progressing: count(succeeded),
    stuck: isStuck ? 1 : 0,
    ...(isStuck && { firstStuck: seed }),
  };
}
