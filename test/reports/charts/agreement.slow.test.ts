/** Charts that once disagreed with their results, and the negative controls of the check that all scenarios get. */
import { describe, expect, test } from 'vitest';
import type { Spec } from '../../../reports/charts/index.js';
import { latencyCurves } from '../../../reports/charts/latency-curves.js';
import { limit } from '../../../reports/charts/limit.js';
import { sizing as sizingChart } from '../../../reports/charts/sizing.js';
import { createRenderer } from '../../../reports/pages/render.js';
import type { LimitResult } from '../../../src/analysis/results/limit.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { advised } from '../../support/advice.js';
import { once } from '../../support/once.js';
import { textOf } from '../../support/small-scenario.js';
import { sizing } from '../pages/fixture-decisions.js';
import { disagreements, markProblems, titleIn } from './agreement.js';
import { problemsOfChart, problemsOfRun, specsOf } from './check.js';
import { rowsIn, subtitleOf } from './contract.js';
import { legibilityProblems, textsIn } from './legibility.js';

const renderer = await createRenderer();
const drawnTexts = async (spec: Spec) => textsIn(await renderer.svg('chart', spec)).map(({ text }) => text);
const run = (text: string) => advised(text, {}, { advice: false });

const cached = once(() =>
  run(`
duration: 12s
warmUp: 1s
runs: 4
nodes:
  api:
    model: service
    params: { operations: { view: [ call cache, wait exponential(10ms) ], edit: [ call cache, wait exponential(11ms) ] } }
    calls: { cache: { fallback: value(null) } }
  cache: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: api, arrivals: poisson(200/s), operations: { view: 50%, edit: 50% } } }
faults: [ { at: 5s, for: 2s, crash: cache } ]
expect:
  - p99(users.view) < 200ms
  - p99(users.edit) < 205ms
  - p99(users) < 210ms in every 5s`),
);

const plain = (clients: string, bound: string) =>
  run(`
duration: 10s
warmUp: 1s
runs: 3
nodes: { api: { model: service, params: { operations: [ wait exponential(30us) ] } } }
clients: { users: { target: api, arrivals: poisson(300/s)${clients} } }
expect: [ ${bound} ]`);

test('fallback responses are no failures, and the lanes go on through the fault', async () => {
  const spec = specsOf(await cached()).get('operations')!;
  expect(titleIn(spec)).toMatch(/^None of .* fails or times out; \d+ get a fallback response$/);
  const bars = rowsIn<{ lane: string; to_s: number }>(spec, 'lane');
  expect(Math.max(...bars.map(({ to_s }) => to_s))).toBeCloseTo(
    Number(/to ([\d.]+) s/.exec(titleIn(spec))![1]),
    2,
  );
});

