/** The coverage chart of a hunt: specification, edge cases, and the fractions in its cells. */
import { describe, expect, test } from 'vitest';
import { huntCoverage } from '../../../reports/charts/hunt-coverage.js';
import { huntCharts } from '../../../reports/charts/index.js';
import { cleanHunt, crowdedHunt, failingHunt, partialHunt, staleHunt } from '../pages/fixture-hunts.js';
import { keepsContract, titleOf } from './contract.js';

describe('contract', () => {
  const [one] = cleanHunt().conditions;
  keepsContract({
    charts: huntCharts,
    pinned: partialHunt,
    fixtures: [
      ['a failing hunt', failingHunt()],
      ['a hunt without a run', staleHunt()],
      ['a very large hunt', crowdedHunt()],
      ['conditions without faults', cleanHunt({ faults: [] })],
      ['no conditions', cleanHunt({ conditions: [] })],
      [
        'a hundred conditions',
        cleanHunt({
          conditions: Array.from({ length: 100 }, (_, i) => ({
            ...one!,
            condition: `${i} ${'long '.repeat(20)}`,
          })),
        }),
      ],
      [
        'very long names',
        cleanHunt({ scenario: 'x'.repeat(100), conditions: [{ ...one!, condition: 'y'.repeat(300) }] }),
      ],
    ],
  });
});

test('the title states how many conditions were reached', () => {
  const title = (hunt = cleanHunt()) => titleOf(huntCoverage.spec(hunt));
  expect(title()).toBe('3 of 5 conditions were reached in 1,000 runs');
  expect(title(crowdedHunt())).toBe('All 30 conditions were reached in 1,000 runs');
  expect(title(partialHunt())).toBe('1 of 2 conditions was reached in 203 runs');
});

describe('cells', () => {
  const tilesOf = (hunt = cleanHunt()) => {
    const { layer } = huntCoverage.spec(hunt) as unknown as {
      readonly layer: readonly { readonly data: { readonly values: readonly Record<string, unknown>[] } }[];
    };
    return [...layer[0]!.data.values, ...layer[1]!.data.values];
  };
  const at = (condition: string, fault: string, hunt = cleanHunt()) =>
    tilesOf(hunt).find((tile) => tile.condition === condition && tile.fault === fault);

  test('show the fraction of all runs, and of the runs with each kind of fault', () => {
    expect(at('a follower is sent a snapshot', 'any run')).toMatchObject({ share: 0.123, text: '12 %' });
    expect(at('a follower is sent a snapshot', 'partition')).toMatchObject({ share: 64 / 598, text: '11 %' });
    expect(at('a follower is sent a snapshot', 'disk')).toMatchObject({ share: null, text: '×' });
  });

  test('cells show all or none only if that is exactly true', () => {
    const hunt = (seeds: number) =>
      cleanHunt({ conditions: [{ ...cleanHunt().conditions[0]!, seeds, during: [] }], faults: [] });
    const text = (seeds: number) => at('a follower is sent a snapshot', 'any run', hunt(seeds))?.text;
    expect([0, 1, 9, 10, 500, 994, 999, 1000].map(text)).toEqual([
      '×',
      '0.1 %',
      '0.9 %',
      '1 %',
      '50 %',
      '99.4 %',
      '99.9 %',
      '100 %',
    ]);
  });

  test('conditions of the same name in two groups are two lines', () => {
    const [one] = cleanHunt().conditions;
    const hunt = cleanHunt({ conditions: [one!, { ...one!, group: 'cache' }], faults: [] });
    expect(new Set(tilesOf(hunt).map(({ condition }) => condition)).size).toBe(2);
  });
});
