/** The same scenario with some of its timers so short that a run reaches them. No file gives it, so its runs decide no bound. */

import type { Duration } from '../../kernel/time.js';
import type { Timer } from './milestones.js';
import type { PlannedScenario } from './run-plan.js';

/** The timers keep their order. The longest gets the length `most`, and the others more than half of that. */
export function withShorterTimers(
  scenario: PlannedScenario,
  timers: readonly Timer[],
  most: Duration,
): PlannedScenario {
  const lengths = [...new Set(timers.map(({ at }) => at))].sort((a, b) => a - b);
  const shorter = (at: Duration) => Math.ceil((most * (1 + (lengths.indexOf(at) + 1) / lengths.length)) / 2);
  return timers.reduce(
    (own, { name, at }) => replaced(own, name.split('.'), at, Math.min(at, shorter(at))) as PlannedScenario,
    scenario,
  );
}

/** Whether the length of a timer is a value of the scenario. The percentile of a distribution, for example, need not be one. */
export const canBeShortened = (scenario: PlannedScenario, timer: Timer): boolean =>
  withShorterTimers(scenario, [timer], 1) !== scenario;

/**
 * Follows a path of the file as far as the parsed data has it, and replaces the length anywhere below. The data stays the same
 * object if it has no such length.
 */
function replaced(data: unknown, path: readonly string[], length: Duration, by: Duration): unknown {
  if (data === length) return by;
  if (typeof data !== 'object' || data === null) return data;
  const entries = Object.entries(data);
  const [key, ...below] = path;
  const [next] =
    entries.find(
      ([name, value]) => key !== undefined && (Array.isArray(data) ? value?.name : name) === key,
    ) ?? [];
  const own = entries.map(([name, value]) => [
    name,
    next === undefined || name === next
      ? replaced(value, next === undefined ? [] : below, length, by)
      : value,
  ]);
  if (own.every(([, value], i) => Object.is(value, entries[i]![1]))) return data;
  return Array.isArray(data) ? own.map(([, value]) => value) : Object.fromEntries(own);
}