describe('the tail chart', () => {
  test('has the interval of each curve, and close bounds with their values and separate labels', async () => {
    const data = await cached();
    for (const { rows } of latencyCurves(data).curves)
      expect(rows.find(({ quantile }) => quantile === 0.9)!.low).toBeGreaterThan(0);
    expect(await drawnTexts(specsOf(data).get('latency-percentiles')!)).toEqual(
      expect.arrayContaining(
        [
          /^users.view p99: [\d.]+ ms, bound 200 ms$/,
          /^users.edit p99: .* 205 ms$/,
          /worst 5s: .* 210 ms$/,
        ].map((pattern) => expect.stringMatching(pattern)),
      ),
    );
    expect(await problemsOfRun(data)).toEqual([]);
  });

  test('goes on to a bounded percentile whose neighbours have no value', async () => {
    const whole = await cached();
    const data = {
      ...whole,
      latencyPercentiles: whole.latencyPercentiles.filter(({ quantile }) => quantile <= 0.9),
    };
    const { value, ciLow, ciHigh } = data.result.expectations[0]!.metric!;
    const { rows } = latencyCurves(data).curves.find(({ name }) => name === 'users.view')!;
    expect(rows.at(-1)).toMatchObject({ quantile: 0.99, latency_ms: value, low: ciLow, high: ciHigh });
  });

  test.each([
    ['', 'p99(users) < 1s', ['users']],
    ['', 'p99(users.read) < 1s', ['users.read']],
    [', operations: { read: 50%, write: 50% }', 'p99(users) < 1s', ['users']],
    [', operations: { read: 50%, write: 50% }', 'availability(users) > 9%', ['users.read', 'users.write']],
  ])(
    'has lines only for what is bounded, or else for named operations, with "%s" and %s',
    async (clients, bound, names) => {
      const { curves } = latencyCurves(await plain(clients, bound));
      expect(curves.map(({ name }) => name)).toEqual(names);
    },
  );

  test('leads with the bound that fails, and says if a value covers only a part of the run', async () => {
    const data = await run(`
nodes: { api: { model: service, params: { operations: { view: [ wait 5ms ], buy: [ call pay ] } } }, pay: { model: service, params: { operations: [ wait exponential(20ms) ] } } }
clients: { users: { target: api, arrivals: poisson(60/s), operations: { view: 50%, buy: 50% } } }
faults: [ { at: 20s, for: 20s, slow: pay, by: 10 } ]
expect: [ p90(users.view) < 60ms, p90(users.buy) < 100ms in every 10s ]`);
    const spec = specsOf(data).get('latency-percentiles')!;
    expect(titleIn(spec)).toMatch(/^p90\(users.buy\) in the worst 10s is .*, above the bound of 100 ms$/);
    expect(await drawnTexts(spec)).toContainEqual(
      expect.stringMatching(/^users.view p90 from 20 s to 4\d s: /),
    );
  });

  test('has a unit in each label of its axis', async () => {
    const texts = await drawnTexts(specsOf(await plain('', 'p99(users) < 1s')).get('latency-percentiles')!);
    expect(texts).toEqual(expect.arrayContaining(['10 ms', '1 s']));
    expect(texts.filter((text) => /^[\d.,]+$/.test(text))).toEqual([]);
  });
});

test('with a few very different runs, the interval of the p99 ends at the measured p60, above the median', async () => {
  const set = {
    'clients.users.arrivals': 'poisson(950/s)',
    runs: '3',
    duration: '20s',
    warmUp: '5s',
    expect: '[]',
  };
  const { result, latencyPercentiles } = await advised(textOf('designs/web-stack.yaml'), set, {
    advice: false,
  });
  const tail = result.rows.find(({ metric, quantile }) => metric === 'latency' && quantile === 0.99)!;
  expect(tail.ciLow).toBe(latencyPercentiles.find(({ quantile }) => quantile === 0.6)!.latency_ms);
  const lows = latencyPercentiles.flatMap(({ operation, quantile, ciLow_ms }) =>
    operation === 'all' && quantile >= 0.5 ? (ciLow_ms ?? []) : [],
  );
  expect(Math.min(...lows)).toBe(lows[0]);
});

/** A search in which 13,000/s passes, the next loads are inconclusive, and 18,400/s fails. */
function wideLimit(): LimitResult {
  const base = sizing();
  const step = (number: number, verdict: 'pass' | 'fail' | 'inconclusive', value: number) => ({
    ...base.answer!,
    number,
    text: `${number}/s`,
    verdict,
    value,
    ciLow: 0.9 * value,
    ciHigh: 1.1 * value,
  });
  const variants = [step(13_000, 'pass', 27), step(15_000, 'inconclusive', 85), step(18_400, 'fail', 140)];
  return {
    ...base,
    kind: 'limit',
    goal: 'largest',
    parameter: { path: 'load', label: 'load', unit: '1/s' },
    load: { unit: '1/s', stated: 15_000, held: 13_000 },
    resources: [{ group: 'api', resource: 'cores', size: 4, utilisation: 0.76, fullAt: null }],
    variants,
    answer: variants[0]!,
    nextCheaper: variants[1]!,
    crossing: { low: 13_000, high: 18_400, estimate: 17_100 },
  };
}

