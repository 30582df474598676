/** Parameters, measures, invariants and state of the placement model. */
import { type Context, choice, count, ratio, share } from '../../../src/model/index.js';
import { ALGORITHMS, HASHES, type HashName, type Layout } from '../../kit/partitioners/index.js';
import { METRICS, type PlacementMetrics } from './measure.js';

export const params = {
  algorithm: choice(
    ALGORITHMS.map(({ name }) => name),
    'ring',
    'how keys are assigned to members',
  ),
  hash: choice(Object.keys(HASHES) as HashName[], 'murmur3-128', 'hash function of keys and members'),
  members: count(10, 'number of members, all with the same weight', { min: 2, max: 2000 }),
  keys: count(10_000, 'number of keys, which differ from run to run', { min: 1, max: 1_000_000 }),
  points: count(100, 'virtual nodes of each member (ring, bounded; ketama: a multiple of 4)', {
    min: 1,
    max: 10_000,
  }),
  probes: count(21, 'probes for each key (multi-probe)', { min: 1, max: 200 }),
  tableSize: count(65_537, 'entries of the table, a prime number (maglev)', { min: 2, max: 10_000_000 }),
  cached: count(0, 'size of a cache in front of the members, in keys (figures: cache)', { min: 0 }),
  figures: choice(
    METRICS,
    'all',
    'what is measured. balance: of the loads; movement: keys moved by changes of members; cost: of a lookup; ' +
      'cache: load of the busiest member behind a cache, with equally popular keys',
  ),
  above: ratio('25%', 'how far the load of a member may exceed the mean (bounded)'),
};

export const measures = {
  error: share('standard error of the loads'),
  fullest: count('fullest member over the mean'),
  busiest: count('busiest member over an even share of all requests'),
  leave: count('keys moved when one leaves, over the least possible'),
  join: count('keys moved when one joins, over the least possible'),
  double: count('keys moved when one counts twice, over the least possible'),
  looks: count('looks per lookup'),
};

export const RULES = ['owned', 'moves-least'] as const;

export interface State {
  readonly layout: Layout;
  readonly figures: PlacementMetrics;
}

export interface Placement {
  params: typeof params;
  state: State;
  measures: keyof typeof measures;
  rules: (typeof RULES)[number];
}

export type Ctx = Context<Placement>;
