/**
 * Tablets: key ranges, each on one server, which are split when hot and merged when cold.
 *
 * The node is both master and router. All servers share a file system, so moving a tablet copies no data; its requests
 * only wait for the hand-off. `keyedBy` sets how row keys are built, which determines the load: if keys begin with the
 * time, all writes go to the last range.
 */
import {
  defaultRules,
  MILLISECOND,
  type Model,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  type Request,
} from '../../src/model/index.js';
import { balance } from './tablets/balance.js';
import {
  type Ctx,
  measures,
  params,
  RULES,
  start,
  type Tablet,
  type Tablets,
  tabletOf,
} from './tablets/types.js';

const SAMPLE_MAX = 64;

export const tablets: Model<Tablets> = {
  name: 'partitioning/tablets',
  kind: 'balancer',
  about:
    'A router for range partitioning. Key ranges (tablets) split when hot, merge when cold, and move between servers.',
  source:
    'Chang et al., Bigtable: A Distributed Storage System for Structured Data, OSDI 2006, §5; hot ranges and ' +
    'salted keys: Kleppmann, Designing Data-Intensive Applications, 2017, chapter 6',
  leavesOut:
    'The servers (such as queueing/station) store no data and only simulate response time. Scans and server ' +
    'failures are not modelled. A tablet moves only when it is split or merged.',
  params,
  traits: [defaultRules({ waitsFor: ['upstream'] })],
  callees: ['named'],
  measures,
  rules: RULES,
  checkParams: ({ upstream, splitAbove, mergeBelow }) => [
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
    mergeBelow * 2 > splitAbove && {
      param: 'mergeBelow',
      problem: 'at most half of splitAbove, so that merged tablets are not split again',
    },
  ],
  sometimes: ({ splitAbove, mergeBelow }) => [
    splitAbove !== Infinity && 'a tablet is split',
    mergeBelow > 0 && 'tablets are merged',
  ],
  init(_durable, ctx) {
    ctx.setTimer({ kind: 'balance' }, ctx.params.window);
    return start(ctx);
  },
  on: {
    *request(state, request, ctx) {
      const key = rowKey(request, ctx);
      let tablet = tabletOf(state.tablets, key);
      // Look the tablet up again after each wait, because it may have moved again in the meantime.
      for (let wait = waitFor(tablet, ctx); wait > 0; wait = waitFor(tablet, ctx)) {
        yield* ctx.sleep(wait);
        tablet = tabletOf(state.tablets, key);
      }
      tablet.requests += 1;
      // The first requests of a window are a fair sample, because arrival times do not depend on keys.
      if (tablet.sample.length < SAMPLE_MAX) tablet.sample.push(key);
      ctx.forward(request, tablet.server);
    },
    balance(state, message, ctx) {
      balance(state, ctx);
      ctx.setTimer(message, ctx.params.window);
    },
  },
  monitor,
};

const waitFor = ({ servedFrom }: Tablet, ctx: Ctx): number => servedFrom - ctx.monotonicClock();

const DIGITS = 8;
const BASE = 36;
const PREFIXES = 16;
/** 36^8, the number of alphanumeric strings of length 8. */
const TEXTS = 2821109907456;

/** Builds the keys of rows. */
function rowKey(request: Request, ctx: Ctx): string {
  const { keyedBy } = ctx.params;
  if (keyedBy === 'request') return digits(Number(request.key));
  // Use a random number as the hash. It is uniformly distributed, and identical in every attempt of the request.
  const hash = ctx.draw(request, 'row key');
  if (keyedBy === 'hash') return digits(Math.floor(hash * TEXTS));
  const time = Math.floor(ctx.wallClock() / MILLISECOND);
  const timed = `${digits(time)}-${request.session}-${request.sequence}`;
  if (keyedBy === 'time') return timed;
  // Use the middle of the prefix's key range, so that ranges of equal size contain the same number of prefixes.
  const prefix = Math.floor(((Math.floor(hash * PREFIXES) + 0.5) * BASE) / PREFIXES);
  return `${prefix.toString(BASE)}-${timed}`;
}

const digits = (n: number): string => n.toString(BASE).padStart(DIGITS, '0');

/** Invariants of tablets across splits and merges. */
function monitor({ name, check }: MonitoredGroup<Tablets>): Monitor<Tablets> {
  const latest = new Map<NodeId, readonly Tablet[]>();
  return {
    after(node, { tablets }) {
      if (latest.get(node) === tablets) return undefined;
      latest.set(node, tablets);
      const wrong = tablets.findIndex(({ from }, i) =>
        i === 0 ? from !== '' : from <= tablets[i - 1]!.from,
      );
      return check(
        RULES[0],
        wrong < 0 && tablets.length > 0,
        () => `${name(node)} has a gap or an overlap at tablet ${wrong}`,
      );
    },
  };
}
