/**
 * Closed forms for layouts: balance, movement and cost of lookups.
 *
 * The functions are pure, and return `undefined` if no closed form is known.
 */
import type { Layout } from '../../kit/partitioners/index.js';
import type { ChangeKind } from './measure.js';

/** Algorithms that place each key independently and uniformly. */
const UNIFORM: readonly string[] = ['modulo', 'jump', 'rendezvous', 'anchor', 'cells', 'shuffle'];
const OF_POINTS: readonly string[] = ['ring', 'ketama'];

/**
 * Returns the expected standard deviation of the members' loads, divided by their mean. On a ring with N members and
 * V virtual nodes each, a member's share follows Beta(V, V (N - 1)). Its squared coefficient of variation is (N - 1)
 * / (N V + 1), or about 1/V. Placing K keys at random adds the multinomial term (N - 1) / K.
 */
export function standardErrorExpected(
  { algorithm, members, settings }: Layout,
  keys: number,
): number | undefined {
  const n = members.length;
  const isUniform = UNIFORM.includes(algorithm);
  if (!isUniform && !OF_POINTS.includes(algorithm)) return undefined;
  const placing = isUniform ? 0 : (n - 1) / (n * settings.points + 1);
  return Math.sqrt(placing + (n - 1 - placing) / keys);
}

/** The algorithms that give each member a fair share on average, and that move only the keys that must move. */
const CONSISTENT: readonly string[] = [...UNIFORM, ...OF_POINTS, 'multi-probe'].filter(
  (name) => name !== 'modulo',
);

/**
 * Returns the expected share of keys that a membership change moves. With consistent hashing, it is 1/N when a member
 * leaves, 1/(N + 1) when a member joins, and 2/(N + 1) - 1/N when a member doubles its weight. With modulo, a key
 * stays only if its hash has the same remainder for the old and the new member count. The two counts are coprime, so
 * that probability is one over the larger count.
 */
export function movedExpected(
  { algorithm, members }: Layout,
  kind: ChangeKind,
): { readonly moved: number; readonly least: number } | undefined {
  const n = members.length;
  const least = { leave: 1 / n, join: 1 / (n + 1), double: 2 / (n + 1) - 1 / n }[kind];
  // With ketama, the points of all members depend on all weights.
  if (algorithm === 'ketama' && kind === 'double') return undefined;
  if (CONSISTENT.includes(algorithm)) return { moved: least, least };
  if (algorithm !== 'modulo' || kind === 'double') return undefined;
  return { moved: 1 - (kind === 'leave' ? 1 / n : 1 / (n + 1)), least };
}

/**
 * Expected probes per lookup. Jump hash jumps to bucket j with probability 1/j, which gives 1 + 1/2 + … + 1/N. AnchorHash
 * rehashes at removed bucket j with probability 1/j, which gives 1 + 1/(N + 1) + … + 1/capacity.
 */
export function probesExpected({ algorithm, members, table }: Layout): number | undefined {
  const n = members.length;
  if (algorithm === 'jump') return reciprocals(1, n);
  return algorithm === 'anchor' ? 1 + reciprocals(n + 1, table.length) : undefined;
}

function reciprocals(from: number, to: number): number {
  let sum = 0;
  for (let i = from; i <= to; i++) sum += 1 / i;
  return sum;
}
