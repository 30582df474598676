/** The `hunt` key of a scenario: its settings, its defaults, and that `run` ignores it. */

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/host/builtin.js';
import { formatProblems } from '../../src/scenario/format-problems.js';
import type { Override } from '../../src/scenario/settings.js';
import { FAULTS } from '../../src/sim/faults/index.js';
import { MS, S } from '../support/scenario.js';
import { models } from './models.js';

const KINDS = FAULTS.map(({ name }) => name).filter(
  (name) =>
    !['fail', 'respond', 'migrate', 'hold-next', 'drop-next', 'outage', 'twin', 'force'].includes(name),
);

const FILE = `
duration: 20s
nodes:
  db: { model: consensus/raft, count: 3 }
  lb: { model: service/balancer }
clients:
  app: { target: db, arrivals: poisson(100/s) }
faults:
  - { at: 5s, for: 2s, crash: db/3 }
`;

const parse = (text: string, settings: readonly Override[] = []) =>
  parseScenario(text, { file: 'hunt.yaml', models, settings });

function read(yaml: string, settings: readonly Override[] = []) {
  const text = `${FILE}${yaml}`;
  const parsed = parse(text, settings);
  if (!parsed.ok) throw new Error(formatProblems(parsed.problems, text));
  return parsed;
}

/** The paths of the errors. */
function wrong(yaml: string): readonly string[] {
  const parsed = parse(`${FILE}${yaml}`);
  return parsed.ok ? [] : parsed.problems.map(({ path }) => path);
}

const BY_DEFAULT = {
  faults: { min: 0, max: 12 },
  kinds: KINDS,
  ownFaults: ['respond', 'migrate'].map((name) => expect.objectContaining({ name })),
  targets: ['db', 'lb'],
  network: true,
  workload: true,
  vary: [],
  progress: undefined,
  sometimes: [],
};

test.each(['', 'hunt:\n', 'hunt: {}\n'])('everything is varied by default: %j', (yaml) => {
  expect(read(yaml).hunt).toEqual(BY_DEFAULT);
});

test.each([
  ['faults: 3', { faults: { min: 3, max: 3 } }],
  ['faults: 0', { faults: { min: 0, max: 0 } }],
  ['faults: "2 .. 7"', { faults: { min: 2, max: 7 } }],
  ['kinds: [crash, partition]', { kinds: ['partition', 'crash'] }],
  // Hunts generate `fail` faults only if that kind is listed.
  ['kinds: [fail, crash]', { kinds: ['crash', 'fail'] }],
  ['targets: [db]', { targets: ['db'] }],
  ['network: as-is', { network: false }],
  ['workload: as-is', { workload: false }],
  ['network: vary', {}],
  [
    'vary: { nodes.db.params.reads: [log, lease], duration: 10s..12s:3 }',
    {
      vary: [
        { path: 'nodes.db.params.reads', values: ['log', 'lease'] },
        { path: 'duration', values: ['10s', '11s', '12s'] },
      ],
    },
  ],
  [
    'vary: { nodes.db.params.heartbeat: 10ms..40ms, clients.app.arrivals: 50/s..400/s }',
    {
      vary: [
        {
          path: 'nodes.db.params.heartbeat',
          values: ['10ms', '40ms'],
          range: {
            path: 'nodes.db.params.heartbeat',
            from: 10,
            to: 40,
            whole: false,
            open: false,
            before: '',
            after: 'ms',
          },
        },
        {
          path: 'clients.app.arrivals',
          values: ['poisson(50/s)', 'poisson(400/s)'],
          range: {
            path: 'clients.app.arrivals',
            from: 50,
            to: 400,
            whole: false,
            open: false,
            before: 'poisson(',
            after: '/s)',
          },
        },
      ],
    },
  ],
  ['progress: 10s', { progress: 10 * S }],
  ['progress: 500ms', { progress: 500 * MS }],
  [
    'sometimes: ["db: a leader is elected", " db : a leader is elected during crash"]',
    { sometimes: ['db: a leader is elected', 'db: a leader is elected during crash'] },
  ],
])('hunt: { %s }', (line, expected) => {
  expect(read(`hunt:\n  ${line}\n`).hunt).toEqual({ ...BY_DEFAULT, ...expected });
});

