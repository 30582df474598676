import { expect, test } from 'vitest';
import { ladderOf } from '../../../../src/experiment/explain/interventions/ladder.js';

test.each([
  ['3', 'more', false, ['4', '5', '6']],
  ['2', 'less', false, ['1']],
  ['pool(20, queueTimeout=1s)', 'more', false, [25, 30, 40].map((size) => `pool(${size}, queueTimeout=1s)`)],
  ['1s', 'less', false, ['800ms', '600ms', '500ms']],
  ['200m', 'more', false, ['250m', '300m', '400m']],
  ['erlang(3, 20ms)', 'more', true, ['erlang(3, 25ms)', 'erlang(3, 30ms)', 'erlang(3, 40ms)']],
  [
    'lognormal(p50=40ms, p99=1s)',
    'less',
    true,
    ['lognormal(p50=30ms, p99=750ms)', 'lognormal(p50=25ms, p99=630ms)', 'lognormal(p50=20ms, p99=500ms)'],
  ],
  [
    'uniform(400kB, 1MB)',
    'less',
    true,
    ['uniform(300kB, 0.75MB)', 'uniform(250kB, 0.63MB)', 'uniform(200kB, 0.5MB)'],
  ],
  ['unlimited', 'more', false, []],
  ['0s', 'more', false, []],
] as const)(
  'the round values within a factor of 2 of %s, going %s',
  (text, direction, isDistribution, expected) => {
    expect(ladderOf(text, direction, 2, isDistribution).map((rung) => rung.text)).toEqual(expected);
  },
);
