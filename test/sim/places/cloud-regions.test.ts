/** Compares the built-in round-trip times with times that were measured between AWS regions, if those are available. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../src/kernel/time.js';
import { CLOUD_REGIONS, rttByDistance, typicalRtt } from '../../../src/sim/places/cloud-regions.js';

const FILE = new URL('../../../../shared/conformance/aws-inter-region-rtt-ms.csv', import.meta.url);
const isThere = existsSync(FILE);
const title = (name: string) => (isThere ? name : `${name} (skipped: ../shared/conformance is not there)`);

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

test.runIf(isThere)(title('the errors against measured times are those on the accuracy page'), () => {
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

test('all regions are connected, and no route is faster than light in glass on the great circle', () => {
  for (const [a, from] of Object.entries(CLOUD_REGIONS))
    for (const [b, to] of Object.entries(CLOUD_REGIONS)) {
      expect(typicalRtt(a, b)).toBeLessThan(500 * MILLISECOND);
      expect(typicalRtt(a, b)).toBeGreaterThanOrEqual(rttByDistance(from, to) / 1.5);
    }
});
