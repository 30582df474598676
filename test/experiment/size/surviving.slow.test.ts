/** The warnings of a search in which no value survives the fault. */
import { expect, test } from 'vitest';
import { sizingResult } from '../../../src/analysis/results/sweep.js';
import { designs } from '../../support/designs.js';

const { runCommand } = designs();

const TEXT = `
duration: 4s
warmUp: 1s
regions: { eu: { zones: 2 } }
nodes:
  api:
    model: service
    count: 2
    params: { threads: 1, operations: [ wait 10ms, call cache.read, call db.write ] }
    calls: { cache: { fallback: value(null), timeout: 5ms } }
  cache: { model: caching/cache }
  db: { model: database, count: 3 }
clients:
  users: { target: api, balance: round-robin, attempts: 2, operations: { write: 100% }, arrivals: poisson(20/s), keys: uniform(10), timeout: 1s }
`;

function notesOf(...args: string[]) {
  const { json } = runCommand('size', TEXT, '--vary', 'nodes.api.count=2..3', '--runs', '5', ...args);
  const { answer, notes = [] } = sizingResult.parse(json);
  expect(answer).toBeNull();
  return notes;
}

test('the groups that a zone takes with it are named, and nothing else is blamed', () => {
  expect(notesOf('--surviving', 'zone(eu-a)', '--slo', 'availability(users) > 90%')).toEqual([
    expect.stringMatching(/^The fault stops the only node of cache and 2 of the 3 nodes of db$/),
  ]);
});
