/** The verdicts of large systems: brief runs agree with ordinary ones, and pass nothing that needs more time to fail. */

import { expect, test } from 'vitest';
import { isUnmet } from '../../../src/experiment/verdict/bounds/strain.js';
import { SECOND } from '../../../src/kernel/time.js';
import { decided } from '../../support/decided.js';
import { HAZARDS, large, models } from './large-systems.js';

const verdictOf = (parts: Parameters<typeof large>[0], runs?: number) => decided(large(parts), runs, models);

test('brief runs have the floor, and the p99 of an ordinary run within 3 %', () => {
  const brief = verdictOf({});
  expect(brief.verdict).toBe('pass');
  expect(brief.seeds).toHaveLength(10);
  expect(brief.shown.scenario.duration).toBeLessThan(0.5 * SECOND);
  const ordinary = verdictOf({ rest: 'warmUp: 0.3s' }, 1);
  expect(ordinary.shown.scenario.duration).toBeGreaterThan(3 * SECOND);
  const [own, other] = [brief, ordinary].map(({ expectations }) => expectations[0]!.metric!.value!);
  expect(Math.abs(own! / other! - 1)).toBeLessThan(0.03);
});

test('an overload of 4 % fails in brief runs', () => {
  const { verdict, shown } = verdictOf({ count: 24 });
  expect(verdict).toBe('fail');
  expect(shown.scenario.duration).toBeLessThan(0.5 * SECOND);
});

test.for(Object.entries(HAZARDS))('%s does not pass, although it meets its bound at first', ([, parts]) => {
  const start = verdictOf({ ...parts, rest: 'warmUp: 20ms\nduration: 220ms\ncontinue: false' }, 1);
  expect(start.expectations[0]!.metric!.value).toBeLessThan(50);
  const { verdict, expectations } = verdictOf(parts, 1);
  expect(verdict).not.toBe('pass');
  expect(isUnmet(expectations[0]!)).toBe(true);
});

test('a rare episode that only a probe knows gets ordinary runs', () => {
  const runtime =
    '{ memory: { base: 128Mi, perRequest: 0 }, gc: { like: jvm-g1@17, heap: 2Gi, allocation: 1kB } }';
  const db = `{ model: service, params: { cores: 8, operations: [ compute 0.1ms ] }, resources: { limits: { cpu: 8, memory: 4Gi } }, runtime: ${runtime} }`;
  const { followUp, shown } = verdictOf({ rate: 40_000, steps: 'by chance: { 2%: [ call db ] }', db }, 1);
  expect(followUp.extendedFrom_s).toBeLessThan(1.5);
  expect(shown.scenario.duration).toBeGreaterThan(3 * SECOND);
});
