/** A call policy for a group that is never called is an error. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/host/builtin.js';
import { replies } from '../../src/host/page/engine/replies.js';
import { printScenario } from '../../src/scenario/print.js';
import { evaluated, parsed } from '../support/evaluated.js';
import { models, type Settings } from '../support/small-scenario.js';

const system = (model: string, params: string, calls: string, rest = '') => `duration: 1s
nodes:
  it: { model: ${model}, params: { ${params} }, calls: { ${calls} } }
  api: { model: service }
  db: { model: service }
${rest}`;

function pathsOf(text: string, settings: Settings = {}): readonly string[] {
  const read = parsed(text, settings);
  return read.ok ? [] : read.problems.map(({ path }) => path);
}

function printed(text: string, settings: Settings): string {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return printScenario(read.scenario, models);
}

const CALL = 'operations: [call api]';

test.each([
  ['service', CALL, 'db', 'api'],
  ['service', CALL, 'it', 'api'],
  ['service', 'operations: { read: [{ parallel: [call every api, wait 1ms] }] }', 'db', 'api'],
  ['traffic/load-balancer', 'upstream: api', 'db', 'api'],
  ['caching/cache', 'upstream: api', 'db', 'it'],
])('%s with { %s } never calls %s, but calls %s', (model, params, never, callee) => {
  expect(pathsOf(system(model, params, `${never}: { attempts: 2 }`))).toEqual([`nodes.it.calls.${never}`]);
  expect(pathsOf(system(model, params, `${callee}: { attempts: 2 }`))).toEqual([]);
});

test('a queue delivers without call policies', () => {
  expect(pathsOf(system('messaging/queue', 'consumers: api', 'api: { attempts: 2 }'))).toEqual([
    'nodes.it.calls.api',
  ]);
});

test('the error points to the group name, and lists the groups that are called', () => {
  expect(parsed(system('service', CALL, 'db: { attempts: 2 }'))).toMatchObject({
    problems: [{ line: 3, column: 70, hint: expect.stringContaining('it calls only api') }],
  });
});

test('a fallback counts as a call only if the call that it replaces is made', () => {
  const calls = 'api: { fallback: call(db) }, db: { attempts: 2 }';
  expect(pathsOf(system('service', CALL, calls))).toEqual([]);
  expect(pathsOf(system('service', '', calls))).toEqual(['nodes.it.calls.api', 'nodes.it.calls.db']);
});

test('an invalid step is the only problem', () => {
  expect(pathsOf(system('service', 'operations: [cal api]', 'api: { attempts: 2 }'))).toHaveLength(1);
});

test('a model that does not declare its callees may call any group', () => {
  const { callees: _, ...undeclared } = models.get('service')!;
  const isValidWith = (own: typeof undeclared) =>
    parseScenario(system('./own.js', '', 'db: { attempts: 2 }'), {
      file: 'a.yaml',
      models: new Map([...models, ['./own.js', own]]),
    }).ok;
  expect([undeclared, models.get('service')!].map(isValidWith)).toEqual([true, false]);
});

test.each([
  ['operations: { read: [call api] }', 'api: { attempts: 2 }', 'params.operations.read', '[wait 1ms]'],
  [CALL, 'api: { fallback: call(db) }, db: { attempts: 2 }', 'calls.api.fallback', 'none'],
  [CALL, 'api: { hedge: after(100ms) }', 'calls.api.timeout', '100ms'],
])(
  'with { %s } and { %s }, an experiment may change %s, and the printed file parses',
  (...[params, calls, path, value]) => {
    expect(pathsOf(printed(system('service', params, calls), { [`nodes.it.${path}`]: value }))).toEqual([]);
  },
);

test('a hedge is compared only with a stated timeout, because an unstated one outlasts it', () => {
  const hedged = (more: string) => system('service', CALL, `api: { hedge: after(20s)${more} }`);
  expect(pathsOf(hedged(', timeout: 1s'))).toEqual(['nodes.it.calls.api.hedge']);
  expect(pathsOf(hedged(''))).toEqual([]);
});

test('a hedge that is left out of a printed file has caused no event', () => {
  const eventsWith = (hedge: string, timeout: string) => {
    const clients = `clients: { users: { target: api, arrivals: constant(10/s), hedge: ${hedge} } }`;
    return evaluated(system('service', '', '', clients), { 'clients.users.timeout': timeout }).record.events;
  };
  expect(eventsWith('after(100ms)', '100ms')).toBe(eventsWith('none', '100ms'));
  expect(eventsWith('after(100ms)', '101ms')).toBeGreaterThan(eventsWith('none', '101ms'));
});

test('a slider of the page may make another setting ineffective', async () => {
  const text = system('service', CALL, 'api: { attempts: 1, backoff: constant(1s) }');
  const request = { file: 'a.yaml', text, data: [], task: 'preview', fromLink: false, version: '0' } as const;
  const readWith = async (...varied: string[]) => (await replies({ ...request, varied }).next()).value;
  expect(await readWith('nodes.it.calls.api.attempts')).toMatchObject({ kind: 'read' });
  expect(await readWith('nodes.api.count')).toMatchObject({
    kind: 'invalid',
    problems: [{ path: 'nodes.it.calls.api.backoff' }],
  });
});
