/** The losses that a design may have to survive, for `--surviving` and for the table of failure modes. */

import { UsageError } from '../../kernel/thrown.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { parseExpression, show } from '../../language/expression.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { LoadedScenario } from '../../scenario/source.js';
import { isPermanent } from '../../sim/faults/index.js';
import { hasConstantLoad } from '../run/constant-load.js';
import { slowestTimerOf } from '../run/slowest-timer.js';

export const isAnyPlace = (text: string): boolean => text === 'zone' || text === 'region';

/** The names of all zones, or of all regions. */
export const placesOf = ({ regions = [] }: Scenario, kind: string): string[] =>
  regions.flatMap(({ name, zones }) => (kind === 'zone' ? zones : [name]));

/** Converts `slow(api/1, by=3)` into an entry of `faults`. Without a length, the fault lasts for the whole run. With a time, it is pinned. Throws {@link UsageError}. */
export function faultOf(text: string, length?: Duration, at?: Instant): string {
  const read = parseExpression(text);
  if (!read.ok || read.value.kind !== 'call' || read.value.args.length === 0)
    throw new UsageError(`--surviving takes a fault such as crash(api/1) or slow(db/1, by=3), not "${text}"`);
  const { name, args } = read.value;
  const start = at === undefined ? '' : `at: ${durationNotation(at)}, pinned: true, `;
  const time = length === undefined ? 'at: 0s' : `${start}for: ${durationNotation(length)}`;
  if (isAnyPlace(name)) return `{ ${time}, outage: "${text}" }`;
  const nodes = args
    .filter((each) => each.name === undefined)
    .map(({ value }) => show(value))
    .map((each) => (/^\w+\(.*,/.test(each) ? `"${each}"` : each));
  const options = args.map((each) => (each.name === undefined ? '' : `, ${each.name}: ${show(each.value)}`));
  return `{ ${time}, ${name}: ${nodes.length === 1 ? nodes[0] : `[${nodes.join(', ')}]`}${options.join('')} }`;
}

/**
 * The times of a file were meant for the intact system. These settings let a pilot run choose them anew, so that they begin after
 * the system has adapted to a loss. Times that the command line states stay, and so do those of a system that changes.
 */
export function openingTimes(loaded: LoadedScenario, given: readonly Override[]): readonly Override[] {
  const { scenario } = loaded;
  const { timing, duration, faults } = scenario;
  const isConstant = faults.every(isPermanent) && hasConstantLoad({ ...scenario, warmUp: 0 });
  if (!timing?.isContinued || timing.recurring || !isConstant) return [];
  if (given.some(({ path }) => path === 'warmUp' || path === 'duration')) return [];
  // The warm-up is twice the adaptation, and at most half of a stated duration.
  const times =
    duration < 4 * slowestTimerOf(loaded) ? (['warmUp', 'duration'] as const) : (['warmUp'] as const);
  return times.flatMap((path) => (timing.open.includes(path) ? [] : { path, value: 'null' }));
}
