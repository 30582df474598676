/**
 * Measures how a partitioning algorithm places keys on members: balance, keys moved when a member leaves, joins or
 * doubles its weight, and the cost of lookups.
 *
 * No virtual time passes: everything is measured at the start. Members and keys are random in each run, so that runs
 * over several seeds give confidence intervals. A request returns the owner of its key.
 */
import {
  type Model,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  worksAlone,
} from '../../src/model/index.js';
import {
  algorithmOf,
  keyOf,
  type Layout,
  layoutOf,
  member,
  partitionerOf,
  type Settings,
} from '../kit/partitioners/index.js';
import { CHANGES, measure, type PlacementMetrics } from './placement/measure.js';
import { movedExpected, probesExpected, standardErrorExpected } from './placement/theory.js';
import { type Ctx, measures, type Placement, params, RULES, type State } from './placement/types.js';

const ON_RING = ['ring', 'bounded', 'ketama'];
/** Maximum number of virtual nodes on a ring. It is limited because each run builds the ring several times. */
const POINTS_MAX = 1_000_000;

export const placement: Model<Placement> = {
  name: 'partitioning/placement',
  kind: 'store',
  about:
    'Measures a partitioning algorithm: load balance, keys moved by membership changes, and lookup cost.',
  source:
    'Karger et al., Consistent Hashing and Random Trees, STOC 1997, and the source of each algorithm (see foretell ' +
    'partition); for the front-end cache, Fan et al., Small Cache, Big Effect, SoCC 2011',
  leavesOut:
    'Time, key popularity, zones, and weights (except for one member that doubles its weight). See also foretell partition.',
  countMax: 100,
  params,
  traits: [worksAlone(true)],
  callees: [],
  measures,
  rules: RULES,
  appliesWhen: {
    virtualNodes: { partitioner: ON_RING },
    probes: { partitioner: ['multi-probe'] },
    tableSize: { partitioner: ['maglev'] },
    maxImbalance: { partitioner: ['bounded'] },
    cacheKeys: { metrics: ['all', 'cache'] },
  },
  checkParams: ({ partitioner, virtualNodes, tableSize, members }) => [
    ON_RING.some((each) => each === partitioner) &&
      virtualNodes * members > POINTS_MAX && {
        param: 'virtualNodes',
        problem: `at most ${POINTS_MAX} virtual nodes in total over all members`,
      },
    partitioner === 'ketama' &&
      virtualNodes < 4 && {
        param: 'virtualNodes',
        problem: 'at least 4 for ketama, which derives four virtual nodes from each hash',
      },
    partitioner === 'maglev' &&
      (tableSize < members || !isPrime(tableSize)) && {
        param: 'tableSize',
        problem: 'a prime number that is at least the number of members',
      },
  ],
  init(_durable, ctx) {
    const { params } = ctx;
    const layout = randomLayout(ctx);
    const { settings } = layout;
    const texts = Array.from({ length: params.keys }, () => textOf(ctx.random()));
    const keys = { length: texts.length, at: (i: number) => keyOf(texts[i]!, settings.hash) };
    const place = Math.floor(ctx.random() * params.members);
    const metrics = measure(layout, keys, place, params.metrics, params.cacheKeys);
    report(layout, metrics, ctx);
    return { layout, metrics };
  },
  on: {
    request(state, request, ctx) {
      const { layout } = state;
      const owner = partitionerOf(layout).owner(keyOf(String(request.key), layout.settings.hash));
      ctx.ok(request, layout.members[owner]!.id);
    },
  },
  monitor,
};

/** Records the measures, together with their theoretical values where a formula exists. */
function report(layout: Layout, { keys, balance, busiest, moves, probes }: PlacementMetrics, ctx: Ctx): void {
  if (balance !== undefined) {
    ctx.measure('error', balance.standardError, { theory: standardErrorExpected(layout, keys) });
    ctx.measure('fullest', balance.maxOverMean);
  }
  if (busiest !== undefined) ctx.measure('busiest', busiest);
  for (const kind of CHANGES) {
    const change = moves?.[kind];
    const expected = movedExpected(layout, kind);
    if (change !== undefined)
      ctx.measure(kind, change.moved / change.least, { theory: expected && expected.moved / expected.least });
  }
  if (probes !== undefined) ctx.measure('probes', probes, { theory: probesExpected(layout) });
}

/** Creates a layout whose members have random names, because the names determine the members' positions. */
function randomLayout(ctx: Ctx): Layout {
  const { partitioner, hash, members, virtualNodes, probes, tableSize, maxImbalance } = ctx.params;
  const run = textOf(ctx.random());
  const settings: Partial<Settings> = {
    hash,
    points: virtualNodes,
    probes,
    tableSize,
    bound: 1 + maxImbalance,
  };
  return layoutOf(
    partitioner,
    Array.from({ length: members }, (_, i) => member(`${run}-${i}`)),
    settings,
  );
}

const DIGITS = 8;
/** 36^8, the number of alphanumeric strings of length 8. */
const TEXTS = 2821109907456;

/** A uniformly distributed alphanumeric string of length 8. */
const textOf = (uniform: number): string =>
  Math.floor(uniform * TEXTS)
    .toString(36)
    .padStart(DIGITS, '0');

function isPrime(n: number): boolean {
  for (let divisor = 2; divisor * divisor <= n; divisor++) if (n % divisor === 0) return false;
  return n > 1;
}

/** Checks that each key belongs to a current member, and that membership changes move no keys unnecessarily. */
function monitor({ name, check }: MonitoredGroup<Placement>): Monitor<Placement> {
  const checked = new Map<NodeId, State>();
  return {
    after(node, state) {
      if (checked.get(node) === state) return undefined;
      checked.set(node, state);
      const { layout, metrics } = state;
      const { lost, moves, keys } = metrics;
      const found = check(
        'owned',
        lost === 0,
        () => `${lost} of ${keys} keys of ${name(node)} are not assigned to any current member`,
      );
      if (found !== undefined || moves === undefined || !algorithmOf(layout.algorithm).movesLeast)
        return found;
      const strayed = CHANGES.reduce((sum, kind) => sum + (moves[kind]?.strayed ?? 0), 0);
      return check(
        'moves-least',
        strayed === 0,
        () => `${layout.algorithm} moved ${Math.round(strayed * keys)} of ${keys} keys unnecessarily`,
      );
    },
  };
}
