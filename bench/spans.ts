/**
 * The time and memory cost of tracing a run with spans.
 *
 *     npm run bench -- spans
 *
 * To measure the cost of the hooks in untraced runs, compare with a commit without them: `bench/beside.ts`.
 */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { sampledPeriods } from '../src/experiment/run/grid.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { simulateAndFollow } from '../src/experiment/run/span-tracing.js';
import { loadScenario } from '../src/host/files/scenario-file.js';
import { type Follow, Spans } from '../src/sim/spans/index.js';
import { median, usedMs } from './measure.js';

const ROUNDS = 5;

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

const load = (duration: string) =>
  loadScenario('scenarios/services/eight-hops.yaml', [
    { path: 'duration', value: duration },
    { path: 'clients.users.history', value: 'false' },
  ]);

const short = await load('20s');
const cpuMs = (follow: Follow | undefined): number =>
  median(
    Array.from({ length: ROUNDS }, () => {
      const began = usedMs();
      simulateAndFollow(short.scenario, short.models, { seed: '1' }, follow);
      return usedMs() - began;
    }),
  );
const plain = cpuMs(undefined);
const followed = cpuMs('system');
console.log(`20 s of eight hops: ${plain.toFixed(0)} ms of CPU, followed ${followed.toFixed(0)} ms`);

for (const duration of ['30s', '300s']) {
  const { scenario, models } = await load(duration);
  let spans: Spans | undefined;
  simulate(scenario, models, {
    seed: '1',
    spans: (world) => (spans = new Spans(world, sampledPeriods(scenario, '1'), 'system')),
  });
  collect();
  const heapMb = process.memoryUsage().heapUsed / 1e6;
  console.log(`${spans!.conclude().paths[0]!.operations} operations followed: heap ${heapMb.toFixed(1)} MB`);
}
