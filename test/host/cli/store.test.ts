/** The file that stores the points of a sweep accepts them in any order, and survives damaged lines. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { SweepPoint } from '../../../src/analysis/results/sweep.js';
import { parametersOf } from '../../../src/experiment/search/sweep.js';
import { openStore } from '../../../src/host/cli/store.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-store-'));
afterAll(() => rmSync(folder, { recursive: true }));
const path = join(folder, 'points.jsonl');
const open = (resume: boolean) =>
  openStore(path, resume, parametersOf([{ path: 'a', values: ['1', '2', '3', '4'] }]));
/** A point that is larger than the read buffer and contains two-byte characters. */
const point = (i: number) => ({ at: [i], rows: [], seeds: ['µ'.repeat(600_000)] }) as unknown as SweepPoint;

test('points are read back in grid order, and damaged lines are skipped', () => {
  const first = open(false);
  for (const i of [3, 0, 2, 0]) first.add(point(i));
  expect(open(true).dropped).toBe(false);
  appendFileSync(path, `${JSON.stringify(point(9))}\nnull\n{"at":[1],`);
  const second = open(true);
  expect([second.size, second.dropped, second.has(1)]).toEqual([3, true, false]);
  second.add(point(1));
  expect([...second]).toEqual([0, 1, 2, 3].map(point));
  expect(open(false).size).toBe(0);
  expect(() => [...second]).toThrow(/another process changed this file/);
});
