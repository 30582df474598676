/** Tests the pilot runs of a warm start, in which every operation misses. */
import { expect, test } from 'vitest';
import type { Flow } from '../../../models/caching/plugin/warm-start/load.js';
import { probe } from '../../../models/caching/plugin/warm-start/pilots.js';
import { SECOND } from '../../../src/model/index.js';
import type { Pilot } from '../../../src/plugin.js';
import { parsed } from '../../support/evaluated.js';

function attemptsInPilot(attempts: string): number | undefined {
  const read = parsed(`
nodes:
  cache: { model: caching/cache, params: { upstream: db }, calls: { db: { attempts: ${attempts} } } }
  db: { model: service }
clients:
  users: { target: cache, arrivals: poisson(10/s), operations: { read: 100% } }`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  let seen: number | undefined;
  const pilot: Pilot = ({ nodes }) => {
    seen = nodes[0]!.calls.db!.attempts;
    return { clients: [] } as unknown as ReturnType<Pilot>;
  };
  const flow = { clients: read.scenario.clients[0]!, f: 'read', rate: 10 / SECOND } as Flow;
  probe(read.scenario, pilot, [flow], [10]);
  return seen;
}

test('the misses of a pilot run are not retried without end', () => {
  expect(attemptsInPilot('unlimited')).toBe(3);
  expect(attemptsInPilot('2')).toBe(2);
});
