/** Compares the built-in round-trip times with times that were measured between AWS regions. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../src/kernel/time.js';
import { CLOUD_REGIONS, rttByDistance, typicalRtt } from '../../../src/sim/places/cloud-regions.js';
import { locationOf } from './sources.mjs';

const FILE = locationOf('aws-regions');

/** The errors of an estimate in per cent, over all pairs of regions. The two measured directions are averaged. */
function errorsOf(estimate: (a: string, b: string) => number) {
  const rows = readFileSync(FILE, 'utf8')
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => line.split(','));
  const names = rows.map(([label]) => label!.split(' ').at(-1)!);
  const pairs = names
    .flatMap((a, i) =>
      names.slice(0, i).map((b, j) => {
        const measured = (Number(rows[i]![j + 1]) + Number(rows[j]![i + 1])) / 2;
        const error = Math.round(100 * (estimate(a, b) / MILLISECOND / measured - 1));
        return { pair: `${a} ${b}`, error, size: Math.abs(error) };
      }),
    )
    .sort((a, b) => a.size - b.size);
  const at = (share: number) => pairs[Math.ceil(share * pairs.length) - 1]!;
  return {
    pairs: pairs.length,
    median: at(0.5).size,
    p90: at(0.9).size,
    worst: `${at(1).pair} ${at(1).error}`,
  };
}

test('the errors against measured times are those on the accuracy page', () => {
  expect(errorsOf(typicalRtt)).toMatchInlineSnapshot(`
    {
      "median": 9,
      "p90": 33,
      "pairs": 210,
      "worst": "ap-northeast-3 ap-northeast-2 -64",
    }
  `);
  expect(errorsOf((a, b) => rttByDistance(CLOUD_REGIONS[a]!, CLOUD_REGIONS[b]!))).toMatchInlineSnapshot(`
    {
      "median": 18,
      "p90": 45,
      "pairs": 210,
      "worst": "sa-east-1 af-south-1 -73",
    }
  `);
});
