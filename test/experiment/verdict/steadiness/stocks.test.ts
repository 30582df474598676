/** The stocks of a run, and which of them have not settled. */
import { describe, expect, test } from 'vitest';
import { windowStep } from '../../../../src/analysis/metrics/windows.js';
import type { Stock } from '../../../../src/analysis/record/stocks.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { findGrowth } from '../../../../src/experiment/verdict/steadiness/growth.js';
import { createObserved } from '../../../../src/experiment/verdict/steadiness/observations.js';
import { stream, times } from '../../../analysis/stats/experiments.js';
import { levels } from '../../../analysis/stats/queue-levels.js';
import { models, parsed, type QueueText, queueText } from '../../../support/queues.js';
import { S } from '../../../support/scenario.js';

const scenarioOf = (text: QueueText) => parsed(queueText({ duration: '40s', warmUp: '0s', ...text }));
const PLAIN = scenarioOf({});
const STEP_S = windowStep(PLAIN.duration) / S;

function tracked(levelAt: (second: number) => number, parts: Partial<Stock> = {}, scenario = PLAIN) {
  const observed = createObserved(scenario, new Map());
  const own = times(40 / STEP_S, (i) => levelAt((i + 1) * STEP_S));
  const stock: Stock = {
    group: 'server',
    name: 'servers',
    kind: 'queue',
    limit: Infinity,
    grain: 1,
    levels: own,
    ...parts,
  };
  observed.stocks.add({ stocks: [stock], faults: [], stopped: undefined });
  return { ...observed.stocks, drifts: () => findGrowth(observed).drifts };
}

const rising = (second: number) => 2 * second;

describe('a drift', () => {
  test('has its rate, and the time at which it reaches its limit', () => {
    const [drift] = tracked(rising, { kind: 'use', limit: 200 }).drifts();
    expect(drift!.perSecond).toBeCloseTo(2, 1);
    expect(drift!.reachedAt / S).toBeCloseTo(100, -1);
  });

  test('needs no limit only in a queue', () => {
    expect(tracked(rising).drifts()).toMatchObject([{ reachedAt: Infinity }]);
    expect(tracked(rising, { kind: 'use' }).drifts()).toEqual([]);
  });

  test('of a queue is limited by closed-loop clients, unless it has outgrown them', () => {
    const limitWith = (count: number) =>
      tracked(
        rising,
        {},
        scenarioOf({ arrivals: 'closed(think=1s)', clients: `, count: ${count}` }),
      ).drifts()[0]!.limit;
    expect([limitWith(500), limitWith(20)]).toEqual([500, Infinity]);
  });

  test('includes a backlog that builds up at once only if it remains', () => {
    const until = (end: number) =>
      tracked((second) => (second > 15 && second < end ? 200 : 1)).drifts().length;
    expect([until(33), until(41)]).toEqual([0, 1]);
  });

  test('is not found in a stock that fills at the start, or that only a fault has raised', () => {
    expect(tracked((second) => Math.min(50, 20 * second)).drifts()).toEqual([]);
    const paused = scenarioOf({ more: 'faults: [ { at: 5s, for: 27s, pause: server } ]' });
    const raised = (scenario = PLAIN) =>
      tracked((second) => Math.min(second, 32), { kind: 'use', limit: 99 }, scenario).drifts().length;
    expect([raised(paused), raised()]).toEqual([0, 1]);
  });

  // Each run lasts 2,000 service times, which is only ten correlation times at load 0.9.
  test.each([
    [0.5, 0, 0.01],
    [0.8, 0, 0.02],
    [0.9, 0, 0.06],
    [1.1, 0.95, 1],
  ])('is found in M/M/1 queues at load %d with a frequency from %d to %d', (load, least, most) => {
    const next = stream(`stocks/${load}`);
    const drifts = times(200, () => levels(next, load, 50)).flatMap((own) =>
      tracked((second) => own[Math.ceil(second) - 1]!).drifts(),
    );
    expect(drifts.length / 200).toBeGreaterThanOrEqual(least);
    expect(drifts.length / 200).toBeLessThanOrEqual(most);
  });
});

test('a period is not stationary if failures rise late, but it is if they fall or stay', () => {
  const isStationary = (share: number) =>
    tracked((second) => (second < 25 ? 0.1 : share), { kind: 'failures', grain: 0 }).isStationary();
  expect([0.3, 0.1, 0].map(isStationary)).toEqual([false, true, true]);
});

test('after a fault, a period is stationary if the stock has recovered or still falls, but not if it stays high', () => {
  const fault = {
    ...PLAIN,
    faults: parsed(`${queueText({ duration: '40s' })}\nfaults: [ { at: 10s, for: 5s, pause: server } ]`)
      .faults,
  };
  const isStationary = (after: (second: number) => number) =>
    tracked(
      (second) => (second <= 10 ? 10 : second <= 15 ? 100 : after(second)),
      { kind: 'use', limit: 200 },
      fault,
    ).isStationary();
  expect([() => 10, (second: number) => 100 - second, () => 60].map(isStationary)).toEqual([
    true,
    true,
    false,
  ]);
});

describe('the stocks of a run', () => {
  const stocksAt = (rate: number, station: string) => {
    const scenario = scenarioOf({
      station: `service: 1s, servers: 4, ${station}`,
      arrivals: `constant(${rate}/s)`,
    });
    const { stocks } = runOne(scenario, models, '1').summary;
    return Object.fromEntries(stocks.map(({ kind, limit, levels }) => [kind, [levels.at(-1), limit]]));
  };

  test('follow Little’s law, and leave out those that stay empty', () => {
    expect(stocksAt(2, '')).toEqual({ use: [2, 4], latency: [expect.closeTo(S, -8), Infinity] });
  });

  test('include the excess work in a queue, or as failures', () => {
    expect(stocksAt(8, 'queueLimit: 500').queue).toEqual([expect.closeTo(156, -1), 500]);
    expect(stocksAt(8, 'queueLimit: 2').failures![0]).toBeGreaterThan(0.3);
  });
});
