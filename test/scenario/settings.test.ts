/**
 * A value that is set by its path is parsed as if it were in the file. Errors point into the setting.
 *
 * Review the golden file by reading it. To update it, run `npx vitest run … -u` and read the diff.
 */
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/host/builtin.js';
import { formatProblems } from '../../src/scenario/format-problems.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import type { Override } from '../../src/scenario/settings.js';
import { models } from './models.js';

const FILE = `
name: Base
duration: 20s
nodes:
  db: { model: consensus/raft, count: 3 }
clients:
  app: { target: db, arrivals: poisson(100/s) }
faults:
  - { at: 5s, for: 2s, crash: db/3 }
expect: [ availability(app) > 50% ]
`;

const parse = (settings: readonly Override[], text = FILE) =>
  parseScenario(text, { file: 'base.yaml', models, settings });

function read(settings: readonly Override[], text = FILE): Scenario {
  const parsed = parse(settings, text);
  if (!parsed.ok) throw new Error(formatProblems(parsed.problems, text));
  return parsed.scenario;
}

const set = (path: string, value: string): Override => ({ path, value });

test.each([
  ['nodes.db.count', '5', FILE.replace('count: 3', 'count: 5')],
  ['clients.app.arrivals', 'poisson(7/s)', FILE.replace('100/s', '7/s')],
  ['duration', '1min', FILE.replace('20s', '60s')],
  [
    'network.latency',
    'lognormal(p50=1ms, p99=5ms)',
    `${FILE}network: { latency: "lognormal(p50=1ms, p99=5ms)" }\n`,
  ],
  ['nodes.db.params.heartbeat', '20ms', FILE.replace('count: 3', 'count: 3, params: { heartbeat: 20ms }')],
  ['nodes.db.params.preVote', 'false', FILE.replace('count: 3', 'count: 3, params: { preVote: false }')],
  ['nodes.db.disk.sync', '3ms', FILE.replace('count: 3', 'count: 3, disk: { sync: 3ms }')],
  ['faults.0.for', '3s', FILE.replace('for: 2s', 'for: 3s')],
  ['faults[0].crash', 'db/1', FILE.replace('crash: db/3', 'crash: db/1')],
  ['faults.1', '{ at: 9s, pause: db/2 }', FILE.replace('db/3 }\n', 'db/3 }\n  - { at: 9s, pause: db/2 }\n')],
  ['expect', '[]', FILE.replace('[ availability(app) > 50% ]', '[]')],
  ['expect.0', '"error-rate(app) < 1%"', FILE.replace('availability(app) > 50%', 'error-rate(app) < 1%')],
])('%s=%s is equivalent to a file with that value', (path, value, same) => {
  expect(read([set(path, value)])).toEqual(read([], same));
  expect(read([set(path, value)])).not.toEqual(read([])); // negative control
});

test('later settings apply on top of earlier ones', () => {
  const settings = [set('network.latency', '5ms'), set('network.loss', '1%'), set('network.latency', '7ms')];
  expect(read(settings)).toEqual(read([], `${FILE}network: { latency: 7ms, loss: 1% }\n`));
});

test('a literal is a string, whatever it looks like', () => {
  const literal: Override = { path: 'question', value: '3: [', literal: true };
  expect(read([literal]).question).toBe('3: [');
});

/** Common mistakes in settings. */
const WRONG: readonly (readonly Override[])[] = [
  [set('clients.app.arrivals', 'poison(3/s)')],
  [set('clients.ap.arrivals', 'poisson(3/s)')],
  [set('nodes.srv.count', '3')],
  [set('nodes.db.cuont', '3')],
  [set('nodes.db.params.hartbeat', '3ms')],
  [set('nodes.db.parms.heartbeat', '3ms')],
  [set('netwrk.latency', '3ms')],
  [set('nodes.db.count', '0')],
  [set('nodes.db.count', '2.5')],
  [set('duration', '20')],
  [set('duration.x', '20s')],
  [set('nodes.db.count.x', '3')],
  [set('faults.3.for', '3s')],
  [set('faults.first.for', '3s')],
  [set('nodes..count', '3')],
  [set('network.latency', '')],
  [set('network.latency', 'lognormal(p50=1ms, q99=5ms)')],
  [set('network.latency', '[1ms, 2ms')],
  [set('nodes.db.count', '2')], // breaks a fault elsewhere
  [set('nodes.db.params.heartbeat', '2s')], // breaks a default elsewhere
  [set('network.loss', '1%'), set('network.duplicate', 'much')],
  [{ path: 'expect.0', value: 'p99(ap) < 3ms', literal: true, before: '--slo ' }],
  [{ path: 'expect.0', value: 'p99(app) < 3', literal: true, before: '--slo ' }],
];

test('every message matches the golden file', async () => {
  const all = WRONG.map((settings) => {
    const parsed = parse(settings);
    return parsed.ok ? `accepted: ${JSON.stringify(settings)}\n` : formatProblems(parsed.problems, FILE);
  });
  expect(all.filter((text) => text.startsWith('accepted'))).toEqual([]);
  await expect(all.join(`\n${'-'.repeat(80)}\n`)).toMatchFileSnapshot('../golden/setting-errors.txt');
});

const swept = (yaml: string) => `${FILE}sweep:\n${yaml}`;

