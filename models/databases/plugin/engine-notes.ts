/** Notes on the storage engine of any store. */
import { formatCount, formatRate, windowStep } from '../../../src/analysis/toolkit.js';
import { formatDuration, SECOND } from '../../../src/model/index.js';
import type { NoteWriter } from '../../../src/plugin.js';

/** A credit balance counts as steady if it falls by less than this fraction per hour. */
const STEADY = 0.01;
/** The second half of the run is divided into this many steps to test whether the balance is falling. */
const STEPS = 3;
const HOUR = 3600e9;

/** Compares each measured amplification with its theoretical value. */
export const amplificationNotes: NoteWriter = ({ nodes }, { rows }) =>
  nodes.flatMap(({ name }) => {
    const parts = rows.flatMap(({ of, measured, value, theory }) => {
      const kind = /^(write|read|space)-amplification$/.exec(measured ?? '')?.[1];
      if (of !== name || kind === undefined || value === null || theory === undefined) return [];
      return `${kind} ${digits(value)} (formula: ${digits(theory)})`;
    });
    if (parts.length === 0) return [];
    return { label: 'Amplification', text: `At ${name}, ${parts.join(', ')}` };
  });

const digits = (value: number): number => Number(value.toPrecision(3));

/**
 * The credit balance of a group's disks over time. The credits run out at `endsAt`, and `isEmpty` is true if that
 * happens within the run.
 */
export interface Credits {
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

/** Reports when a disk runs out of burst credits, even if that is long after the end of the run. */
export const creditNotes: NoteWriter = ({ duration }, { series }) =>
  creditsOf(series, windowStep(duration)).map(({ group, endsAt, isEmpty }) => ({
    label: 'Burst credits',
    explains: { group, resource: 'disk' },
    text: isEmpty
      ? `The disks of ${group} have no burst credits left after ${formatDuration(endsAt)}`
      : `At this load, the disks of ${group} use up their burst credits after ${formatDuration(endsAt)}. Without credits, the disks fall behind`,
  }));

/** Reports the credits that were spent without running out, and how fast they return. */
export const spentCreditNotes: NoteWriter = ({ duration }, { series }) =>
  series.flatMap((each) => {
    const step = windowStep(duration);
    const points = balancesOf(each, step);
    if (points.length === 0 || creditsOf([each], step).length > 0) return [];
    const balances = points.map(({ balance }) => balance);
    const most = Math.max(...balances);
    const least = Math.min(...balances);
    if (most - least < STEADY * most) return [];
    const [spent, all] = [most - least, most].map((credits) => formatCount(Math.round(digits(credits))));
    const later = points.slice(balances.indexOf(least) + 1);
    return {
      label: 'Burst credits',
      text: `The disks of ${each.group} spend ${spent} of their ${all} burst credits${returnText(later)}`,
    };
  });

/** Describes the rise with which the points begin, by its median rate. */
function returnText(points: Credits['points']): string {
  const rates = points
    .slice(1)
    .map(({ at, balance }, i) => (balance - points[i]!.balance) / (at - points[i]!.at));
  const end = rates.findIndex((rate) => rate <= 0);
  const rising = (end < 0 ? rates : rates.slice(0, end)).sort((a, b) => a - b);
  return rising.length === 0
    ? ''
    : `, which then return at ${formatRate(rising[rising.length >> 1]! * SECOND)}`;
}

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
export const creditsOf = (series: readonly Series[], step: number): Credits[] =>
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
