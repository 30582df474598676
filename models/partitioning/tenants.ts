/**
 * A router that isolates tenants. It gives each tenant a cell, a shuffle shard or all workers, and tries these in turn.
 *
 * The key of a request is its tenant. A poisonous tenant, whose requests never end or crash workers, also takes down
 * tenants that have no other workers. The assignment is random in each run, so that the share of affected tenants can
 * be compared with its probability. Workers may be any stateless model that responds to requests.
 */
import {
  type Context,
  choice,
  count,
  duration,
  MILLISECOND,
  type Model,
  type NodeId,
} from '../../src/model/index.js';
import { shared } from '../kit/params.js';
import { keyOf, layoutOf, member, partitionerOf } from '../kit/partitioners/index.js';
import { type Harm, measureHarm, measures, type Odds, oddsOf } from './tenants/harm.js';

const params = {
  upstream: shared.upstream('Their nodes are the workers'),
  sharding: choice(
    ['none', 'cells', 'shuffle'],
    'none',
    'Which workers a tenant uses. `none`: any worker. `cells`: the workers of its cell. `shuffle`: its own random subset (shuffle sharding)',
  ),
  workersPerTenant: count(2, 'Number of workers that a request tries, one after another, before it fails', {
    min: 1,
  }),
  measureFrom: duration('2s', 'Time from which requests count towards the measures'),
};

/** Policy for calls to workers, unless the scenario sets one. */
const POLICY = { timeout: 100 * MILLISECOND };

interface State {
  readonly workersOf: (tenant: string) => readonly NodeId[];
  readonly tenants: Map<string, Harm>;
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
  about:
    'A router that isolates tenants with cells or shuffle sharding, and measures how many tenants one faulty tenant affects.',
  source:
    'MacCárthaigh, Workload Isolation Using Shuffle-Sharding, Amazon Builders’ Library, 2019; AWS ' +
    'Well-Architected, Reducing the Scope of Impact with Cell-Based Architecture, 2023',
  leavesOut:
    'Quotas, moving tenants between workers, and health checks (requests keep trying workers that have failed).',
  params,
  callees: ['named'],
  measures,
  checkParams: ({ upstream }) => [
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
  ],
  init(_durable, ctx) {
    const { sharding } = ctx.params;
    const { workers, each } = sizesOf(ctx);
    return { workersOf: dealt(ctx), tenants: new Map(), odds: oddsOf(sharding, workers, each) };
  },
  on: {
    *request(state, request, ctx) {
      const tenant = String(request.key);
      const harm = harmOf(state, tenant);
      if (request.f !== 'request') harm.poisonous = true;
      const measured = request.f === 'request' && ctx.monotonicClock() >= ctx.params.measureFrom;
      if (measured) harm.requests += 1;
      const workers = state.workersOf(tenant);
      const first = harm.turn++;
      for (let tried = 0; tried < workers.length; tried++) {
        const to = workers[(first + tried) % workers.length]!;
        const result = yield* ctx.call(to, request, POLICY);
        if (result.ok) {
          ctx.respond(request, result);
          return;
        }
        if (measured) harm.retried += 1;
      }
      if (measured) harm.failed += 1;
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
        for (const state of states) measureHarm(state.tenants.values(), state.odds, measure);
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
function dealt(ctx: Ctx): State['workersOf'] {
  const { upstream: workers, sharding } = ctx.params;
  const { each } = sizesOf(ctx);
  const run = ctx.random();
  const key = (tenant: string) => keyOf(`${run} ${tenant}`, 'murmur3-128');
  if (sharding === 'cells') {
    // Remaining workers are not assigned.
    const cells = Array.from({ length: Math.floor(workers.length / each) }, (_, i) => member(`cell ${i}`));
    const { owner } = partitionerOf(layoutOf('cells', cells));
    return remembered((tenant) => {
      const cell = owner(key(tenant));
      return workers.slice(cell * each, (cell + 1) * each);
    });
  }
  const all = workers.map((worker) => member(ctx.name(worker)));
  const { order } = partitionerOf(layoutOf('shuffle', all, { shardSize: each }));
  if (sharding === 'shuffle')
    return remembered((tenant) => [...order(key(tenant))].map((place) => workers[place]!));
  return () => Array.from({ length: each }, () => workers[Math.floor(ctx.random() * workers.length)]!);
}

function remembered(deal: State['workersOf']): State['workersOf'] {
  const known = new Map<string, readonly NodeId[]>();
  return (tenant) => {
    const workers = known.get(tenant) ?? deal(tenant);
    known.set(tenant, workers);
    return workers;
  };
}

function harmOf({ tenants }: State, tenant: string): Harm {
  const harm = tenants.get(tenant) ?? { requests: 0, retried: 0, failed: 0, turn: 0, poisonous: false };
  tenants.set(tenant, harm);
  return harm;
}
