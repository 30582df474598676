/**
 * The model reproduces two published results: the probability of split votes, and the downtime after a leader crash.
 *
 * Runs the gallery scenarios at reduced size, with fixed seeds.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { raft } from '../../../models/consensus/raft.js';
import { type Models, simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';

const models: Models = new Map<string, AnyModel>([[raft.name, raft]]);

/** The samples of one measure by group, over the given seeds. */
function measure(
  file: string,
  name: string,
  seeds: readonly string[],
): ReadonlyMap<string, readonly number[]> {
  const path = `scenarios/consensus/${file}`;
  const text = readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  const parsed = parseScenario(text, { file: path, models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const metrics = new Map<string, number[]>();
  for (const seed of seeds) {
    const { record } = simulate(parsed.scenario, models, { seed });
    expect(record.violations).toEqual([]);
    for (const { group, name: measured, values } of record.measures) {
      if (measured === name) metrics.set(group, [...(metrics.get(group) ?? []), ...values]);
    }
  }
  return metrics;
}

/**
 * Four servers time out uniformly over a range; three votes win. Votes split if two more time out before the
 * first one's request arrives: the spacing of the first and third order statistic of four is Beta(2, 3).
 */
const chanceOfSplit = (ratio: number) => ratio * ratio * (6 - 8 * ratio + 3 * ratio * ratio);

/** The distance between an observed fraction and a probability, in standard errors. */
function distance(outcomes: readonly number[], chance: number): number {
  const share = outcomes.reduce((sum, split) => sum + split, 0) / outcomes.length;
  return Math.abs(share - chance) / Math.sqrt((chance * (1 - chance)) / outcomes.length);
}

const LEVEL_0_001 = 3.29;

test('the probability of a split vote matches order statistics (dissertation §9.2)', () => {
  const splits = measure('raft-split-votes.yaml', 'failovers whose first vote was split', ['1', '2', '3']);
  for (const percent of [5, 10, 20, 30, 50]) {
    const outcomes = splits.get(`ratio-${percent}pct`)!;
    expect(outcomes.length).toBeGreaterThan(700);
    expect(distance(outcomes, chanceOfSplit(percent / 100))).toBeLessThan(LEVEL_0_001);
  }
  // Control: half the latency is rejected.
  expect(distance(splits.get('ratio-20pct')!, chanceOfSplit(0.1))).toBeGreaterThan(LEVEL_0_001);
});

test('time without a leader falls with the spread of timeouts as in figure 16 (§9.3)', () => {
  const times = measure('raft-election-time.yaml', 'time to replace a crashed leader', ['1', '2']);
  const ms = (group: string) =>
    times
      .get(group)!
      .map((ns) => ns / 1e6)
      .sort((a, b) => a - b);
  const median = (group: string) => ms(group)[Math.floor(ms(group).length / 2)]!;
  // The paper reports a median of 287 ms with a spread of 5 ms.
  expect(median('spread-5ms')).toBeGreaterThan(230);
  expect(median('spread-5ms')).toBeLessThan(340);
  expect(median('spread-10ms')).toBeLessThan(median('spread-5ms') / 1.5);
  // With a spread of 50 ms, no trial in the paper takes much longer than half a second.
  expect(ms('spread-50ms').length).toBeGreaterThan(450);
  expect(ms('spread-50ms').at(-1)).toBeLessThan(600);
  // A larger spread than needed only lengthens the wait.
  expect(median('spread-150ms')).toBeGreaterThan(median('spread-50ms'));
});