test('the sweep key is returned as settings, and changes nothing else', () => {
  const text = swept(
    '  nodes.db.count: [3, 5, 7]\n  clients.app.arrivals: poisson(100/s..300/s:3)\n  network.latency: ["1ms", lognormal(p50=1ms, p99=5ms)]\n  faults.0: [ { at: 1s, crash: db/1 }, { at: 2s, pause: db/2 } ]\n',
  );
  const parsed = parse([], text);
  expect(parsed).toMatchObject({
    ok: true,
    sweep: [
      { path: 'nodes.db.count', values: ['3', '5', '7'] },
      { path: 'clients.app.arrivals', values: ['poisson(100/s)', 'poisson(200/s)', 'poisson(300/s)'] },
      { path: 'network.latency', values: ['1ms', 'lognormal(p50=1ms, p99=5ms)'] },
      { path: 'faults.0', values: ['{"at":"1s","crash":"db/1"}', '{"at":"2s","pause":"db/2"}'] },
    ],
  });
  expect(read([], text)).toEqual(read([]));
  if (!parsed.ok) return;
  for (const { path, values } of parsed.sweep)
    for (const value of values) expect(parse([set(path, value)]).ok).toBe(true);
});

const NAMED = swept(
  '  size: { small: {}, "5": { nodes.db.count: 5 } }\n  trouble:\n    none: { faults: [] }\n    a: b: { }\n',
).replace('a: b:', '"a: b":');

test('named alternatives are labelled by name, and act as ordinary settings', () => {
  const parsed = parse([], NAMED);
  expect(parsed).toMatchObject({
    ok: true,
    sweep: [
      { path: 'size', values: ['small', '5'] },
      { path: 'trouble', values: ['none', '"a: b"'] }, // which would be a mapping without quotes
    ],
  });
  expect(read([], NAMED)).toEqual(read([])); // none of them is chosen
  expect(read([set('size', 'small'), set('trouble', '"a: b"')], NAMED)).toEqual(read([]));
  expect(read([set('size', '5')], NAMED)).toEqual(read([set('nodes.db.count', '5')]));
  const both = read([set('size', '5'), set('trouble', 'none')], NAMED);
  expect(both).toEqual(read([set('nodes.db.count', '5'), set('faults', '[]')]));
});

test.each([
  [set('size', 'smal'), 'size', 'an alternative: small or 5', 'did you mean small?'],
  [set('size', '[small]'), 'size', 'an alternative: small or 5', undefined],
  [set('sise', 'small'), 'sise', expect.stringContaining('nodes, network'), undefined],
])('%j is not a valid alternative', (setting, path, expected, hint) => {
  const parsed = parse([setting], NAMED);
  expect(parsed).toMatchObject({
    ok: false,
    problems: [{ path, expected, hint, setting: expect.any(String) }],
  });
});

test('an alternative that conflicts with another setting is reported at its own position', () => {
  const parsed = parse(
    [set('size', 'small'), set('nodes.db.count', '2')],
    swept('  size: { small: { faults.1: { at: 1s, crash: db/3 } } }\n'),
  );
  expect(parsed).toMatchObject({
    ok: false,
    problems: [
      { line: 9 },
      {
        line: 12,
        path: 'faults[1].crash',
        hint: 'the file was read with --set size=small --set nodes.db.count=2',
      },
    ],
  });
});

test('errors under the sweep key are reported at their position', async () => {
  const sweeps = [
    '  nodes.db.count: [3, 0, 7]\n',
    '  nodes.dv.count: [3, 5]\n',
    '  clients.app.arrivals: poison(100/s..300/s:3)\n',
    '  clients.app.arrivals: poisson(100/s..300/s)\n',
    '  nodes.db.count: [2, 3]\n',
    '  nodes.db.count: []\n',
    '  nodes.db.count: { from: 3 }\n',
    '  seed: [1, 2]\n',
    '  - nodes.db.count\n',
    '  size: { small: { nodes.db.count: 3 }, large: { nodes.db.count: 0 } }\n',
    '  size: { small: { nodes.db.count: 3 }, large: { nodes.dv.count: 5 } }\n',
    '  size: { small: { nodes.db.count: 2 }, large: { nodes.db.count: 5 } }\n',
    '  size: { small: 3, large: 5 }\n',
    '  size: {}\n',
    '  size: { small: { seed: 3 } }\n',
    '  size: { all: { mode: small } }\n',
    '  faults: { none: { faults: [] } }\n',
  ];
  const all = sweeps.map((yaml) => {
    const text = swept(yaml);
    const parsed = parse([], text);
    return parsed.ok ? `accepted: ${yaml}` : formatProblems(parsed.problems, text);
  });
  expect(all.filter((text) => text.startsWith('accepted'))).toEqual([]);
  await expect(all.join(`\n${'-'.repeat(80)}\n`)).toMatchFileSnapshot('../golden/sweep-errors.txt');
});

test('a setting adds a whole group, and null removes one', () => {
  const added = [set('nodes.other', '{ model: consensus/raft }')];
  const namesAfter = (settings: readonly Override[]) => read(settings).nodes.map(({ name }) => name);
  expect(namesAfter(added)).toEqual(['db', 'other']);
  expect(namesAfter([...added, set('nodes.other', 'null')])).toEqual(['db']);
  // A misspelt name, and the removal of a group that is in use, remain errors.
  for (const wrong of [set('nodes.bd', '{ count: 3 }'), set('nodes.bd', 'null'), set('nodes.db', 'null')])
    expect(parse([...added, wrong]).ok).toBe(false);
});
