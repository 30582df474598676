/**
 * The cost of placement: the same scenario with and without zones, in alternating rounds.
 *
 *     npm run bench -- placement
 *
 * The latency between zones equals that within a zone, so both runs simulate the same events, and only one of them looks up
 * the distance of each message.
 */
import { simulate } from '../src/experiment/run/simulate.js';
import { loadScenario } from '../src/host/files/scenario-file.js';
import { invariant } from '../src/kernel/invariant.js';
import { median, usedMs } from './measure.js';

const WARM_UP = 3;
const ROUNDS = 101;

const load = (more: Readonly<Record<string, string>>) =>
  loadScenario(
    'scenarios/services/eight-hops.yaml',
    Object.entries({ duration: '10s', warmUp: '1s', 'network.latency': '0.5ms', ...more }).map(
      ([path, value]) => ({ path, value }),
    ),
  );

const designs = [
  await load({}),
  await load({ regions: '{ us: { zones: 3 } }', 'network.zoneLatency': '0.5ms' }),
];

const ratios = Array.from({ length: WARM_UP + ROUNDS }, (_, round) => {
  const cpuMs = [0, 0];
  const events = [0, 0];
  for (const i of round % 2 === 0 ? [0, 1] : [1, 0]) {
    const began = usedMs();
    events[i] = simulate(designs[i]!.scenario, designs[i]!.models, { seed: '1' }).record.events;
    cpuMs[i] = usedMs() - began;
  }
  invariant(events[0] === events[1], 'both runs simulate the same events');
  return cpuMs[1]! / cpuMs[0]!;
})
  .slice(WARM_UP)
  .sort((a, b) => a - b);

const quartiles = [1, 3].map((n) => ratios[Math.floor((n * ROUNDS) / 4)]!.toFixed(3));
console.log(
  `CPU time with zones relative to without: ${median(ratios).toFixed(3)} (quartiles ${quartiles.join(' and ')})`,
);