test('a required condition may be reachable only with a varied value', () => {
  const required = '  sometimes: ["db: a lease is over"]\n';
  expect(wrong(`hunt:\n${required}`)).toEqual(['hunt.sometimes[0]']);
  expect(wrong(`hunt:\n  vary: { nodes.db.params.reads: [log, lease] }\n${required}`)).toEqual([]);
});

test('the hunt key is also parsed when settings are given, and its values are not applied', () => {
  const yaml =
    'hunt:\n  vary: { nodes.db.params.reads: [log, lease] }\n  sometimes: ["db: a lease is over"]\n';
  const setting = { path: 'nodes.db.params.reads', value: 'log' };
  expect(read(yaml, [setting]).hunt).toEqual(read(yaml).hunt);
  expect(read(yaml, [setting]).sweep).toEqual([]);
});

test('targets are sorted in file order, and fault kinds in their built-in order', () => {
  const { hunt } = read('hunt: { targets: [lb, db], kinds: [request, hold] }');
  expect(hunt).toMatchObject({ targets: ['db', 'lb'], kinds: ['hold', 'request'] });
});

test('a run ignores the hunt key', () => {
  expect(read('hunt: { faults: 9, network: as-is }').scenario).toEqual(read('').scenario);
});

test.each([
  ['faults: 1..', 'hunt.faults'],
  ['faults: -1', 'hunt.faults'],
  ['faults: 5..2', 'hunt.faults'],
  ['faults: 0..5000', 'hunt.faults'],
  ['kinds: crash', 'hunt.kinds'],
  ['kinds: [crush]', 'hunt.kinds[0]'],
  ['targets: [app]', 'hunt.targets[0]'],
  ['network: often', 'hunt.network'],
  ['vary: { seed: [1, 2] }', 'hunt.vary.seed'],
  ['vary: { hunt: [1, 2] }', 'hunt.vary.hunt'],
  ['vary: { nodes.db.count: [3, 0] }', 'nodes.db.count'],
  ['vary: { nodes.db.params.heartbeat: 1ms..40ms:40, nodes.db.count: 3..42:40 }', 'hunt.vary'],
  ['vary: { nodes.db.params.heartbeat: 40ms..10ms }', 'hunt.vary.nodes.db.params.heartbeat'],
  ['vary: { nodes.db.params.heartbeat: 10ms..400ms }', 'nodes.db.params.heartbeat'],
  ['vary: { nodes.db.count: 0..5 }', 'nodes.db.count'],
  ['progress: 0s', 'hunt.progress'],
  ['progress: 10001ms', 'hunt.progress'],
  ['sometimes: ["db: a leader is selected"]', 'hunt.sometimes[0]'],
  ['sometimes: ["db: a leader is elected during war"]', 'hunt.sometimes[0]'],
  ['sometimes: ["lb: a leader is elected"]', 'hunt.sometimes[0]'],
  ['sometimes: ["app: a leader is elected"]', 'hunt.sometimes[0]'],
  ['falts: 3', 'hunt.falts'],
])('hunt: { %s } is rejected at %s', (line, path) => {
  expect(wrong(`hunt:\n  ${line}\n`)).toEqual([path]);
});

test('the file must leave time to make progress after its own faults', () => {
  const late = FILE.replace('for: 2s', 'for: 3s').replace('at: 5s', 'at: 9s');
  expect(wrong('hunt: { progress: 6s }')).toEqual([]);
  expect(parse(`${late}hunt: { progress: 6s }`)).toMatchObject({ ok: false });
  expect(parse(`${late}hunt: { progress: 5s }`)).toMatchObject({ ok: true });
  const endless = FILE.replace('for: 2s, ', '');
  expect(parse(`${endless}hunt: { progress: 1s }`)).toMatchObject({ ok: false });
});
