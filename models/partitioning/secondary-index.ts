/**
 * A sharded secondary index: local (each shard indexes its own rows) or global (partitioned by term).
 *
 * With a local index, a query goes to every shard and waits for the slowest, while a write goes to one shard. With a
 * global index, a query goes to the shard of the term and then to the shards of the matching rows, while a write goes
 * to the shards of the row and of the term.
 */
import type { Model, NodeId, Request } from '../../src/model/index.js';
import { defaultRules } from '../../src/model/index.js';
import {
  type Ctx,
  measures,
  type Open,
  params,
  type SecondaryIndex,
  type State,
} from './secondary-index/types.js';

export const secondaryIndex: Model<SecondaryIndex> = {
  name: 'partitioning/secondary-index',
  kind: 'proxy',
  about:
    'A router for queries on a secondary index, which is either local to each shard (scatter-gather) or global (partitioned by term).',
  source:
    'Kleppmann, Designing Data-Intensive Applications, 2017, chapter 6, on partitioning and secondary indexes; ' +
    'Dean and Barroso, The Tail at Scale, CACM 56(2), 2013',
  leavesOut:
    'Transactions that span a row and its index entry. The shards (such as queueing/station) store no data and only simulate response time.',
  params,
  traits: [defaultRules({ waitsFor: ['upstream'] })],
  callees: ['named'],
  measures,
  appliesWhen: { rows: { index: ['global'] } },
  checkParams: ({ upstream }) => [
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
  ],
  init: () => ({ next: 0, open: new Map(), parts: 0, slowParts: 0 }),
  on: {
    request(state, request, ctx) {
      const { upstream, index, rows } = ctx.params;
      const random = () => upstream[Math.floor(ctx.random() * upstream.length)]!;
      if (ctx.kinds.kindOf(request.f) === 'write') {
        // A write goes to the row's shard and, with a global index, also to the term's shard.
        scatter(state, request, 'write', index === 'local' ? [random()] : [random(), random()], 0, ctx);
      } else if (index === 'local') scatter(state, request, 'query', upstream, 0, ctx);
      else scatter(state, request, 'query', [random()], rows, ctx);
    },
    *part(state, { n, f, to }, ctx) {
      const result = yield* ctx.call(to, { f });
      const open = state.open.get(n);
      if (open === undefined) return; // another part of the request has already failed
      if (result.ok) {
        gather(state, n, open, ctx);
        return;
      }
      state.open.delete(n);
      ctx.respond(open.request, result);
    },
  },
};

/** Sends each subrequest from a separate handler, so that its latency can be measured. */
function scatter(
  state: State,
  request: Request,
  f: string,
  to: readonly NodeId[],
  rows: number,
  ctx: Ctx,
  before?: Open,
): void {
  const n = state.next++;
  const now = ctx.monotonicClock();
  const { since, slow } = before ?? { since: now, slow: [] };
  state.open.set(n, { request, since, from: now, left: to.length, rows, slow });
  for (const shard of to) ctx.send(ctx.self, { kind: 'part', n, f, to: shard });
}

/** Counts a completed subrequest. After the last subrequest of an index query, fetches the rows. */
function gather(state: State, n: number, open: Open, ctx: Ctx): void {
  const { slowAfter, upstream } = ctx.params;
  const now = ctx.monotonicClock();
  open.slow.push(now - open.from > slowAfter);
  open.left -= 1;
  if (open.left > 0) return;
  state.open.delete(n);
  if (open.rows > 0) {
    const to = Array.from({ length: open.rows }, () => upstream[Math.floor(ctx.random() * upstream.length)]!);
    scatter(state, open.request, 'fetch', to, 0, ctx, open);
    return;
  }
  if (ctx.kinds.kindOf(open.request.f) !== 'write')
    measureQuery(state, open.slow, now - open.since > slowAfter, ctx);
  ctx.ok(open.request, null);
}

/**
 * Records whether a query was slow. Theory predicts a share of 1 - (1 - p)^n slow queries, where p is the measured share
 * of slow responses and n is the number of independent subrequests.
 */
function measureQuery(state: State, parts: readonly boolean[], isSlow: boolean, ctx: Ctx): void {
  for (const slow of parts) {
    ctx.measure('slow-part', slow);
    state.parts += 1;
    if (slow) state.slowParts += 1;
  }
  ctx.measure('slow', isSlow, { theory: anySlow(state.slowParts / state.parts, parts.length) });
}

/** The probability that at least one of n subrequests is slow, if each is slow with probability p. */
export function anySlow(p: number, n: number): number {
  let none = 1;
  for (let i = 0; i < n; i++) none *= 1 - p;
  return 1 - none;
}
