/** The charts that real sweeps, comparisons and searches write must agree with the results beside them. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { legibleWidth } from '../../../reports/pages/phone.js';
import { foretellIn } from '../../support/foretell.js';
import { disagreements, pointProblems } from './agreement.js';
import { rowsIn } from './contract.js';
import { legibilityProblems } from './legibility.js';

const DESIGNS = {
  // At the highest load, the runs are too few for the row of the p99.9, but enough to decide its bound.
  queue: `duration: 100s
warmUp: 5s
runs: 3
nodes: { api: { model: service, params: { cores: 2, threads: 500, operations: [ compute exponential(20ms) ] } } }
clients: { users: { target: api, arrivals: poisson(50/s) } }
expect: [ p99(users) < 200ms, p99.9(users) < 300ms ]`,
  crash: `duration: 30s
runs: 3
nodes: { api: { model: service, count: 3, params: { cores: 2, operations: [ compute exponential(5ms) ] } } }
clients: { users: { target: api, arrivals: poisson(50/s), attempts: 1 } }
faults: [ { at: 10s, for: 10s, crash: api/1, pinned: true } ]
expect: [ availability(users) > 95%, p90(users) < 50ms in every 10s ]`,
  mail: `duration: 100s
warmUp: 10s
runs: 4
nodes:
  emails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 1, operations: [ wait 300ms ] } }
clients: { app: { target: emails, arrivals: poisson(5/s) } }
expect: [ lag(emails) < 5s ]`,
};

const folder = mkdtempSync(join(tmpdir(), 'foretell-studies-'));
afterAll(() => rmSync(folder, { recursive: true }));

function written(command: string) {
  const [verb, name, ...options] = command.split(' ');
  writeFileSync(join(folder, `${name}.yaml`), DESIGNS[name]);
  const { stderr } = foretellIn(folder)(verb, `${name}.yaml`, ...options, '--jobs', '1');
  expect(stderr).toBe('');
  const latest = join(folder, 'out', name, 'latest');
  const read = (path: string) => readFileSync(join(latest, path), 'utf8');
  const names = readdirSync(join(latest, 'charts')).flatMap((file) => /^(.*)\.svg$/.exec(file)?.[1] ?? []);
  return {
    result: JSON.parse(read('result.json')),
    // These show one run, and are checked with the charts of runs.
    charts: names
      .filter((chart) => !/^(system-graph|critical-path)/.test(chart))
      .map((chart) => ({
        spec: JSON.parse(read(`charts/${chart}.vl.json`)),
        svg: read(`charts/${chart}.svg`),
      })),
    phoneSvgs: [...read('report.html').matchAll(/<img class="phone"[^>]* src="[^,]*,([^"]*)"/g)].map(
      ([, source]) => decodeURIComponent(source.replaceAll('&#39;', "'")),
    ),
  };
}

test.each([
  'sweep queue --set clients.users.arrivals=poisson(20/s..90/s:3)',
  'sweep crash --vary clients.users.attempts=1,2,3',
  'sweep mail --vary nodes.mailer.count=2,3,4',
  'size queue --vary nodes.api.params.cores=1..4',
  'size mail --vary nodes.mailer.count=1..4',
  'limit queue',
  'compare crash --set clients.users.attempts=2',
])('the charts of %s agree with the result, and are legible on a page and on a phone', (command) => {
  const { result, charts, phoneSvgs } = written(command);
  expect(charts.length).toBeGreaterThan(0);
  for (const { spec, svg } of charts)
    expect([
      ...disagreements(spec, result, { ...result.crossing, unit: result.parameter?.unit }),
      ...pointProblems(spec, result),
      ...legibilityProblems(svg),
    ]).toEqual([]);
  expect(phoneSvgs.length).toBeGreaterThanOrEqual(charts.length);
  expect(phoneSvgs.flatMap((svg) => legibilityProblems(svg, true))).toEqual([]);
  expect(Math.max(...phoneSvgs.map(legibleWidth))).toBeLessThanOrEqual(390);
});

test('a heat map colours each cell as its verdict says', () => {
  const { result, charts } = written(
    'sweep queue --vary nodes.api.params.cores=2,3 --set clients.users.arrivals=poisson(60/s..90/s:4) --set expect=[p99(users)<200ms]',
  );
  const tiles = charts.flatMap(({ spec }) => rowsIn<{ x: string; y: string; kind: string }>(spec, 'kind'));
  const kinds = { pass: /within/, inconclusive: /open|empty/, fail: /over/ };
  const verdicts = result.points.map(({ at, expectations: [{ verdict }] }) => {
    const values = at.map((index: number, i: number) => `${result.parameters[i].values[index].number}`);
    expect(tiles.find(({ x, y }) => values.includes(x) && values.includes(y))!.kind).toMatch(kinds[verdict]);
    return verdict;
  });
  expect(new Set(verdicts).size).toBe(3);
});

test('control: a point that leaves its row, and a failing point that is left out, are noticed', () => {
  const { result, charts } = written('sweep queue --set clients.users.arrivals=poisson(20/s..90/s:3)');
  const [text] = charts.map(({ spec }) => JSON.stringify(spec)).filter((each) => each.includes('"p99.9"'));
  const problemsWith = (from: RegExp, to: string) =>
    pointProblems(JSON.parse(text.replace(from, to)), result);
  expect(problemsWith(/("series":"p99","x":55,"value":)/g, '$11')).toEqual([
    expect.stringContaining('p99 at 55'),
  ]);
  expect(problemsWith(/("series":"p99.9","x":90,"value":)[\d.]+/g, '$1null')).toEqual([
    expect.stringContaining('p99.9 at 90'),
  ]);
});
