/** Describes the parameter that a search varies (its axis): its range, and the settings for each value. */

import type { SizingResult } from '../../../analysis/results/sweep.js';
import type { Range } from '../../../analysis/stats/crossing/range.js';
import { valueBetween } from '../../../analysis/stats/crossing/range.js';
import { TOTAL_MAX } from '../../../scenario/keys/shared.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { written } from '../../../scenario/sweep-values.js';
import { sweptNumbers } from '../../../scenario/swept-number.js';
import { textOf, type Varied } from '../../../scenario/vary.js';
import { SESSIONS_MAX } from '../../../sim/sessions/spec.js';
import type { Load } from '../../run/load.js';
import { labelsOf } from '../sweep.js';
import type { Describe } from './outcome.js';

export interface Axis {
  readonly parameter: SizingResult['parameter'];
  readonly range: Omit<Range, 'precision'>;
  readonly settingsAt: (number: number) => readonly Override[];
  readonly describe: Describe;
  /** Why the range is narrower than the one that was requested. */
  readonly notes?: readonly string[];
}

/** Limits the bisection, which would never reach a relative precision if 0 is the only invalid value. */
const BISECTIONS_MAX = 12;

/** Creates the search axis that varies one number in the scenario file. */
export function axisOf(varied: Varied, groups: Scenario['nodes'] = []): Axis {
  const { path } = varied;
  const unitAt = (number: number) => sweptNumbers([textOf(varied, number), textOf(varied, number + 1)], path);
  return {
    parameter: { path, label: labelsOf([path], groups)[0]!, unit: unitAt(varied.from).unit },
    range: varied,
    settingsAt: (number) => [{ path, value: textOf(varied, number), before: '--vary ' }],
    describe: (number) => ({ text: textOf(varied, number), number: unitAt(number).numbers[0] ?? number }),
  };
}

/**
 * Finds the valid value that is nearest to `end` by bisection, which stops at consecutive whole numbers, at a difference
 * of 1 % for other numbers, or after {@link BISECTIONS_MAX} steps. The value `inside` must be valid.
 */
export function lastValid(
  inside: number,
  end: number,
  isValid: (number: number) => boolean,
  whole = false,
): number {
  if (isValid(end)) return end;
  for (let valid = inside, invalid = end, tries = 0; ; tries++) {
    const middle = valueBetween(
      { whole, precision: whole ? 0 : 0.01 },
      Math.min(valid, invalid),
      Math.max(valid, invalid),
    );
    if (middle === undefined || tries === BISECTIONS_MAX) return valid;
    if (isValid(middle)) valid = middle;
    else invalid = middle;
  }
}

/**
 * Returns the axis with its search starting at `value`, an estimate of the answer. `stride` is the first step's factor.
 */
export const axisNear = (axis: Axis, value: number, stride: number): Axis => ({
  ...axis,
  range: { ...axis.range, near: { value, stride } },
});

/** The range of a search, as factors of the file's load. */
const LEAST = 1 / 256;

const MOST = 65_536;

/** Varies the number of sessions, if exactly one client group has any. */
export function sessionsAxis({ clients }: Scenario): Axis | undefined {
  const [group, other] = clients.filter(({ sessions }) => sessions !== undefined);
  if (group === undefined || other !== undefined) return undefined;
  const range = { from: 1, to: SESSIONS_MAX, whole: true, open: true };
  const axis = axisOf({ path: `clients.${group.name}.sessions`, ...range, before: '', after: '' });
  return axisNear(axis, group.sessions!.count, 2);
}

/** Makes the load the parameter that a search varies. The search starts at the file's load. */
export function loadAxis({ unit, stated, groups, settingsAt }: Load): Axis {
  const whole = unit === 'count';
  // The range leaves room for the additional clients that an overload needs.
  const [from, to] = whole
    ? [Math.min(stated, groups.length), Math.max(stated, TOTAL_MAX.clients / 4)]
    : [Number((LEAST * stated).toPrecision(1)), MOST * stated];
  const axis: Axis = {
    parameter: { path: 'load', label: whole ? 'clients' : 'load', unit },
    range: { from, to, whole, open: true },
    settingsAt,
    describe: (number) => ({ text: `${written(number)}${whole ? '' : '/s'}`, number }),
  };
  return axisNear(axis, stated, 2);
}
