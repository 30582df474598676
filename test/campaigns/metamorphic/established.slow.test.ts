/** A verdict rests neither on the first minutes of a system, nor on what its first seed happens to draw. */
import { describe, expect, test } from 'vitest';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { drawsOf, systemOf } from '../../generator/systems.js';
import { decided, decidedBy } from '../../support/decided.js';
import { effort } from '../../support/effort.js';
import { parsed } from '../../support/evaluated.js';
import { partOf } from '../../support/part.mjs';
import { models } from '../../support/small-scenario.js';
import { SIZES } from '../sizes.mjs';
import { flawedSystemOf } from './flawed-systems.js';

const SYSTEMS = partOf([...Array(effort(3, SIZES.metamorphic)).keys()]);

function scenarioOf(design: object) {
  const read = parsed(JSON.stringify(design));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const evaluationOf = (scenario, seed: string) =>
  runOne(scenario, models, seed, { histories: 'needed' }).summary.evaluations[0];

/** A question about an unstated fact would satisfy the first relation, whatever the runs have shown. */
const decidedAsGiven = (scenario, runs?: number) =>
  decidedBy(
    (own, seed) => runOne(own, models, seed, { histories: 'needed' }),
    scenario,
    runs,
    models,
    undefined,
    'given',
  );

describe('an automatic run agrees with one that is ten times as long', () => {
  /** The verdicts for bounds just over a tenth below and above the value of the long run, which measures from the same time on. */
  function verdictsOf(design: object, metric: string) {
    const bounded = (bound: string) => scenarioOf({ ...design, expect: [`${metric} < ${bound}`] });
    const { warmUp, duration } = decidedAsGiven(bounded('1s'), 1).shown.scenario;
    const times = { warmUp: `${warmUp}ns`, duration: `${10 * duration}ns` };
    const { value } = evaluationOf(scenarioOf({ ...design, ...times, expect: [`${metric} < 1s`] }), 'long');
    return [0.89, 1.11].map((factor) => decidedAsGiven(bounded(`${Math.round(factor * value)}ns`)).verdict);
  }

  test.each(SYSTEMS)('system %i', (number) => {
    const { between, oneOf } = drawsOf(`length ${number}`);
    const { duration: _, warmUp: _warmUp, ...design } = systemOf(number, between(30, 80) / 100).scenario;
    const [below, above] = verdictsOf({ ...design, effort: 0.02 }, oneOf(['mean(users)', 'p90(users)']));
    expect([below, above]).toEqual([expect.not.stringMatching('pass'), expect.not.stringMatching('fail')]);
  });

  test('control: the verdicts follow bounds that are that close', () => {
    const design = {
      nodes: { api: { model: 'service', params: { operations: ['wait exponential(10ms)'] } } },
      clients: { users: { target: 'api', arrivals: 'poisson(100/s)' } },
    };
    expect(verdictsOf(design, 'mean(users)')).toEqual(['fail', 'pass']);
  });
});

describe('a flaw that shows in half of the seeds fails from any first seed', () => {
  const SAMPLE = 12;

  /** The first design of this number in which at least half of the seeds fail, but not all, with the seeds that pass. */
  function flawOf(number: number) {
    for (let attempt = 0; attempt < 20; attempt++) {
      const design = flawedSystemOf(number, attempt);
      const scenario = scenarioOf(design);
      const lucky = seedsOf('1', SAMPLE).filter((seed) => evaluationOf(scenario, seed).verdict === 'pass');
      if (lucky.length > 0 && 2 * lucky.length <= SAMPLE) return { design, lucky };
    }
    throw new Error(`no design of system ${number} fails in only some seeds`);
  }

  test.each(SYSTEMS)('system %i', (number) => {
    const { design, lucky } = flawOf(number);
    for (const seed of [...lucky, 'other'])
      expect(decided(scenarioOf({ ...design, seed })).verdict, JSON.stringify({ ...design, seed })).toBe(
        'fail',
      );
  });

  test('control: a single run passes with a lucky seed', () => {
    const { design, lucky } = flawOf(0);
    expect(decided(scenarioOf({ ...design, seed: lucky[0] }), 1).verdict).toBe('pass');
  });
});
