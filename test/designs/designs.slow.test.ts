/** Checks the answers for the files in `scenarios/designs` against the utilisation law and the fluid model of a burst. */
import { describe, expect, test } from 'vitest';
import { limitResult } from '../../src/analysis/results/limit.js';
import { result } from '../../src/analysis/results/result.js';
import { comparisonResult, sizingResult } from '../../src/analysis/results/sweep.js';
import { designs } from '../support/designs.js';
import { effort } from '../support/effort.js';
import { createTurns } from '../support/part.mjs';
import { load, pointOf, textOf } from '../support/small-scenario.js';

const { runCommand } = designs();
const run = (command: string, name: string, ...args: string[]) =>
  runCommand(command, textOf(`designs/${name}.yaml`), ...args);
const size = (name: string, vary: string, ...args: string[]) =>
  sizingResult.parse(run('size', name, '--vary', vary, '--runs', '5', ...args).json);

/** Expects a value within 5 % of the prediction, which ignores randomness and times of a few milliseconds. */
const expectNear = (found: number | null | undefined, predicted: number) =>
  expect(Math.abs(found! / predicted - 1)).toBeLessThan(0.05);

function compare(name: string, setting: string) {
  const { a, b } = comparisonResult.parse(run('compare', name, '--set', setting, '--runs', '1').json);
  const inBoth = (start: string) =>
    [a, b].map(({ expectations }) => expectations!.find(({ text }) => text.startsWith(start))!);
  return {
    valuesOf: (start: string) => inBoth(start).map(({ metric }) => metric!.value),
    verdictsOf: (start: string) => inBoth(start).map(({ verdict }) => verdict),
  };
}

const isInPart = createTurns();

describe('the photo feed', () => {
  /** A fifth of the traffic, on nodes with a fifth of the speed, has the same utilisation. */
  const SMALL = [
    'clients.users.arrivals=daily(400/s, peak=3, at=20:00)',
    'nodes.api.params.operations.view=[compute 20ms, call redis, if missing: [call postgres, call redis.fill]]',
    'nodes.api.params.operations.upload=[compute 20ms, call postgres, call redis.invalidate, publish uploads]',
    'clients.authors.arrivals=closed(think=1s)',
    'duration=15s',
    'nodes.redis.params.capacity=10k',
  ].flatMap((setting) => ['--set', setting]);

  test.runIf(effort(false, isInPart()))('needs a third pod for the requests that pass the CDN', () => {
    const { answer } = size('photo-feed', 'nodes.api.count=2..3', ...SMALL);
    expect(answer?.number).toBe(3);
    expectNear(answer?.load, ((1200 * (0.98 * 0.15 + 0.02) + 2) * 0.02) / 6);
  });

  test('hides an upload from its author only if the replicas lag', () => {
    const at = (applyTime: string) =>
      pointOf(
        'designs/photo-feed.yaml',
        {
          'clients.users.arrivals': 'poisson(100/s)',
          'nodes.redis.params.capacity': '10k',
          'nodes.postgres.params.applyTime': applyTime,
        },
        { runs: 1, expect: ['read-your-writes(authors)'] },
      ).verdict;
    expect([at('100us'), at('300ms')]).toEqual(['pass', 'fail']);
  });
});

describe('the URL shortener', () => {
  test.runIf(effort(false, isInPart()))(
    'needs a fourth server, because the work occupies 5.8 of the 6 cores of three',
    () => {
      const { answer } = size('url-shortener', 'nodes.api.count=3..4', '--set', 'duration=3s');
      expect(answer?.number).toBe(4);
      expectNear(answer?.load, (5000 * 0.0011 + 200 * 0.00155) / 8);
    },
  );

  test('loses a new link if it is invalidated in the cache instead of written', () => {
    const at = (step: string) =>
      pointOf(
        'designs/url-shortener.yaml',
        {
          'clients.visitors.arrivals': 'poisson(100/s)',
          'nodes.api.params.operations.shorten': `[call links, call redis.${step}]`,
        },
        { runs: 1, expect: ['read-your-writes(authors)'] },
      ).verdict;
    expect([at('write'), at('invalidate')]).toEqual(['pass', 'fail']);
  });
});

