/** Replays the measurements of RocksDB 7.8.3 that `npm run bench -- rocksdb --save` recorded. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultTree, longAndShort } from '../../../../bench/rocksdb/long-runs.js';
import { compareWith, probeModel } from '../../../../bench/rocksdb/model.js';
import { isInRange, type Measurement } from '../../../../bench/rocksdb/procedure.js';
import { BASE, CASES, type Flags } from '../../../../bench/rocksdb/settings.js';
import { expectRightOrKnown } from '../../../support/known.mjs';

const measured: Record<string, Measurement> = JSON.parse(
  readFileSync(new URL('../../../../bench/rocksdb/measured.json', import.meta.url), 'utf8'),
);

async function agreement(name: string, flags: Partial<Flags>) {
  const { amplification, stallRate } = await compareWith({ ...BASE, ...flags }, measured[name]!);
  return {
    amplification: Math.abs(amplification.model / amplification.real - 1) <= 0.25,
    // Out of range, this shows only that both rates lie beyond the same end of the search.
    stallRate: Math.abs(stallRate.model / stallRate.real - 1) <= 0.3,
  };
}

test.each(CASES)(
  'write amplification is within 25 % and the stall rate within 30 %: $name',
  async ({ name, flags }) => {
    const misses = Object.entries(await agreement(name, flags)).flatMap(([key, agrees]) =>
      agrees ? [] : key,
    );
    expectRightOrKnown(`rocksdb/${name}`, misses.join(', '));
  },
);

test.each(CASES)('the metric of a run of a tenth of a second is within 25 %: $name', ({ name, flags }) => {
  const real = measured[name]!.probes.at(-1)!;
  const all = { ...BASE, ...flags };
  // The rate is known from the first burst of writes.
  const { reported } = probeModel(all, real.bytesPerSecond, 1);
  expect(Math.abs(reported / real.writeAmplification - 1)).toBeLessThan(0.25);
});

test('the limit of a tiered tree with 1 TB is within 30 % of the throughput of a long run', () => {
  const { limit } = longAndShort(defaultTree('tiered', 1e12));
  expect(Math.abs(limit.meter / limit.long - 1)).toBeLessThan(0.3);
});

test('a model with ten times the data does not agree', async () => {
  expect(await agreement('base', { num: 10 * BASE.num })).toEqual({ amplification: false, stallRate: false });
});

test('the search brackets the stall rate of RocksDB in all settings but one', () => {
  expect(CASES.filter(({ name }) => !isInRange(measured[name]!)).map(({ name }) => name)).toEqual([
    'slowdown at 32 MB pending',
  ]);
});
