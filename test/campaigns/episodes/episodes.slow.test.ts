/** The rate and the loss of an episode agree with a long direct simulation, and no system passes that clearly fails there. */
import { expect, test } from 'vitest';
import { runOne } from '../../../src/experiment/run-one.js';
import { decided } from '../../support/decided.js';
import { effort } from '../../support/effort.js';
import { parsed } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';
import { PERIOD, type System, systemOf } from './systems.js';

/** A direct simulation lasts for about this many episodes. */
const EPISODES = 14;
/** The bound allows this multiple of the nominal loss, in turn. */
const ALLOWED = [0.5, 0.7, 1.5, 2.5, 0.4];

function scenarioOf({ text }: System, bound: number, settings: Settings = {}) {
  const read = parsed(text, {
    expect: `[ "availability(users) > ${(100 * bound).toFixed(3)}%" ]`,
    ...settings,
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const summaryOf = (system: System, operations: number, seed: string) =>
  runOne(
    scenarioOf(system, 0.5, { duration: `${Math.ceil(operations / system.rate)}s`, warmUp: '0s' }),
    models,
    seed,
    {
      histories: 'needed',
    },
  ).summary;

/** The availability between episodes, from the first short run that has none. */
function usualOf(system: System): number {
  for (let seed = 0; ; seed++) {
    const { implied, evaluations } = summaryOf(system, PERIOD / 3, `usual-${seed}`);
    if (implied!.every(({ seen }) => seen === 0)) return evaluations[0]!.value!;
  }
}

function compared(index: number) {
  const system = systemOf(index);
  const usual = usualOf(system);
  const bound = usual - ALLOWED[index % ALLOWED.length]! * system.loss;
  const direct = summaryOf(system, EPISODES * PERIOD, `direct-${index}`);
  const truth = direct.evaluations[0]!.value!;
  const { seen } = direct.implied!.find(({ repeats }) => repeats === undefined)!;
  const every_s = (EPISODES * PERIOD) / system.rate / seen;
  const decision = decided(scenarioOf(system, bound));
  // Runs that have had the episode by chance may fail the bound before it is forced.
  const { followUp, expectations } = decision.followUp.episodes
    ? decision
    : decided(scenarioOf(system, usual - 10 * system.loss));
  return {
    kind: system.kind,
    verdict: decision.verdict,
    used: (1 - truth) / (1 - bound),
    rate: every_s / (followUp.episodes?.[0]?.every_s ?? Infinity),
    loss: (usual - expectations[0]!.metric!.value!) / (usual - truth),
  };
}

test('rates and losses are within a factor of two in nine systems of ten, and no clear failure passes', () => {
  const all = Array.from({ length: effort(2, 30) }, (_, index) => {
    const found = compared(index);
    process.stdout.write(`${index} ${JSON.stringify(found)}\n`);
    return found;
  });
  const isClose = ({ rate, loss }) => [rate, loss].every((ratio) => ratio > 1 / 2 && ratio < 2);
  expect(all.filter(isClose).length).toBeGreaterThanOrEqual(0.9 * all.length);
  expect(all.filter(({ verdict, used }) => verdict === 'pass' && used > 1.2)).toEqual([]);
});
