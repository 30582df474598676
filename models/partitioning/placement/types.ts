/** Parameters, measures, invariants and state of the placement model. */
import {
  type Context,
  change,
  choice,
  count,
  orNone,
  ratio,
  share,
  withChanges,
} from '../../../src/model/index.js';
import { noChanges, shared } from '../../kit/params.js';
import { ALGORITHMS, HASHES, type HashName, type Layout } from '../../kit/partitioners/index.js';
import { METRICS, type PlacementMetrics } from './measure.js';

const definitions = {
  partitioner: shared.partitioner(
    ALGORITHMS.map(({ name }) => name),
    'ring',
  ),
  hash: choice(
    Object.keys(HASHES).filter((name) => name !== 'murmur2') as HashName[],
    'murmur3-128',
    'Hash function for keys and member names',
  ),
  members: count(10, 'Number of members, all with the same weight', { min: 2, max: 2000 }),
  keys: count(10_000, 'Number of keys. Each run generates different keys', { min: 1, max: 1_000_000 }),
  virtualNodes: shared.virtualNodes(100, 'For ketama, use a multiple of 4'),
  probes: count(21, 'Number of probes per key in multi-probe hashing', { min: 1, max: 200 }),
  tableSize: count(65_537, 'Number of entries in the Maglev lookup table. It must be a prime', {
    min: 2,
    max: 10_000_000,
  }),
  cacheKeys: orNone(shared.cacheKeys('none', 'The cache is in front of all members'), 0),
  metrics: choice(
    METRICS,
    'all',
    'What is measured. `balance`: how evenly keys are spread. `movement`: how many keys a membership change moves. ' +
      '`cost`: probes per lookup. `cache`: the load of the busiest member behind a cache, with equally popular keys',
  ),
  maxImbalance: ratio(
    '25%',
    'The maximum amount by which a member’s load may exceed the mean load (with partitioner: bounded)',
  ),
};

export const params = withChanges(definitions, {
  partitioner: change.to('rendezvous', 'overload'),
  virtualNodes: change.more('overload'),
  cacheKeys: change.more('overload'),
  hash: change.to('murmur3-128', 'overload'),
  probes: change.more('overload'),
  tableSize: change.to(65537, 'overload'),
  maxImbalance: change.less('overload'),
  ...noChanges('members', 'keys', 'metrics'),
});

export const measures = {
  error: share('standard error of the loads'),
  fullest: count('keys on the fullest member relative to the mean'),
  busiest: count('load of the busiest member relative to an even share'),
  leave: count('keys moved when a member leaves, relative to the minimum'),
  join: count('keys moved when a member joins, relative to the minimum'),
  double: count('keys moved when a weight doubles, relative to the minimum'),
  probes: count('probes per lookup'),
};

export const RULES = ['owned', 'moves-least'] as const;

export interface State {
  readonly layout: Layout;
  readonly metrics: PlacementMetrics;
}

export interface Placement {
  params: typeof params;
  state: State;
  measures: keyof typeof measures;
  rules: (typeof RULES)[number];
}

export type Ctx = Context<Placement>;
