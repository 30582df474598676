/** The HTTP interface between programs and models, in both directions. */
import { expect, test } from 'vitest';
import { programFolder } from '../../support/programs.js';

const { run } = programFolder({
  'echo.ts': `export default async (request) => {
    const { pathname, search } = new URL(request.url);
    console.log(request.method, pathname + search, await request.text());
    return Response.json(7, { status: Number(process.env.STATUS ?? 200) });
  };`,
});

/** Runs a program that sends each request in turn to `db`, and prints the responses. `more` adds groups and sections. */
function calling(db: string, requests: readonly (readonly string[])[], more = '') {
  const code = `await new Promise((resolve) => setTimeout(resolve, 2000));
    for (const [method, path, body] of ${JSON.stringify(requests)}) {
      const response = await fetch('http://db' + path, { method, body });
      console.log(response.status, response.ok ? await response.text() : '');
    }`;
  return run(`duration: 5s\nnodes:\n  web: { code: ./caller.ts }\n  db: ${db}\n${more}`, {
    'caller.ts': code,
  });
}

const RAFT = '{ model: consensus/raft, count: 3 }';
const GET = ['GET', '/a'];

test.each([RAFT, '{ model: database }'])('a program reads, writes and deletes keys of %s', (db) => {
  const value = '{"httpStatus":201,"text":"é"}';
  const { printed } = calling(db, [
    GET,
    ['PUT', '/a', value],
    GET,
    ['GET', '/a/b'],
    ['PUT', '/a', 'text'],
    GET,
    ['DELETE', '/a'],
    GET,
  ]);
  expect(printed.map((line) => line.slice(0, 3))).toEqual(Array(8).fill('200'));
  expect([0, 2, 3, 5, 7].map((i) => printed[i]!.slice(4))).toEqual(['null', value, 'null', '"text"', 'null']);
});

test.each([RAFT, '{ model: database }'])('cas compares values as JSON in %s', (db) => {
  const cas = (body: string) => ['POST', '/a?op=cas', body];
  const { printed } = calling(db, [cas('[null,{"n":1}]'), cas('[null,2]'), cas('[{"n":1},[3]]'), GET]);
  expect(printed).toEqual([expect.stringMatching(/^200/), '409', expect.stringMatching(/^200/), '200 [3]']);
});

test.each([
  ['fail: db', '503'],
  ['fail: db, as: throttled', '429'],
  ['fail: db, as: permanent', '400'],
  ['fail: db, as: reset', '504'],
  ['crash: db', '503'],
  ['pause: db', '504'],
])('the fault %s gives the status %s', (fault, status) => {
  expect(
    calling('{ model: database }', [['PUT', '/a', '1']], `faults: [{ at: 1s, ${fault} }]`).printed,
  ).toEqual([status]);
});

test('an operation that the model lacks ends the run', () => {
  expect(calling(RAFT, [['POST', '/a?op=sort']]).record.stopped).toMatch(
    /^web sent POST \/a\?op=sort to a model/,
  );
});

test('a queue delivers what one program publishes to another', () => {
  const queue = '{ model: messaging/queue, params: { consumers: worker } }';
  const { printed } = calling(queue, [['POST', '/a?op=publish', '{"n":1}']], '  worker: { code: ./echo.ts }');
  expect(printed).toHaveLength(2);
  expect(printed).toContainEqual(expect.stringMatching(/^(POST|PUT) \/a.* \{"n":1\}$/));
});

const client = (target: string, more: string) =>
  `clients: { app: { target: ${target}, arrivals: constant(2/s), until: 700ms, keys: uniform(1), ${more} } }`;

test.each([
  [200, { outcome: 'ok' }],
  [409, { outcome: 'fail', no: true }],
  [404, { outcome: 'fail' }],
  [503, { outcome: 'fail' }],
  [500, { outcome: 'info' }],
])('a client without a driver takes the status %i as %o', (status, outcome) => {
  const nodes = `nodes: { web: { code: ./echo.ts, env: { STATUS: ${status} } } }`;
  const { printed, operations } = run(
    `duration: 1s\n${nodes}\n${client('web', 'operations: { write: 100% }')}`,
  );
  expect(operations.at(-1)).toMatchObject(outcome);
  expect(printed.at(-1)).toBe(`PUT /0 ${operations.at(-1)!.input}`);
});

test('a service calls a program', () => {
  const nodes =
    'nodes: { api: { model: service, params: { operations: [call web] } }, web: { code: ./echo.ts } }';
  const { printed, operations } = run(
    `duration: 1s\n${nodes}\n${client('api', 'operations: { read: 100% }')}`,
  );
  expect([printed.at(-1), operations.at(-1)!.outcome]).toEqual(['GET /0', 'ok']);
});

test('a load balancer passes requests and responses on unchanged', () => {
  const { printed, operations } = run(
    `duration: 1s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: web } }
  web: { code: ./echo.ts, count: 2, env: { STATUS: 418 } }
${client('lb', 'driver: ./driver.ts, operations: { read: 100% }')}`,
    {
      'driver.ts': `export async function read({ url }) {
        const response = await fetch(url + '/a/b?c', { method: 'PATCH', body: 'é' });
        return [response.status, response.headers.get('content-type'), await response.text()];
      }`,
    },
  );
  expect([printed.at(-1), operations.at(-1)!.output]).toEqual([
    'PATCH /a/b?c é',
    [418, 'application/json', '7'],
  ]);
});

test.each([
  ["fail('x')", { outcome: 'fail' }],
  ["no('x')", { outcome: 'fail', no: true }],
  ["throw new Error('x')", { outcome: 'info' }],
  ['await new Promise(() => {})', { outcome: 'info' }],
  ['return [url, client]', { outcome: 'ok', output: ['http://web-1', 'app-1'] }],
])('a driver that runs %s reports %o', (code, outcome) => {
  const scenario = `duration: 2s\nnodes: { web: { code: ./echo.ts } }\n${client('web', 'driver: ./own.ts, operations: { read: 100% }')}`;
  const { operations } = run(scenario, {
    'own.ts': `export async function read({ url, client, fail, no }) { ${code} }`,
  });
  expect(operations[0]).toMatchObject(outcome);
});
