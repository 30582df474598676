/** Former names in scenario files and settings still work, with a warning. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { parseScenario } from '../../src/host/builtin.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import { RENAMES } from '../../src/host/renames.js';
import type { ParamsSpec } from '../../src/model/params.js';
import { formatWarning } from '../../src/scenario/rename.js';
import type { Setting } from '../../src/scenario/settings.js';
import { keywordsIn } from '../../src/scenario/upgrade.js';
import { foretellIn } from '../support/foretell.js';
import { filesIn, ROOT } from '../support/repository.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));
const options = { file: 'x.yaml', models };
const folder = mkdtempSync(join(tmpdir(), 'foretell-renames-'));
const foretell = foretellIn(folder);

function read(text: string, ...settings: Setting[]) {
  const parsed = parseScenario(text, { ...options, settings });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed;
}

/** Each `<former|current>` is replaced by one of its sides. */
const EVERY_KIND = `duration: 1s
<words|plugins>: []
nodes:
  db: { model: consensus/raft, count: 3 }
  store: { model: partitioning/sharded-store, count: 3 }
  ledger: { model: transactions/ledger }
  spare: { model: service }
  real: { model: <caching/redis|caching/redis-server> }
  lb: { model: traffic/load-balancer, params: { <servers|upstream>: api, balance: <least-time|peak-ewma> } }
  api:
    model: service
    params: { operations: [ call db.read, if failed: [ <answer|respond> no ], <together|parallel>: [ call spare ] ] }
    calls:
      db: { balance: <choices|power-of-d>(2), fallback: <ask|call>(spare), hedge: after(1ms, <most|max>=2) }
      spare: { balance: <latency|peak-ewma>(decay=1s), limit: pool(2, <queue|queueLimit>=3, <patience|queueTimeout>=1s) }
clients:
  app: { target: lb, arrivals: poisson(10/s), balance: <fewest-requests|least-connections> }
faults:
  - { at: 100ms, <ask|request>: leader(db), f: transfer }
  - { at: 200ms, partition: <majority|minority>(db) }
<judge|observe>:
  - max(store.<short|under-replicated>) < 10s
  - <money-is-kept|money-conserved>(ledger)
  - <errors|error-rate>(app) < 1%
hunt: { kinds: [crash, <ask|request>], sometimes: ['store: <a chunk comes again|a duplicate chunk arrives>'] }
`;
const CHOICE = /<([\w /-]+)\|([\w /-]+)>/g;

const service = (params: string, rest = '') =>
  `duration: 1s\nnodes:\n  api: { model: service, params: { threads: 1, ${params} } }\n` +
  `clients:\n  app: { target: api, arrivals: poisson(10/s) }\n${rest}`;
const FORMER = 'nodes.api.params.queue';
const CURRENT = 'nodes.api.params.queueLimit';
const limitOf = (text: string, ...settings: Setting[]) =>
  read(text, ...settings).scenario.nodes[0]!.params.queueLimit;

test('a model has the current name of each entry and not the former one', () => {
  const wrong = RENAMES.flatMap((rename) => {
    if (!('models' in rename)) return [];
    const namesOf = (name: string): readonly string[] => {
      const model = models.get(name);
      if (rename.kind === 'measure') return Object.keys(model?.measures ?? {});
      const params: ParamsSpec = model?.params ?? {};
      if (rename.kind === 'param') return Object.keys(params);
      const spec = params[rename.param];
      return spec === undefined ? [] : keywordsIn(spec);
    };
    return rename.models
      .filter((name) => !namesOf(name).includes(rename.to) || namesOf(name).includes(rename.from))
      .map((name) => `${name}: ${rename.from} -> ${rename.to}`);
  });
  expect(wrong).toEqual([]);
});

test('a file with former names gives the same scenario, and one warning for each', () => {
  const text = EVERY_KIND.replace(CHOICE, '$1');
  const former = read(text);
  const current = read(EVERY_KIND.replace(CHOICE, '$2'));
  expect(former.scenario).toEqual(current.scenario);
  expect(former.hunt).toEqual(current.hunt);
  expect(current.warnings).toEqual([]);
  const names = [...EVERY_KIND.matchAll(CHOICE)].map(([, from, to]) => [from, to]);
  expect(former.warnings.map(({ from, to }) => [from, to]).sort()).toEqual(names.sort());
  expect(formatWarning(former.warnings[0]!)).toBe(
    'x.yaml:2:1: warning: "words" is deprecated; use "plugins".',
  );
  expect(parseScenario(text, { ...options, renames: [] }).ok).toBe(false);
});

test('the last setting wins, whichever name it uses', () => {
  const former = { path: FORMER, value: '7' };
  const current = { path: CURRENT, value: '8' };
  for (const text of [service('queue: 5'), service('queueLimit: 5')]) {
    expect(limitOf(text)).toBe(5);
    expect(limitOf(text, former)).toBe(7);
    expect(limitOf(text, former, current)).toBe(8);
    expect(limitOf(text, current, former)).toBe(7);
  }
  expect(read(service(''), former).warnings).toMatchObject([{ setting: `--set ${FORMER}=7`, from: 'queue' }]);
});

test('the responseSize of a price moves to its group', () => {
  const text = (keys: string) => service('').replace('model: service', `model: service, ${keys}`);
  const current = read(text('responseSize: 1kB')).scenario;
  const former = text('price: { responseSize: 1kB }');
  expect(read(former)).toMatchObject({ scenario: current, warnings: [{ from: 'price.responseSize' }] });
  const setting = { path: 'nodes.api.price.responseSize', value: '1kB' };
  expect(read(text('responseSize: 2kB'), setting).scenario).toEqual(current);
  expect(parseScenario(text('responseSize: 1kB, price: { responseSize: 1kB }'), options).ok).toBe(false);
});

test('a file cannot have both names', () => {
  expect(parseScenario(service('queue: 5, queueLimit: 6'), options)).toMatchObject({
    problems: [{ path: CURRENT }],
  });
});

test('sweeps and hunts accept former paths', () => {
  const rest = `sweep:\n  ${FORMER}: [1, 2]\nhunt:\n  vary:\n    ${FORMER}: 1..9\n`;
  const { sweep, hunt, warnings } = read(service('queueLimit: 5', rest));
  expect(sweep).toEqual([{ path: FORMER, values: ['1', '2'] }]);
  expect(hunt.vary).toMatchObject([{ range: { from: 1, to: 9 } }]);
  expect(warnings.map(({ line }) => line)).toEqual([7, 10]);
});

test('a command prints each warning once', () => {
  writeFileSync(join(folder, 'old.yaml'), service('queue: 5', `sweep:\n  ${FORMER}: [1, 2]\n`));
  const { status, stderr } = foretell('sweep', 'old.yaml', '--jobs', '1', '--no-report', '--runs', '1');
  expect(status).toBe(0);
  expect(stderr.split('\n').filter((line) => line.includes('deprecated'))).toEqual([
    'old.yaml:3:48: warning: "queue" is deprecated; use "queueLimit".',
  ]);
});

test('no shipped scenario uses a former name', async () => {
  const warnings: string[] = [];
  for (const path of filesIn('scenarios').filter((each) => each.endsWith('.yaml')))
    await openScenario(join(ROOT, path), (warning) => warnings.push(formatWarning(warning))).load();
  expect(warnings).toEqual([]);
}, 120_000);
