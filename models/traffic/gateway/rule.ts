/** The settings of a rate limit, which a gateway applies locally or sends to its limiter store. */
import { type BurstAllowance, type Context, type ModelTypes, SECOND } from '../../../src/model/index.js';
import type { Algorithm, Quota } from '../../kit/limiters.js';

/** A rate limit. Gateways whose rules have the same `name` share their counters in a store. */
export type Rule = Required<Quota> & { readonly algorithm: Algorithm; readonly name: string };

/** Whether windows begin at multiples of the period. */
const isAligned = (algorithm: Algorithm) => algorithm === 'fixed-window' || algorithm === 'sliding-counter';

export const isWindow = (algorithm: Algorithm): boolean =>
  isAligned(algorithm) || algorithm === 'sliding-log' || algorithm === 'stick-table';

/** A burst that delays requests is also a queue, so a smaller one would shorten the delays. */
export function allowanceOf({ algorithm, limit, period, burst, delay }: Rule): BurstAllowance | undefined {
  const common = { meter: 'rate limit', refill: (limit * SECOND) / period };
  if (limit === Infinity) return undefined;
  if (isWindow(algorithm))
    return {
      ...common,
      path: 'limit',
      size: limit,
      isCapacity: true,
      window: { path: 'period', length: period },
    };
  return algorithm === 'token-bucket' || algorithm === 'gcra' || (burst > 0 && delay >= burst)
    ? { ...common, path: 'burst', size: burst || limit }
    : undefined;
}

export const timeFor = (
  { algorithm }: Rule,
  ctx: Pick<Context<ModelTypes>, 'wallClock' | 'monotonicClock'>,
): number => (isAligned(algorithm) ? ctx.wallClock() : ctx.monotonicClock());

/**
 * Divides a rate limit among `nodes` nodes, and returns the part for the node with index `place`. The parts add up to
 * the original rate. A non-zero burst stays at least 1 on each node.
 */
export function shareOf(rule: Rule, place: number, nodes: number): Rule {
  const whole = (all: number) => all && Math.max(1, Math.floor((all + place) / nodes));
  const limit = isWindow(rule.algorithm) ? whole(rule.limit) : rule.limit / nodes;
  // A window cannot allow less than one request, so the window is lengthened instead.
  const isStretched = isWindow(rule.algorithm) && rule.limit < nodes;
  const period = isStretched ? Math.ceil((rule.period * nodes) / rule.limit) : rule.period;
  return { ...rule, period, limit, burst: whole(rule.burst), delay: whole(rule.delay) };
}
