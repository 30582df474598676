/** The points of a sweep on disk: in any order of arrival, and after damage. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { SweepPoint } from '../../../src/analysis/results/sweep.js';
import { parametersOf } from '../../../src/experiment/sweep.js';
import { openStore } from '../../../src/host/cli/store.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-store-'));
afterAll(() => rmSync(folder, { recursive: true }));
const path = join(folder, 'points.jsonl');
const open = (resume: boolean) =>
  openStore(path, resume, parametersOf([{ path: 'a', values: ['1', '2', '3', '4'] }]));
/** Longer than a block that is read, with characters of two bytes. */
const point = (i: number) =>
  ({ at: [i], rows: [], seeds: [], reasons: ['µ'.repeat(600_000)] }) as unknown as SweepPoint;

test('points come back in the order of the grid, without damaged lines', () => {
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
