/** Small systems with a cache, whose clients request one key at given times. */

import { simulate } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { arrivalsByNode } from '../../support/record.js';
import { models } from '../../support/small-scenario.js';

export type Place = 'server' | 'program' | 'aside';

export interface Parts {
  readonly place?: Place;
  readonly params?: object;
  readonly count?: number;
  readonly db?: object;
  /** Instants in ms. Writes have the values 1, 2, … */
  readonly writes?: readonly number[];
  readonly reads?: readonly number[];
  readonly reader?: object;
  readonly writer?: object;
  readonly faults?: readonly object[];
}

const ASIDE = {
  read: ['call cache', { 'if missing': ['call db', 'call cache.fill'] }],
  write: ['call db', 'call cache.invalidate'],
};

export const every = (step: number, from: number, to: number) =>
  Array.from({ length: (to - from) / step }, (_, i) => from + i * step);

/** Messages take 1 ms. Clients call the first node, and the store is a single Raft node. */
export function parsed({
  place = 'server',
  params,
  count = 1,
  db,
  writes,
  reads,
  reader,
  writer,
  faults = [],
}: Parts) {
  const own = { server: { upstream: 'db' }, program: { upstream: 'db', operations: ['call db'] }, aside: {} }[
    place
  ];
  const clients = (f: string, at: readonly number[]) => ({
    target: place === 'aside' ? 'web' : 'cache',
    balance: 'in-order',
    arrivals: `trace([${at.map((ms) => `${ms}ms`).join(', ')}])`,
    operations: { [f]: '100%' },
    keys: 'uniform(1)',
  });
  const file = {
    duration: '6s',
    nodes: {
      ...(place === 'aside' && { web: { model: 'service', params: { operations: ASIDE } } }),
      cache: {
        model: place === 'program' ? 'caching/service' : 'caching/cache',
        count,
        params: { ...own, ...(!('hitRatio' in (params ?? {})) && { start: 'cold' }), ...params },
      },
      db: db ?? { model: 'consensus/raft' },
    },
    network: { latency: '1ms' },
    clients: {
      reader: { ...clients('read', reads ?? [0]), ...reader },
      ...(writes && { writer: { ...clients('write', writes), ...writer } }),
    },
    faults,
    observe: ['staleness(reader) <= 0 versions'],
  };
  return parseScenario(JSON.stringify(file), {
    file: 'rig.yaml',
    models,
    charts: [],
  });
}

export function run(parts: Parts) {
  const result = parsed(parts);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const { record } = simulate(result.scenario, models, { seed: '1', freeze: true });
  if (record.violations.length > 0) throw new Error(record.violations[0]!.explanation);
  const total = (key: string) =>
    record.measures
      .find((each) => each.group === 'cache' && each.key === key)!
      .values.reduce((a, b) => a + b, 0);
  const [reads, writes] = record.clients.map(({ operations }) => operations);
  return {
    values: reads!.map(({ outcome, output }) => (outcome === 'ok' ? output : outcome)),
    writes: writes?.map(({ outcome }) => outcome),
    total,
    lost: record.measures.find(({ key }) => key === 'lost')?.values,
    arrivalsAt: (group: string) => arrivalsByNode(record.timeSeries, group, 'threads'),
    explanation: () => runOne(result.scenario, models, '1').summary.informational[0]!.reason,
  };
}
