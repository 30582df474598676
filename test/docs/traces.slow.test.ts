/** Follows the tutorial on traces, and compares its predictions with the measurements of the real system. */
import { afterAll, describe, expect, test } from 'vitest';
import { mismatches, runAll, unwrapped } from '../support/documents.js';
import { effort } from '../support/effort.js';
import { projectOutside } from '../support/outside.js';

const WITHOUT = ['fast-check', 'vitest'];

describe('the tutorial on traces', () => {
  const project = projectOutside({ without: WITHOUT, isPacked: true });
  afterAll(project.remove);
  const ran = runAll('docs/tutorials/import-traces.md', project, {
    shorter: { 'poisson(135/s)': '--set duration=80s --set warmUp=10s' },
  });
  const numbersIn = (step: number, pattern: RegExp) =>
    pattern.exec(unwrapped(ran[step]!))!.slice(1).map(Number);
  const MEAN = /mean latency of users is between ([\d.]+) ms and ([\d.]+) ms/;

  test('each command prints what the page shows, with the expected exit code', () => {
    expect(mismatches(ran)).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([0, 0, 0, 2, 0]);
  });

  test('at 50 % load, the mean is within 10 % of the measured one, and the p99 within 20 %', () => {
    for (const end of numbersIn(2, MEAN)) expect(Math.abs(end / 48.8 - 1)).toBeLessThan(0.1);
    expect(Math.abs(numbersIn(2, /p99\(users\) < 410ms (\d+) ms/)[0]! / 223 - 1)).toBeLessThan(0.2);
  });

  test.runIf(effort(false, true))(
    'at 90 % load, the interval of the mean contains both measurements, and spans a factor of at most 3',
    () => {
      const [low, high] = numbersIn(3, MEAN) as [number, number];
      expect([low < 122, high > 130, high <= 3 * low]).toEqual([true, true, true]);
    },
  );
});
