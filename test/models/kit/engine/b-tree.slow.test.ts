/** The B-tree and its disk agree with formulas that are computed here, independently of the engine's own. */
import { describe, expect, test } from 'vitest';
import { evaluated } from '../../../support/evaluated.js';
import { metered } from '../../../support/metered.js';

const PAGE = 8192;
const RECORD = 1000;

const textOf = (engine: string, rate: number, operation = 'write', seconds = 10) => `duration: ${seconds}s
nodes:
  db: { model: database, params: { service: 0ms, maxConnections: unlimited, engine: { kind: b-tree, fillFactor: 100%, ${engine} } }, disk: { sync: 0ms } }
clients:
  app: { target: db, arrivals: constant(${rate}/s), operations: { ${operation}: 100% }, keys: scan(1000) }`;

function measure(text: string, key: string) {
  const { values, theory, windows } = evaluated(text).record.measures.find((each) => each.key === key)!;
  return { mean: values.reduce((sum, each) => sum + each, 0) / values.length, theory: theory!, windows };
}

const expectWithin = (actual: number, expected: number, share: number) =>
  expect(Math.abs(actual / expected - 1), `${actual}, expected ${expected}`).toBeLessThan(share);

describe('amplification', () => {
  test.each([
    ['with full-page writes', true, 1 + (2 * PAGE) / RECORD],
    ['without them', false, 1 + PAGE / RECORD],
  ])('each write to a large tree costs a page, %s', (_, isFull, expected) => {
    const text = textOf(`stored: 1TB, cache: 1MiB, fullPageWrites: ${isFull}`, 200);
    const { mean, theory } = measure(text, 'write-amplification');
    expectWithin(mean, expected, 0.01);
    expectWithin(theory, expected, 0.01);
  });

  test('changes of the same page between two checkpoints share its write', () => {
    // There are two changes per page and checkpoint. The disk is so fast that a checkpoint takes no time.
    const disk = 'disk: { iops: 1M, bandwidth: 10GB/s }';
    const engine = `stored: ${500 * PAGE}B, checkpointTimeout: 2s, checkpointCompletionTarget: 0%, ${disk}`;
    const { mean, theory } = measure(textOf(engine, 500), 'write-amplification');
    const expected = 1 + (((1 - Math.exp(-2)) / 2) * 2 * PAGE) / RECORD;
    expectWithin(mean, expected, 0.02);
    expectWithin(theory, expected, 0.02);
  });

  test('a small maxWalSize causes more checkpoints, and therefore more page writes', () => {
    const at = (size: string) =>
      measure(textOf(`stored: ${500 * PAGE}B, maxWalSize: ${size}`, 300), 'write-amplification').mean;
    expect(at('4MiB')).toBeGreaterThan(3 * at('1GiB'));
  });

  test.each([
    ['25GB', 0.75],
    ['100GB', 0],
  ])('with a buffer pool of %s for 100GB, a lookup needs %d reads', (cache, expected) => {
    const { mean } = measure(textOf(`stored: 100GB, cache: ${cache}`, 300, 'read'), 'read-amplification');
    expect(Math.abs(mean - expected)).toBeLessThan(0.025);
  });
});

describe('burst credits', () => {
  const textAt = (rate: number) =>
    textOf(
      'stored: 1TB, cache: 1MiB, disk: { iops: 100, burstIops: 3000, burstCredits: 1000 }',
      rate,
      'read',
    );
  const endAt = (rate: number) => {
    const { windows } = measure(textAt(rate), 'burst-credits');
    const index = windows!.findIndex(({ count, sum }) => count > 0 && sum / count < 1);
    return index < 0 ? Infinity : (10 * index) / windows!.length;
  };

  test('they end after credits / (load - iops)', () => {
    expectWithin(endAt(300), 1000 / (300 - 100), 0.05);
  });

  test('negative control: they do not end below the sustained rate', () => {
    expect(endAt(90)).toBe(Infinity);
  });

  test('operations that use credits do not count as completed', () => {
    expectWithin(metered(textAt(150))['db disk']!.completed, 100, 0.03);
  });
});

describe('the sustainable write rate', () => {
  // A write reads a page and writes it back. The log takes its share of the bandwidth.
  const LIMIT = 1 / (2 / 500 + (RECORD + PAGE) / 125e6);
  const backlogAt = (share: number) =>
    metered(textOf('stored: 1TB, cache: 1GB, disk: { iops: 500 }', Math.round(share * LIMIT)))['db disk']!
      .waiting;

  test('above it, the backlog grows long before the first checkpoint', () => {
    expect(backlogAt(1.1)).toBeGreaterThan(200);
  });

  test('negative control: below it, there is no backlog', () => {
    expect(backlogAt(0.9)).toBeLessThan(3);
  });

  test.each([
    [0.9, 'pass'],
    [1.1, 'fail'],
  ])('with a small pool, evictions limit the clients to the same rate (load %d)', (share, verdict) => {
    const text = textOf('stored: 1TB, cache: 1MiB, disk: { iops: 500 }', Math.round(share * LIMIT));
    expect(evaluated(`${text}\nexpect: [ p90(app) < 300ms ]`).verdicts).toEqual([verdict]);
  });
});

test.each([
  ['0%', 'fail'],
  ['90%', 'pass'],
])('only an immediate checkpoint delays commits (checkpointCompletionTarget: %s)', (target, verdict) => {
  const engine = `cache: 20GB, checkpointTimeout: 4s, checkpointCompletionTarget: ${target}`;
  expect(evaluated(`${textOf(engine, 300)}\nexpect: [ p99(app) < 25ms ]`).verdicts).toEqual([verdict]);
});
