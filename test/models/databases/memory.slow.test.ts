/** The memory of logs does not grow with the duration, and freeing entries changes no result. */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import type { Track } from '../../../src/analysis/record/track.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import type { World } from '../../../src/sim/world/world.js';
import { effort } from '../../support/effort.js';
import { parsed } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';

const TEXT = `duration: 16s
network: { latency: 1ms }
nodes:
  db: { model: database, count: 3, disk: { sync: 1ms, onCrash: tear } }
clients:
  app: { target: db, arrivals: poisson(500/s), operations: { write: 100% }, keys: uniform(50), timeout: 200ms, history: false }
expect: [ max(db.data-loss) < 1h ]`;

const LEADER_FOLLOWER = { 'nodes.db.model': 'replication/leader-follower' };
const CDC = {
  'nodes.db.params': '{ outbox: cdc, upstream: kafka, failoverAfter: 1s }',
  'nodes.kafka': '{ model: streaming/log, count: 3, params: { flushInterval: 1s } }',
  'nodes.indexer': '{ model: streaming/consumer, params: { log: kafka, operations: [ compute 0.1ms ] } }',
};

function run(settings: Settings, keepsLogs = false) {
  const read = parsed(TEXT, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  let world!: World;
  const steer = (given: World) => {
    world = given;
    if (keepsLogs) for (const { disk } of world.nodes) disk.mayFree = false;
  };
  const { record } = simulate(read.scenario, models, { seed: '1', steer, isShown: false });
  const nodes = world.nodes.filter(({ group }) => group.name === 'db');
  const contents = nodes.map(({ group, state }) => group.model!.contents!(state));
  const { digest, measures, violations } = record;
  return {
    world,
    stored: nodes[0]!.disk.log('log').length,
    results: { digest, measures, violations, contents },
  };
}

/** The size of the heap while the world of a finished run, including its monitors, is alive. */
function retained(settings: Settings, keepsLogs: boolean): number {
  const { world } = run(settings, keepsLogs);
  // The record has limits of its own, which such short runs do not reach.
  for (const track of world.recorder.tracks) (track as Track<unknown>).forget(Infinity);
  world.recorder.replan(world.recorder.borders);
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  const { heapUsed } = process.memoryUsage();
  expect(world.stopped).toBeUndefined();
  return heapUsed;
}

describe('the heap', () => {
  const BYTES_PER_WRITE_MAX = 30;
  function growthPerWrite(settings: Settings, keepsLogs = false): number {
    const heapAfter = (seconds: number) =>
      retained({ ...settings, duration: `${seconds}s`, warmUp: `${seconds - 10}s` }, keepsLogs);
    const short = heapAfter(40);
    return (heapAfter(220) - short) / (180 * 500);
  }

  test.each([
    ['a single database node', { 'nodes.db.count': '1' }],
    ['a database with change data capture', CDC],
    ['leader-follower replication', LEADER_FOLLOWER],
  ])('does not grow with %s', (_, settings) => {
    expect(growthPerWrite(settings)).toBeLessThan(BYTES_PER_WRITE_MAX);
  });

  test('negative control: it grows if the logs are kept', () => {
    expect(growthPerWrite(LEADER_FOLLOWER, true)).toBeGreaterThan(5 * BYTES_PER_WRITE_MAX);
  });
});

describe.each([
  ['a database with change data capture', CDC],
  ['a database without fencing', { 'nodes.db.count': '2', 'nodes.db.params.failoverAfter': '1s' }],
  [
    'leader-follower replication',
    { ...LEADER_FOLLOWER, 'nodes.db.params': '{ replication: async, reads: token }' },
  ],
])('freeing changes no result of %s', (_, model) => {
  test.each([
    // The last case combines two of these faults.
    ...effort([], ['{ at: 6s, for: 3s, crash: db/1 }', '{ at: 6s, for: 3s, partition: isolate(db/1) }']),
    '{ at: 6s, for: 1s, crash: db }',
    '{ at: 6s, for: 3s, pause: db/2 }',
    '{ at: 6s, for: 3s, partition: isolate(db/1) }, { at: 8s, for: 2s, crash: db/1 }',
  ])('after %s', (faults) => {
    // With many keys, the final contents depend on the freed entries.
    const settings = { ...model, faults: `[ ${faults} ]`, 'clients.app.keys': 'uniform(5000)' };
    const freed = run(settings);
    const kept = run(settings, true);
    expect(freed.results).toEqual(kept.results);
    expect(freed.stored).toBeLessThan(kept.stored / 2);
  });
});

test.each<Settings>([
  { faults: '[ { at: 6s, for: 1s, disk: db/2, corrupt: 1% } ]' },
  { 'clients.app.history': 'true', expect: '[ linearizable(app) ]' },
])('the whole log is kept with %o', (settings) => {
  expect(run(settings).stored).toBeGreaterThan(7000);
});
