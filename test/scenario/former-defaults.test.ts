/** Starts and stores take time by default, and a replay file keeps the defaults of the release that wrote it. */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { printElsewhere } from '../../src/experiment/hunt/print-elsewhere.js';
import { parseScenario } from '../../src/host/builtin.js';
import { isFact } from '../../src/scenario/defaults/facts.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import type { Override } from '../../src/scenario/settings.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

const SYSTEM = `
duration: 10s
nodes:
  pool: { model: scaling/machine }
  api: { model: service, lifecycle: { machines: pool, ready: 5s } }
  code: { model: service }
  lambda: { model: scaling/function, params: { upstream: code } }
  raft: { model: consensus/raft, count: 3 }
  db: { model: database }
clients:
  app: { target: api, arrivals: poisson(1/s) }
`;

const ORDINARY = { pool: '1min', api: '30s', code: '300ms', raft: '100us', db: '1ms' };
const OF_0_5 = { pool: '0s', api: '0s', code: '0s', raft: '0s', db: '1ms' };

const header = (writer: string): string => `# digest 0123456789abcdef${writer}\n`;

function scenarioOf(text: string, settings: readonly Override[] = []): Scenario {
  const parsed = parseScenario(text, { file: 'times.yaml', models, settings });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

/** The start time of each group that has one, or else its service time. */
const timesOf = ({ nodes }: Scenario): unknown[] =>
  nodes.map(({ lifecycle, params }) => lifecycle?.start ?? params.service);

const stating = (times: Record<string, string>): Override[] =>
  Object.entries(times).map(([group, value]) => ({
    path: `nodes.${group}.${['raft', 'db'].includes(group) ? 'params.service' : 'lifecycle.start'}`,
    value,
  }));

const timesWith = (times: Record<string, string>): unknown[] => timesOf(scenarioOf(SYSTEM, stating(times)));

test('a pod, a function, a machine and a store have ordinary times of their own', () => {
  expect(timesOf(scenarioOf(SYSTEM))).toEqual(timesWith(ORDINARY));
});

test('a pod, a function and a machine have their own ranges of the start time', () => {
  const ends = scenarioOf(SYSTEM)
    .unstated!.filter(isFact)
    .flatMap(({ group, path, watch }) => (path[1] === 'start' ? [[group, watch.unfavourable / 1e9]] : []));
  expect(Object.fromEntries(ends)).toEqual({ pool: 240, api: 120, code: 2 });
});

describe('a replay file', () => {
  test.for(['', ' with foretell 0.4.0', ' with foretell 0.5.0'])(
    'of 0.5 or earlier has their defaults (%s)',
    (writer) => {
      expect(timesOf(scenarioOf(header(writer) + SYSTEM))).toEqual(timesWith(OF_0_5));
    },
  );

  test.for(['0.6.0', '0.10.0', '1.0.0-rc.1'])('of %s has the present defaults', (version) => {
    expect(timesOf(scenarioOf(header(` with foretell ${version}`) + SYSTEM))).toEqual(timesWith(ORDINARY));
  });

  test.for([ORDINARY, OF_0_5, { ...ORDINARY, code: '30s', pool: '30s' }])(
    'that is new states the times %o',
    (times) => {
      const text = printElsewhere(scenarioOf(SYSTEM, stating(times)), models, (path) => path);
      for (const writer of [' with foretell 0.5.0', ' with foretell 0.6.0'])
        expect(timesOf(scenarioOf(header(writer) + text))).toEqual(timesWith(times));
    },
  );
});
