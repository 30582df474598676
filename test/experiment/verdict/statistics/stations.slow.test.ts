/** Station metrics: which nodes they cover, which means exist, and waits by operation. */
import { describe, expect, test } from 'vitest';
import { summaryTables } from '../../../../reports/pages/summary.js';
import { writeTerminal } from '../../../../reports/pages/terminal.js';
import { effort } from '../../../support/effort.js';
import { parsed, type QueueText, queueText, resultOf, rowIn } from '../../../support/queues.js';

/** Metrics as the terminal prints them, with times in ms. */
function printed(of: QueueText): { readonly text: string; readonly statistic: (name: string) => number } {
  const result = resultOf(parsed(queueText(of)), 2);
  const blocks = summaryTables({ result, measures: [], theories: [] });
  const text = writeTerminal({ title: '', blocks }, { width: 100, color: false });
  const metric = (name: string) => {
    const found = new RegExp(` ${name} +([\\d.,]+)(?: (ns|µs|ms|s))?`).exec(text);
    if (found === null && name === 'queue length' && text.includes('that are 0 are omitted')) return 0;
    if (found === null) throw new Error(`no ${name} in\n${text}`);
    const unit = { ns: 1e-6, µs: 1e-3, ms: 1, s: 1000 }[found[2] ?? 'ms']!;
    return Number(found[1]!.replaceAll(',', '')) * unit;
  };
  return { text, statistic: metric };
}

describe('L = lambda W holds for the printed metrics of four nodes together', () => {
  const group = {
    count: 4,
    clients: ', balance: random',
    arrivals: 'poisson(2800/s)',
    duration: effort('4s', '20s'),
    warmUp: effort('1s', '4s'),
  };
  test.each([
    'discipline: fifo',
    'discipline: lifo',
    'discipline: random',
    'discipline: priority, priorities: [request]',
    'discipline: preemptive, priorities: [request]',
    'discipline: processor-sharing',
    'discipline: srpt',
    'queueLimit: 2',
    'queueLimit: 1, retries: unlimited, randomBackoff: exponential(1ms)',
  ])('%s', (station) => {
    const { text, statistic: metric } = printed({
      ...group,
      station: `${station}, service: exponential(1ms)`,
    });
    expect(text).toContain('server (4 nodes)');
    const perMs = metric('throughput') / 1000;
    expect((perMs * metric('response time mean')) / metric('in system')).toBeCloseTo(1, 1.5);
    if (metric('queue length') > 0)
      expect((perMs * metric('wait mean')) / metric('queue length')).toBeCloseTo(1, 1.5);
  });
});

test('the busiest node is reported if nodes differ', () => {
  const group = { count: 4, arrivals: 'poisson(700/s)' };
  expect(printed({ ...group, clients: ', balance: random' }).text).not.toContain('busiest');
  // A single sticky client sends all requests to one node.
  const uneven = printed({ ...group, clients: ', balance: sticky' });
  expect(uneven.statistic('in busiest node')).toBeCloseTo(uneven.statistic('in system'), 1);
});

test('the peak utilisation is reported if the load changes', () => {
  const peak = (arrivals: string) => {
    const { rows } = resultOf(parsed(queueText({ arrivals, duration: '60s' })), 1);
    return rowIn(rows, 'utilisation at peak', 'server')?.value;
  };
  const busy = peak('profile(0s 100/s, 20s 100/s, 20s 800/s, 30s 800/s, 30s 100/s)');
  expect(busy).toBeGreaterThan(0.75);
  expect(busy).toBeLessThan(1);
  // Control: the windows of a steady load differ, but only by chance.
  expect(peak('poisson(100/s)')).toBeUndefined();
});

describe('metrics that cannot be estimated', () => {
  const linesOf = (of: QueueText) =>
    printed({ warmUp: '0s', operations: 'a: 50%, b: 50%', ...of }).text.split('\n');

  test('share one line, and do not affect the others', () => {
    const lines = linesOf({ duration: '5s', arrivals: 'poisson(1500/s)' });
    expect(lines.filter((line) => line.includes('other metrics'))).toEqual([
      expect.stringMatching(/^ +all other metrics +growing$/),
    ]);
    expect(lines.some((line) => /utilisation +9\d/.test(line))).toBe(true);
  });

  test('have a line each if theory is shown, or if all can be estimated', () => {
    const short = linesOf({ duration: '2s', arrivals: 'poisson(900/s)' });
    expect(
      short.filter((line) => /^ +response time (mean|p50|p90|p99) +too short +\d/.test(line)),
    ).toHaveLength(4);
    expect(linesOf({ arrivals: 'poisson(300/s)' }).join('')).not.toContain('other metrics');
  });
});

describe('a mean that does not exist', () => {
  const of = (service: string, more = '') =>
    resultOf(parsed(queueText({ station: `service: "${service}"`, more })), 5);

  test('is reported as missing if service times have infinite variance', () => {
    const { rows, expectations } = of(
      'pareto(min=300us, shape=1.5)',
      'expect: [ mean(server.wait) < 1h, queue(server) < 1000000, p50(server.wait) < 1h ]',
    );
    for (const metric of ['wait', 'sojourn', 'queue length', 'in system'])
      expect(rowIn(rows, metric, 'server')).toMatchObject({ value: null, ciLow: null, missing: 'no mean' });
    expect(rowIn(rows, 'latency mean', 'users')).toMatchObject({ value: null, missing: 'no mean' });
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'fail', 'pass']);
  });

  test('control: a finite mean has a value, and an interval only if its variance is finite', () => {
    const heavy = rowIn(of('pareto(min=300us, shape=2.5)').rows, 'wait', 'server')!;
    expect(heavy.value).toBeGreaterThan(0);
    expect(heavy.ciLow).toBeNull();
    const truncated = rowIn(of('pareto(min=300us, shape=1.5, max=20ms)').rows, 'wait', 'server')!;
    expect(truncated.ciLow).not.toBeNull();
  });
});

describe('waits by operation', () => {
  test('are reported if clients have several operations, for any service order', () => {
    const text = { operations: 'short: 50%, long: 50%', more: 'expect: [ mean(server.wait.short) < 1s ]' };
    const { rows, expectations } = resultOf(parsed(queueText(text)), 2);
    expect(expectations[0]!.verdict).toBe('pass');
    const [all, short, long] = ['all', 'short', 'long'].map(
      (operation) => rowIn(rows, 'wait', 'server', { operation })!.value!,
    );
    expect(Math.min(short!, long!)).toBeLessThan(all!);
    expect(Math.max(short!, long!)).toBeGreaterThan(all!);
  });

  test('are also reported for processes whose work continues after other messages', () => {
    const text = queueText({ operations: 'short: 50%, long: 50%' })
      .replace('queueing/station', 'service')
      .replace(
        /params: \{.*\} \}/,
        'params: { cores: 8, operations: { short: [repeat 2: [compute 100us, wait 1ms]], long: [repeat 2: [compute 900us, wait 1ms]] } } }',
      );
    const { rows } = resultOf(parsed(text), 1);
    const responseTime = (operation: string) => rowIn(rows, 'sojourn', 'server cores', { operation })!.value!;
    expect(responseTime('short')).toBeLessThan(0.5);
    expect(responseTime('long')).toBeGreaterThanOrEqual(0.9);
  });
});