test('the capacity chart draws the limit where its title puts it, and shades the interval', async () => {
  const result = wideLimit();
  const spec = limit.spec(result);
  expect(`${titleIn(spec)} ${subtitleOf(spec)}`).toMatch(/at about 17,100\/s.*Busiest at 13,000\/s/);
  expect(rowsIn<{ label: string }>(spec, 'label')).toContainEqual(
    expect.objectContaining({ x: 17_100, label: 'limit ≈ 17,100/s' }),
  );
  expect(rowsIn(spec, 'until' as never)).toEqual([{ x: 13_000, until: 18_400 }]);
  expect([
    ...disagreements(spec, result, { ...result.crossing, unit: '1/s' }),
    ...legibilityProblems(await renderer.svg('limit', spec)),
  ]).toEqual([]);
  // Without an estimate, nothing is called the limit.
  const open = limit.spec({ ...result, crossing: { ...result.crossing!, estimate: null } });
  expect((await drawnTexts(open)).filter((text) => /^(limit|passes)/.test(text))).toContain(
    'passes: 13,000/s',
  );
  expect(JSON.stringify(open)).not.toContain('limit ≈');
});

test('the chart of a size does not call a value the smallest that meets the SLO if smaller ones are undecided', () => {
  const result = sizing();
  const open = { ...result, nextCheaper: { ...result.nextCheaper!, verdict: 'inconclusive' as const } };
  expect(titleIn(sizingChart.spec(result))).toContain('smallest value that meets');
  expect(titleIn(sizingChart.spec(open))).toContain('smallest value that is shown to meet');
});

describe('control: the check notices', () => {
  const edited = (spec: Spec, from: RegExp, to: string): Spec =>
    JSON.parse(JSON.stringify(spec).replace(from, to));

  test.each([
    [
      'a wrong number in a title',
      'system-graph',
      /(The request rate of users is )\d+/,
      '$1987',
      /has no 987\/s/,
    ],
    [
      'the bound of another expectation',
      'latency-percentiles',
      /bound of 200 ms/,
      'bound of 205 ms',
      /no expectation says/,
    ],
    ['a wrong verdict', 'latency-percentiles', /within the bound/, 'above the bound', /no expectation says/],
    [
      'a bound in the wrong place',
      'latency-percentiles',
      /"bound":200/,
      '"bound":190',
      /mark of the bound 190/,
    ],
    [
      'a curve that leaves its row',
      'latency-percentiles',
      /("quantile":0.9,"latency_ms":)/,
      '$11',
      /differs from its row/,
    ],
    [
      'a curve that falls',
      'latency-percentiles',
      /("quantile":0.7,"latency_ms":)/,
      '$19',
      /percentiles at .* fall/,
    ],
    [
      'a line outside its band',
      'latency-distribution',
      /("quantile":0.7,[^}]*"low":)/,
      '$19',
      /outside its band/,
    ],
    ['failures that the result lacks', 'operations', /None of/, '259 of', /the result has no errors/],
    [
      'overlapping labels',
      'latency-percentiles',
      /(bound 20\d ms","x":)[\d.]+,"y":[\d.]+/g,
      '$150,"y":50',
      /overlaps/,
    ],
    [
      'a unit in the title of an axis',
      'latency-percentiles',
      /"title":"latency/g,
      '"title":"latency (ms)',
      /have no unit/,
    ],
    [
      'small labels',
      'latency-percentiles',
      /"labelFontSize":12/,
      '"labelFontSize":6',
      /texts of [56]\.\d px/,
    ],
  ])('%s', async (_, name, from, to, problem) => {
    const data: ReportData = await cached();
    const spec = edited(specsOf(data).get(name)!, from, to);
    expect(await problemsOfChart(name, spec, data)).toContainEqual(expect.stringMatching(problem));
  });

  test('a limit that is drawn at the answer', () => {
    const spec = edited(limit.spec(wideLimit()), /"x":17100/g, '"x":13000');
    expect(markProblems(spec, wideLimit())).toEqual([expect.stringContaining('stands at 13000')]);
  });

  test('a band of the p99 below the p50', () => {
    const values = (low: number) => [
      { series: 'p50', x: 950, value: 9 },
      { series: 'p99', x: 950, value: 80, low, high: 160 },
    ];
    expect([9, 4].map((low) => markProblems({ data: { values: values(low) } }, {}).length)).toEqual([0, 1]);
  });

  test('a label outside the picture', () => {
    const svg =
      '<svg viewBox="0 0 100 50"><g transform="translate(60,0)"><text transform="translate(20,20)" font-size="12px">a label</text></g></svg>';
    expect(legibilityProblems(svg)).toEqual(['"a label" is cut off']);
  });
});
