/** Finds when the disks of a store run out of burst credits. */
import { measureWindows, windowStep } from '../../../src/analysis/toolkit.js';
import { SECOND } from '../../../src/model/index.js';
import type { WarningCheck } from '../../../src/plugin.js';

/** A credit balance counts as steady if it falls by less than this fraction per hour. */
const STEADY = 0.01;
/** The second half of the run is divided into this many steps to test whether the balance is falling. */
const STEPS = 3;
const HOUR = 3600e9;

/**
 * The credit balance of a group's disks over time. The credits run out at `endsAt`, and `isEmpty` is true if that
 * happens within the run.
 */
interface Credits {
  readonly group: string;
  readonly points: readonly { readonly at: number; readonly balance: number }[];
  readonly endsAt: number;
  readonly isEmpty: boolean;
}

type Series = {
  readonly group: string;
  readonly key: string;
  readonly windows?: readonly { readonly count: number; readonly sum: number }[];
};

/** Warns of credits that run out after the end of the run. Within the run, that is an event. */
export const creditWarnings: WarningCheck = ({ nodes, duration }, { runs }) => {
  const key = 'burst-credits';
  const series = nodes.map(({ name }) => ({ group: name, key, windows: measureWindows(runs, name, key) }));
  return creditsOf(series, windowStep(duration)).flatMap(({ group, endsAt, isEmpty }) =>
    isEmpty ? [] : { kind: 'falling credits', group, exhausted_s: endsAt / SECOND },
  );
};

const risesAtEnd = (points: Credits['points']): boolean =>
  points.slice(-3).every(({ balance }, i, last) => i === 0 || balance > last[i - 1]!.balance);

/** The mean balance in each time window. Other series have none. */
const balancesOf = ({ key, windows = [] }: Series, step: number): Credits['points'] =>
  key === 'burst-credits'
    ? windows.flatMap(({ count, sum }, i) =>
        count > 0 ? { at: (i + 0.5) * step, balance: sum / count } : [],
      )
    : [];

/** The groups that use up their credits. */
const creditsOf = (series: readonly Series[], step: number): Credits[] =>
  series.flatMap((each): Credits | [] => {
    const points = balancesOf(each, step);
    const { group } = each;
    if (points.length < 3) return [];
    const empty = points.find(({ balance }) => balance < STEADY * STEADY * points[0]!.balance);
    if (empty !== undefined) return { group, points, endsAt: empty.at - step / 2, isEmpty: true };
    const middle = points[points.length >> 1]!;
    const last = points.at(-1)!;
    const fall = (middle.balance - last.balance) / (last.at - middle.at);
    // The balance may rise between adjacent windows by chance, so it is compared over longer steps.
    const stride = Math.ceil(points.length / (2 * STEPS));
    const isFalling = points.every(
      ({ balance }, i) => i < (points.length >> 1) + stride || balance < points[i - stride]!.balance,
    );
    if (!isFalling || risesAtEnd(points) || fall * HOUR < STEADY * last.balance) return [];
    return { group, points, endsAt: last.at + last.balance / fall, isEmpty: false };
  });
