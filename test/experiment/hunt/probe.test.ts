import { expect, test } from 'vitest';
import { raft } from '../../../models/consensus/raft.js';
import { probeResultsOf } from '../../../src/experiment/hunt/probe.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';

test('the probe run of a hunt detects that Raft syncs its disk, reads its clock and sends to its peers', () => {
  const models = new Map<string, AnyModel>([[raft.name, raft]]);
  const text = 'duration: 1s\nnodes: { db: { model: consensus/raft, count: 3 } }';
  const parsed = parseScenario(text, { file: 'raft.yaml', models });
  expect(parsed.ok && probeResultsOf([parsed.scenario], models).groups).toEqual([
    {
      group: 'db',
      readsWallClock: true,
      syncsDisk: true,
      sendsTo: ['db'],
      // Elections are rare and begin with a broadcast, so hunts prefer them to the frequent heartbeats.
      sends: expect.arrayContaining([
        expect.objectContaining({ name: 'append', weight: 1 }),
        expect.objectContaining({ name: 'preVote', weight: 6 }),
      ]),
      timers: expect.arrayContaining([50_000_000]),
    },
  ]);
});
