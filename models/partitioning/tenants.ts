/**
 * A router that isolates tenants. Each tenant is assigned a cell, a shuffle shard or all workers. A request tries the
 * tenant's workers in turn.
 *
 * The key of a request identifies its tenant. A tenant whose requests hang or crash workers also takes down the
 * tenants that have no other workers. The assignment is random in each run, so that the share of affected tenants can
 * be compared with its theoretical probability. A worker can be any stateless model that responds to requests.
 */

import {
  type Context,
  change,
  choice,
  count,
  defaultRules,
  duration,
  MILLISECOND,
  type Model,
  type NodeId,
  withChanges,
} from '../../src/model/index.js';
import { noChanges, shared } from '../kit/params.js';
import { keyOf, layoutOf, member, partitionerOf } from '../kit/partitioners/index.js';
import { nodesIn, withinGroup } from '../kit/rule.js';
import { measureAffected, measures, type Odds, oddsOf, type TenantStats } from './tenants/harm.js';

const definitions = {
  upstream: shared.upstream('Their nodes are the workers'),
  sharding: choice(
    ['none', 'cells', 'shuffle'],
    'none',
    'Which workers a tenant uses. `none`: any worker. `cells`: the workers of its cell. `shuffle`: its own random subset (shuffle sharding)',
  ),
  workersPerTenant: count(
    2,
    'The number of workers per cell or shuffle shard. A request tries this many workers in turn before it fails',
    {
      min: 1,
    },
  ),
  measureFrom: duration('2s', 'The time at which measurement starts. Earlier requests are not counted'),
};

const params = withChanges(definitions, {
  sharding: change.to('shuffle', ['errors', 'faults']),
  workersPerTenant: [change.more('errors'), change.less('faults')],
  ...noChanges('measureFrom'),
});

/** Policy for calls to workers, unless the scenario sets one. */
const POLICY = { timeout: 100 * MILLISECOND };

interface State {
  readonly workersOf: (tenant: string) => readonly NodeId[];
  readonly tenants: Map<string, TenantStats>;
  readonly odds: Odds;
}

interface Tenants {
  params: typeof params;
  state: State;
  measures: keyof typeof measures;
}
type Ctx = Context<Tenants>;

export const tenants: Model<Tenants> = {
  name: 'partitioning/tenants',
  kind: 'balancer',
  about:
    'A router that isolates tenants with cells or shuffle sharding, and measures how many tenants one faulty tenant affects.',
  source:
    'MacCárthaigh, Workload Isolation Using Shuffle-Sharding, Amazon Builders’ Library, 2019; AWS ' +
    'Well-Architected, Reducing the Scope of Impact with Cell-Based Architecture, 2023',
  leavesOut:
    'Quotas, moving tenants between workers, and health checks (requests keep trying workers that have failed).',
  params,
  traits: [defaultRules({ needsKeys: () => ({ result: 'the load of each tenant' }) })],
  callees: ['named'],
  measures,
  checkParams: ({ upstream, workersPerTenant }, groupsOf) => [
    withinGroup('workersPerTenant', workersPerTenant, nodesIn(groupsOf('upstream')), 'the number of workers'),
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
  ],
  init(_durable, ctx) {
    const { sharding } = ctx.params;
    const { workers, each } = sizesOf(ctx);
    return { workersOf: assignWorkers(ctx), tenants: new Map(), odds: oddsOf(sharding, workers, each) };
  },
  on: {
    *request(state, request, ctx) {
      const tenant = String(request.key);
      const stats = statsOf(state, tenant);
      if (request.f !== 'request') stats.poisonous = true;
      const measured = request.f === 'request' && ctx.monotonicClock() >= ctx.params.measureFrom;
      if (measured) stats.requests += 1;
      const workers = state.workersOf(tenant);
      const first = stats.turn++;
      for (let tried = 0; tried < workers.length; tried++) {
        const to = workers[(first + tried) % workers.length]!;
        const result = yield* ctx.call(to, request, POLICY);
        if (result.ok) {
          ctx.respond(request, result);
          return;
        }
        if (measured) stats.retried += 1;
      }
      if (measured) stats.failed += 1;
      ctx.unknown(request, 'none of the tenant’s workers responded');
    },
  },
  monitor({ measure }) {
    const states = new Set<State>();
    return {
      after(_node, state) {
        states.add(state);
        return undefined;
      },
      ended() {
        for (const state of states) measureAffected(state.tenants.values(), state.odds, measure);
      },
    };
  },
};

/** The total number of workers, and the number per tenant, which is capped at the total. */
const sizesOf = ({ params: { upstream: workers, workersPerTenant } }: Ctx) => ({
  workers: workers.length,
  each: Math.min(workersPerTenant, workers.length),
});

/** Assigns workers to tenants at random. */
function assignWorkers(ctx: Ctx): State['workersOf'] {
  const { upstream: workers, sharding } = ctx.params;
  const { each } = sizesOf(ctx);
  const run = ctx.random();
  const key = (tenant: string) => keyOf(`${run} ${tenant}`, 'murmur3-128');
  if (sharding === 'cells') {
    // Workers that do not fill a whole cell stay unused.
    const cells = Array.from({ length: Math.floor(workers.length / each) }, (_, i) => member(`cell ${i}`));
    const { owner } = partitionerOf(layoutOf('cells', cells));
    return memoised((tenant) => {
      const cell = owner(key(tenant));
      return workers.slice(cell * each, (cell + 1) * each);
    });
  }
  const all = workers.map((worker) => member(ctx.name(worker)));
  const { order } = partitionerOf(layoutOf('shuffle', all, { shardSize: each }));
  if (sharding === 'shuffle')
    return memoised((tenant) => [...order(key(tenant))].map((place) => workers[place]!));
  return () => Array.from({ length: each }, () => workers[Math.floor(ctx.random() * workers.length)]!);
}

function memoised(assign: State['workersOf']): State['workersOf'] {
  const known = new Map<string, readonly NodeId[]>();
  return (tenant) => {
    const workers = known.get(tenant) ?? assign(tenant);
    known.set(tenant, workers);
    return workers;
  };
}

function statsOf({ tenants }: State, tenant: string): TenantStats {
  const stats = tenants.get(tenant) ?? { requests: 0, retried: 0, failed: 0, turn: 0, poisonous: false };
  tenants.set(tenant, stats);
  return stats;
}
