/** Runs a leader election, and reads who led when. Times are in seconds. */
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

export interface Setup {
  readonly locks: string;
  readonly count?: number;
  readonly servers?: number;
  readonly faults?: readonly string[];
  /** When a rollout replaces all candidates. */
  readonly rolloutAt?: number;
  readonly rest?: string;
}

export const textOf = ({ locks, count = 2, servers = 1, faults = [], rolloutAt, rest = '' }: Setup) => `
name: election
duration: 100s
warmUp: 1s
nodes:
  locks: { model: coordination/locks, count: ${servers}, params: { ${locks} } }
  db: { model: database, params: { fencing: true } }
  workers:
    model: service
    count: ${count}
    params: { schedule: { write: 1s }, operations: { write: [ { if leader(locks): [ call db.write ] } ] } }
${
  rolloutAt === undefined
    ? ''
    : `    versions: { v2: {} }
    lifecycle: { start: 0s }
  deploy: { model: releases/rollout, params: { group: workers, version: v2, at: ${rolloutAt}s } }`
}
faults: [ ${faults.map((fault) => `{ ${fault} }`).join(', ')} ]
${rest}
`;

export function elect(setup: Setup, seed = 1) {
  const read = parsed(textOf(setup));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { record } = simulate(read.scenario, models, { seed: String(seed), freeze: true });
  if (record.violations.length > 0) throw new Error(JSON.stringify(record.violations));
  const roles = record.series.filter(({ node, series }) => series === 'role' && node.startsWith('workers'));
  const terms = roles.flatMap(({ node, value, at }, i) => {
    const end = roles.slice(i + 1).find((each) => each.node === node)?.at ?? Infinity;
    return value === 'leader' ? { node, from: at / 1e9, to: end / 1e9 } : [];
  });
  function measured(name: string): readonly number[] {
    const { values, unit } = record.measures.find(({ group, key }) => group === 'workers' && key === name)!;
    return values.map((value) => (unit === 'duration' ? value / 1e9 : value));
  }
  return { terms, measured };
}