describe('the news feed', () => {
  /** A job makes 100 calls, each with a round trip of 0.5 ms and 20 µs of service. */
  const JOB_MS = 100 * 0.52;

  test('delays posts while the writers run the 200 jobs of a celebrity, unless posts have priority', () => {
    const { valuesOf } = compare('news-feed', 'order=first in, first out');
    const [priority, fifo] = valuesOf('lag(writers)');
    expectNear(fifo, (200 * JOB_MS) / 3);
    // With priority, the 10 ordinary posts per second run first. The celebrity's jobs get the remaining capacity.
    expectNear(priority, (200 * JOB_MS) / (3 - (10 * JOB_MS) / 1000));
    const [preferred, delayed] = valuesOf('p95(fan-out.done)');
    expect(delayed).toBeGreaterThan(40 * JOB_MS);
    expect(preferred).toBeLessThan(4 * JOB_MS);
  });

  test('needs three writers to run those jobs within 6 s, beside the ordinary posts', () => {
    const { answer } = size('news-feed', 'nodes.writers.count=2..3', '--set', 'duration=12s');
    expect(answer?.number).toBe(Math.ceil((200 * JOB_MS) / 6000 + (10 * JOB_MS) / 1000));
  });
});

describe('the notifications', () => {
  test('need a second mailer, because 20 mails per second of 508 ms each occupy 10.2 threads', () => {
    expect(size('notifications', 'nodes.mailers.count=1..2').answer?.number).toBe(2);
  });

  test('delay only mail, and send duplicates that a longer timeout avoids', () => {
    const { verdictsOf, valuesOf } = compare('notifications', 'mail timeout=5 s');
    expect(verdictsOf('no-duplicates(mailers)')).toEqual(['pass', 'fail']);
    // The fault lasts 30 s. A batch of text messages takes 100 ms.
    expect(valuesOf('lag(mailers)')[0]).toBeGreaterThan(25_000);
    expect(valuesOf('lag(texters)')[0]).toBeLessThan(10 * 100);
  });
});

describe('the ticket sale', () => {
  test('makes fans wait for the waiting room, and oversells without the lock', () => {
    const { verdictsOf, valuesOf } = compare('ticket-sale', 'clients.fans.transactions.buy=reserve(100)');
    expect(verdictsOf('never-oversold(seats)')).toEqual(['pass', 'fail']);
    expectNear(valuesOf('p99(fans)')[0], 0.99 * (10_000 / 300 - 10) * 1000);
  });

  test.runIf(effort(false, isInPart()))('needs the cores for the rate that the waiting room admits', () => {
    expect(size('ticket-sale', 'nodes.shop.count=2..3').answer?.number).toBe(Math.ceil((300 * 0.016) / 2));
  });

  test('absorbs the burst that the waiting room drains in 30 s, which is not a sustained load', () => {
    const { json } = run('limit', 'ticket-sale', '--runs', '5', '--precision', '10%');
    const { answer, resources, stability, burst_s } = limitResult.parse(json);
    const limit = 300 * (1 + 30 / 0.99 / 10);
    expect(answer?.number).toBeLessThan(limit);
    expect(answer?.number).toBeGreaterThan(0.9 * limit);
    expect(burst_s).toBeCloseTo(10, 1);
    expect([resources[0]!.group, stability]).toEqual(['waiting-room', undefined]);
  });

  test('checks nothing at a database that the purchases do not reach', () => {
    const text = textOf('designs/ticket-sale.yaml').replace(
      '\nnodes:',
      '\nnodes:\n  other: { model: database }',
    );
    const { status, json } = runCommand('run', text, '--set', 'expect=[never-oversold(other)]');
    expect(status).toBe(1);
    expect(result.parse(json).expectations).toMatchObject([
      { text: 'never-oversold(other)', verdict: 'fail', checked: 0 },
    ]);
    expect(load('designs/ticket-sale.yaml', { expect: '[never-oversold(shop)]' }).ok).toBe(false);
  });
});

describe('a burst of jobs that saturates the consumers of a queue', () => {
  const JOBS = `
duration: 10s
nodes:
  api:
    model: service
    params: { cores: 1, operations: { get: [compute exponential(10ms)], import: [call jobs] } }
  jobs: { model: messaging/queue, params: { consumers: workers, prefetch: 2 } }
  workers:
    model: service
    params: { threads: 1, operations: { import: [repeat 30: [call jobs.part]], part: [wait 100ms] } }
clients:
  users: { target: api, arrivals: poisson(30/s), operations: { get: 100% } }
  admin: { target: api, arrivals: "trace([1s])", operations: { import: 100% } }
expect: [p90(users) < 100ms, lag(workers) < 10s]
`;

  test('is the metric that size reports if every number of consumers passes', () => {
    const { json } = runCommand('size', JOBS, '--vary', 'nodes.workers.count=1..3');
    expect(sizingResult.parse(json).deciding).toBe('lag(workers) < 10s');
  });
});
