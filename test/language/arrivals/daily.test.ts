/** Daily traffic: its mean and peak, the times of its arrivals, and the clock that client groups share. */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../../models/index.js';
import { describeTraffic } from '../../../src/experiment/explain/traffic.js';
import { loadOf } from '../../../src/experiment/run/load.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { atan2, cos, sin } from '../../../src/kernel/math.js';
import { createStreams } from '../../../src/kernel/random.js';
import { DAY, type Daily, dailyRate } from '../../../src/language/arrivals/daily.js';
import { openLoop } from '../../../src/language/arrivals/index.js';
import { printScenario } from '../../../src/scenario/print.js';
import { parseVary, textOf } from '../../../src/scenario/vary.js';

const S = 1e9;
const HOUR = 3600 * S;

const models = new Map(builtinModels.map((model) => [model.name, model]));
const parse = (text: string) => parseScenario(text, { file: 'test.yaml', models });
const fileOf = (head: string, ...arrivals: string[]) => `${head}
nodes: { api: { model: service } }
clients:
${arrivals.map((each, i) => `  c${i}:\n    target: api\n    arrivals: ${each}`).join('\n')}`;
function scenarioOf(head: string, ...arrivals: string[]) {
  const parsed = parse(fileOf(head, ...arrivals));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

test('sine, cosine and arc tangent agree with those of the engine', () => {
  for (let x = -Math.PI / 2; x <= Math.PI / 2; x += 0.01) {
    expect(sin(x)).toBeCloseTo(Math.sin(x), 14);
    expect(cos(x)).toBeCloseTo(Math.cos(x), 14);
    expect(atan2(3 * Math.sin(x), 3 * Math.cos(x))).toBeCloseTo(x, 14);
  }
});

describe.each([1, 1.5, 3, 20])('with a peak factor of %d', (peak) => {
  const arrivals: Daily = { kind: 'daily', mean: 500, peak, at: 20 * HOUR, day: 48 * S, start: 0 };

  test('the mean, the maximum and the minimum of the rate are exact', () => {
    const rates = Array.from({ length: 4800 }, (_, i) => dailyRate(arrivals, (i * S) / 100));
    expect(rates.reduce((sum, rate) => sum + rate) / rates.length).toBeCloseTo(500, 6);
    expect([Math.max(...rates), rates[4000]]).toEqual([500 * peak, 500 * peak]);
    expect(Math.min(...rates)).toBeCloseTo(500 / peak, 6);
  });

  test('each arrival of a real day is within a nanosecond of the closed form', () => {
    const perDay = 20_000;
    const next = openLoop({ ...arrivals, mean: perDay / 86_400, at: 0, day: DAY }, () => 1 - Math.exp(-1));
    let error = 0;
    let traffic = 0;
    for (let i = 0, at = 0; i < perDay - 1; i++) {
      at = next(at)!;
      traffic += 1 / perDay;
      const angle = Math.PI * traffic;
      error = Math.max(
        error,
        Math.abs(at - (DAY * Math.atan2(Math.sin(angle) / peak, Math.cos(angle))) / Math.PI),
      );
    }
    expect(error).toBeLessThan(1.5);
  });

  test('the arrivals follow the rate in every hour of two days', () => {
    const next = openLoop(arrivals, createStreams('1').named('arrivals'));
    const counts = new Array<number>(48).fill(0);
    for (let at = next(0)!; at < 96 * S; at = next(at)!) counts[Math.floor(at / (2 * S))]!++;
    const chiSquare = (of: Daily) =>
      counts.reduce((sum, count, hour) => {
        const parts = Array.from({ length: 100 }, (_, i) => dailyRate(of, (hour + (i + 0.5) / 100) * 2 * S));
        const expected = parts.reduce((total, rate) => total + rate / 50, 0);
        return sum + (count - expected) ** 2 / expected;
      }, 0);
    // The 99.9 % quantile of the chi-square distribution with 48 degrees of freedom.
    expect(chiSquare(arrivals)).toBeLessThan(84);
    expect(chiSquare({ ...arrivals, peak: 1.15 * peak })).toBeGreaterThan(84);
  });
});

describe('the clock', () => {
  test.each([
    ['duration: 70s\nwarmUp: 10s', ['daily(2000/s, peak=3, at=20:00)'], '19:59:30 to 20:00:30, at 6,000/s'],
    ['duration: 1h', ['daily(90/s, peak=3, at=20h, start=7:30)'], '07:30 to 08:30, at 30/s to 30.1/s'],
    [
      'duration: 20min',
      ['daily(90/s, peak=3, at=20h, day=10min)'],
      '2 days from 08:00, with a day compressed',
    ],
    ['duration: 2h', ['daily(90/s, peak=2, at=18h)', 'daily(90/s, peak=2, at=20h)'], '18:00 to 20:00'],
  ])('%j with %j', (head, arrivals, text) => {
    expect(describeTraffic(scenarioOf(head, ...arrivals))).toContain(text);
  });

  test('is the same for all client groups', () => {
    const { clients } = scenarioOf('', 'daily(9/s, peak=2)', 'daily(9/s, peak=2, day=60s, start=3h)');
    expect(clients[0]!.arrivals).toMatchObject({ day: 60 * S, start: 3 * HOUR, at: DAY / 2 });
  });

  test('is printed only if the printed file would otherwise start at another time', () => {
    const scenario = scenarioOf('duration: 60s', 'daily(9/s, peak=2, at=20h)');
    expect(printScenario(scenario, models)).toContain('daily(9/s, peak=2, at=20:00)');
    const shortened = printScenario({ ...scenario, duration: 90 * S }, models);
    expect(shortened).toContain('daily(9/s, peak=2, at=20:00, start=19:59:30)');
    expect(parse(shortened)).toMatchObject({
      scenario: { clients: [{ arrivals: scenario.clients[0]!.arrivals }] },
    });
  });
});

test.each([
  ['', ['daily(9/s)'], 'missing: peak'],
  ['', ['daily(9/s, peak=0.5)'], 'peak is the highest rate divided by the mean rate'],
  ['', ['daily(9/s, peak=2, at=20:75)'], 'write 8 pm as 20:00 or 20h'],
  ['', ['daily(9/s, peak=2, day=1h)', 'daily(9/s, peak=2, day=2h)'], 'state day only once'],
  ['warmUp: mser-5', ['daily(9/s, peak=2, day=60s)'], 'mser-5 needs a constant load'],
])('%j with %j is an error with a hint', (head, arrivals, hint) => {
  expect(parse(fileOf(head, ...arrivals))).toMatchObject({
    problems: [{ hint: expect.stringContaining(hint) }],
  });
});

test('searches over the load scale the mean, and keep the peak factor and the times', () => {
  const text = 'daily(100/s, peak=3, at=20:00, day=10min)';
  const load = loadOf(scenarioOf('duration: 10min', text))!;
  expect([load.stated, load.peakAt]).toEqual([300, 300 * S]);
  expect(load.settingsAt(600)[0]!.value).toBe(text.replace('100/s', '200/s'));
  const varied = parseVary('clients.c0.arrivals', () => ({ text }));
  expect(varied.ok && textOf(varied.value, 200)).toBe(text.replace('100/s', '200/s'));
});
