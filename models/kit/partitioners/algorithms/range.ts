/**
 * Range partitioning. Each member owns the keys from its lower bound up to the next member's lower bound.
 *
 * Bigtable's tablets (Chang et al., OSDI 2006, §5.1) and HBase's regions work this way. Neighbouring keys stay together,
 * which makes scans cheap, but sequential keys make the last range hot. The initial bounds divide the alphabet 0-9, a-z
 * evenly, and `splitRange` adds further bounds. Keys are compared by UTF-16 code units.
 */
import { countHolding } from '../../../../src/kernel/collect.js';
import { invariant } from '../../../../src/kernel/invariant.js';
import { membersAfter } from '../change.js';
import type { Algorithm, Change, Key, Layout, Member, Partitioner } from '../types.js';
import { inTurn } from './modulo.js';

const ALPHABET = '0123456789abcdefghijklmnopqrstuvwxyz';
const BASE = ALPHABET.length;
/** The maximum number of characters in a computed bound. Ten base-36 digits fit into a double exactly. */
const PLACES = 10;

export const range: Algorithm = {
  name: 'range',
  about: 'contiguous ranges of sorted keys',
  source: 'Chang et al. (Bigtable), OSDI 2006, §5.1',
  weighted: false,
  reads: [],
  movesLeast: true,
  build({ members, bounds }: Layout): Partitioner {
    const owner = ({ text }: Key) => rangeOf(bounds, text);
    return { members, owner, order: (key) => inTurn(owner(key), members.length) };
  },
  start: (layout) => ({
    ...layout,
    bounds: layout.members.slice(1).map((_, i) => toText((i + 1) / layout.members.length)),
  }),
  change(layout: Layout, change: Change): Layout {
    if (change.kind === 'add') return splitRange(layout, middleOfWidest(layout.bounds), change.member);
    if (change.kind === 'remove') return mergeRange(layout, change.id);
    return { ...layout, members: membersAfter(layout.members, change) };
  },
};

/** Index of the range that contains the key. */
export const rangeOf = (bounds: readonly string[], key: string): number =>
  countHolding(bounds.length, (i) => bounds[i]! <= key);

/** Splits a range so that the new member owns `key` and the rest of that range. */
export function splitRange(layout: Layout, key: string, newcomer: Member): Layout {
  const { members, bounds } = layout;
  invariant(!bounds.includes(key) && key !== '', 'both parts of a split range are non-empty');
  const at = rangeOf(bounds, key);
  return {
    ...layout,
    members: members.toSpliced(at + 1, 0, newcomer),
    bounds: bounds.toSpliced(at, 0, key),
  };
}

/** Merges a member's range into its predecessor's range. The first member's range goes to the second member. */
export function mergeRange(layout: Layout, id: string): Layout {
  const { members, bounds } = layout;
  const at = members.findIndex((each) => each.id === id);
  invariant(at >= 0 && members.length > 1, 'there is a neighbour to merge with');
  return { ...layout, members: members.toSpliced(at, 1), bounds: bounds.toSpliced(Math.max(0, at - 1), 1) };
}

function middleOfWidest(bounds: readonly string[]): string {
  const edges = [0, ...bounds.map(toFraction), 1];
  const widths = edges.slice(1).map((edge, i) => edge - edges[i]!);
  const widest = widths.indexOf(widths.reduce((most, width) => Math.max(most, width)));
  const middle = toText(edges[widest]! + widths[widest]! / 2);
  invariant(rangeOf(bounds, middle) === widest, 'there is room between two bounds');
  return middle;
}

/** Interprets a text as a base-36 fraction. A character outside the alphabet counts as the next lower digit. */
function toFraction(text: string): number {
  let fraction = 0;
  let unit = 1 / BASE;
  for (const char of text.slice(0, PLACES)) {
    const above = [...ALPHABET].findIndex((digit) => digit > char);
    fraction += unit * Math.max(0, (above < 0 ? BASE : above) - 1);
    unit /= BASE;
  }
  return fraction;
}

/** Formats a fraction in base 36, with as few digits as possible. */
function toText(fraction: number): string {
  let rest = fraction;
  let text = '';
  for (let place = 0; place < PLACES && rest > 1e-12; place++) {
    const digit = Math.min(BASE - 1, Math.floor(rest * BASE + 1e-9));
    text += ALPHABET[digit];
    rest = rest * BASE - digit;
  }
  return text.replace(/0+$/, '');
}
