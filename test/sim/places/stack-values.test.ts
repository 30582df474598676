/** Commands and the page see the values that the copies of a stack inherit. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/host/builtin.js';
import { outlineOf } from '../../../src/host/page/engine/outline.js';
import { withValue } from '../../../src/scenario/edit.js';
import { textAt } from '../../../src/scenario/settings.js';
import { models } from '../../support/small-scenario.js';
import { problemsOf, scenarioOf } from './support.js';

const FILE = `
stacks: { cell: { groups: [api, users], copies: 2 } }
nodes:
  api: { model: service, count: 3, params: { threads: 7 } }
  api-2: { count: 5 }
clients:
  users: { target: api, arrivals: poisson(10/s) }
`;

test('a copy has the values of its original, unless it overrides them', () => {
  const paths = ['api-1.count', 'api-2.count', 'api-2.params.threads', 'api-3.count'];
  expect(paths.map((path) => textAt(FILE, `nodes.${path}`))).toEqual(['3', '5', '7', undefined]);
});

test('the page shows inherited values, and an edit changes one copy', () => {
  const { parts, load } = outlineOf(scenarioOf(FILE), FILE, models);
  const path = 'nodes.api-1.params.threads';
  const shown = parts.flatMap(({ groups }) => groups.flatMap(({ parameters }) => parameters));
  expect(shown.find((each) => each.path === path)).toMatchObject({ value: '7', isDefault: false });
  expect(load.map((each) => each.path)).toEqual(['clients.users-1.arrivals', 'clients.users-2.arrivals']);
  const edited = scenarioOf(withValue(FILE, { path, value: '9' }));
  expect(edited.nodes.map(({ params }) => params.threads)).toEqual([9, 7]);
});

test('a step or a call policy of one copy can be changed, by a setting or by the page', () => {
  const text = `
stacks: { cell: { groups: [api, db], copies: 2 } }
nodes:
  api: { model: service, params: { operations: [wait 1ms, call db.read] }, calls: { db: { timeout: 1s } } }
  db: { model: service }
`;
  const set = { 'nodes.api-1.params.operations.0': 'wait 2ms', 'nodes.api-1.calls.db-1.attempts': '4' };
  const edited = Object.entries(set).reduce((all, [path, value]) => withValue(all, { path, value }), text);
  const stated = scenarioOf(text.replace('1ms', '2ms').replace('1s }', '1s, attempts: 4 }')).nodes[0];
  for (const { nodes } of [scenarioOf(text, set), scenarioOf(edited)])
    expect(nodes.slice(0, 2)).toEqual([stated, scenarioOf(text).nodes[1]]);
});

test('a hunt can vary a value of all copies or of one', () => {
  for (const group of ['api', 'api-1'])
    expect(problemsOf(`${FILE}hunt: { vary: { nodes.${group}.params.threads: [1, 2] } }`)).toEqual([]);
});

test('a target outside the stack that names a repeated group gets a hint', () => {
  const text = `${FILE}  others: { target: api, arrivals: poisson(1/s) }`;
  expect(parseScenario(text, { file: 's.yaml', models })).toMatchObject({
    problems: [{ hint: expect.stringContaining('name one copy: api-1 or api-2') }],
  });
});
