/** Helpers for validating parameters in a model's `checkParams`. */
import type { NamedGroup } from '../../src/model/index.js';

/**
 * Returns a validation error for `param` if `broken` is true. `problem` describes the expected value. `causes` names the
 * parameters whose values make `param` ineffective.
 */
export const rule = <const P extends string>(
  broken: boolean,
  param: P,
  problem: string,
  ...causes: string[]
) => broken && { param, problem, ...(causes.length > 0 && { causes }) };

/**
 * Returns a validation error if `param` asks for more nodes than are `available`. `what` names that limit. A default
 * is lowered to the limit instead, so that a small group needs no further settings.
 */
export const withinGroup = <const P extends string>(
  param: P,
  wanted: number,
  available: number | undefined,
  what: string,
) =>
  available !== undefined &&
  wanted > available && {
    param,
    problem: `at most ${what} (${available})`,
    ...(available > 0 && { fitted: available }),
  };

/** The number of nodes in these groups, or `undefined` if it is unknown or there is no group. */
export const nodesIn = (groups: readonly NamedGroup[]): number | undefined =>
  groups.length === 0 || groups.some(({ count }) => count === undefined)
    ? undefined
    : groups.reduce((sum, { count }) => sum + count!, 0);

/** Checks that a leader has as many followers as `semi-sync` replication waits for. */
export const acksWithinGroup = (
  { replication, acks }: { readonly replication: string; readonly acks: number },
  nodes = Infinity,
) => replication === 'semi-sync' && withinGroup('acks', acks, nodes - 1, 'the number of followers');
