/** The chain of a scenario with programs follows operations through models, and its cause claims no more than is known. */
import { expect, test } from 'vitest';
import { indirectText } from '../../../../src/analysis/results/cause.js';
import { programFolder } from '../../../support/programs.js';
import { explainedRun } from './explained.js';

const { load } = programFolder({
  'driver.ts': `export const generate = async ({ url, id }) => {
    const response = await fetch(url + '/tickets', { method: 'POST', body: JSON.stringify({ id }) });
    if (!response.ok) throw new Error('HTTP ' + response.status);
    return response.json();
  };`,
  'seven.ts': `export default () => (console.log('issuing'), Response.json(7));`,
  'api.ts': `export default async (request) => {
    await fetch('http://jobs/mail?op=publish', { method: 'POST', body: await request.text() });
    await new Promise((resolve) => setTimeout(resolve, 150));
    return Response.json(7);
  };`,
  'worker.ts': `export default async (request) => {
    console.log('mailing', (await request.json()).id);
    await new Promise((resolve) => setTimeout(resolve, 20));
    return Response.json(null);
  };`,
  // Libraries that support old browsers derive their errors in this way.
  'throws.ts': `function Refused(message) {
      Object.defineProperty(this, 'message', { value: message });
      Error.captureStackTrace(this, Refused);
    }
    Refused.prototype = Object.create(Error.prototype);
    let calls = 0;
    export default () => {
      if (calls++ > 0) setTimeout(() => { throw new Refused('no ticket left'); });
      return Response.json(calls);
    };`,
  'rejects.ts': `import pg from 'pg';
    export default () => (new pg.Pool({ host: 'down' }).query('SELECT 1'), Response.json(7));`,
  'emits.ts': `import { connect } from 'node:net';
    export default () => (connect(1, 'down'), Response.json(7));`,
  'busy.ts': `let calls = 0;
    export default () => Response.json(7, { status: calls++ === 1 ? 503 : 200 });`,
  'counter.ts': `let next = 1;
    export default () => Response.json(next++);`,
  // After a later start, the timer fires between the two operations.
  'restarted.ts': `let next = 1;
    setTimeout(() => (next = 1), 90);
    export default () => Response.json(next++);`,
});

/** Two operations, at 100 ms and at 600 ms, that must not get the same id. */
const explain = (nodes: string, faults = '', more = '') =>
  explainedRun(
    load(`
duration: 1s
nodes: { ${nodes} }
clients:
  app:
    target: front
    driver: ./driver.ts
    schedule: [{ at: 100ms, f: generate, key: 0 }, { at: 600ms, f: generate, key: 0 }${more}]
faults: [${faults}]
expect: [unique-ids(app)]`),
  );

test.each(['traffic/load-balancer', 'caching/cache'])(
  'the steps of a program appear behind %s',
  async (model) => {
    const { chain, texts } = await explain(
      `front: { model: ${model}, params: { upstream: web } }, web: { code: ./seven.ts }`,
    );
    expect(texts.filter((text) => text === 'web/1 prints: issuing')).toHaveLength(2);
    const [message] = chain.find(({ text }) => text.startsWith('web/1 receives'))!.messages;
    expect(texts[message!.sentIn - 1]).toMatch(/^front\/1 passes .* to web\/1$/);
    expect(texts.join()).not.toMatch(/again|delayed/);
  },
);

const QUEUE = `front: { code: ./api.ts }, worker: { code: ./worker.ts },
  jobs: { model: messaging/queue, params: { consumers: worker } }`;

test('the steps of a consumer appear behind a queue, with a redelivery', async () => {
  const { chain, texts } = await explain(QUEUE, '{ at: 110ms, for: 10ms, crash: worker }');
  expect(texts.filter((text) => text.includes('prints: mailing'))).toHaveLength(3);
  const repeated = chain.filter(({ text }) => text.endsWith('to worker/1 again'));
  expect(repeated).toHaveLength(1);
  expect((await explain(QUEUE)).texts.join()).not.toContain('again');
});

test('the marked steps name the process that the checker names', async () => {
  const { chain, report } = await explain('front: { code: ./seven.ts }');
  expect(report.detail.failure!.explanation).toContain('7 was issued twice to app#0 (events 1 and 3)');
  expect(chain.filter(({ isWitness }) => isWitness).map(({ text }) => text)).toEqual(
    Array(2).fill('app#0 ends generate(key 0): returns 7'),
  );
});

test('a fault that ended before the failing operations began is a qualified cause', async () => {
  const early = await explain('front: { code: ./restarted.ts }', '{ at: 10ms, for: 10ms, crash: front }');
  const faults = [expect.stringMatching(/^crash /)];
  expect(early.result.cause).toMatchObject({
    faults,
    indirect: true,
    text: expect.stringContaining(indirectText(1)),
  });
  const between = await explain('front: { code: ./counter.ts }', '{ at: 300ms, for: 10ms, crash: front }');
  expect(between.result.cause).toMatchObject({ faults, text: expect.not.stringContaining(indirectText(1)) });
  expect(between.result.cause!.indirect).toBeUndefined();
});

test('an error that is only derived from Error.prototype has its message and its place', async () => {
  const { texts, report } = await explain('front: { code: ./throws.ts }');
  const thrown = /Error: no ticket left at \S*throws\.ts:8:\d+/;
  expect(report.detail.failure!.explanation).toMatch(thrown);
  expect(texts.join()).toMatch(thrown);
});

test('the restart of a program is listed', async () => {
  const { chain } = await explain('front: { code: ./counter.ts }', '{ at: 300ms, for: 10ms, crash: front }');
  expect(chain.map(({ text }) => text)).toContain('front/1 restarts with empty memory');
});

test.each(['rejects', 'emits'])('an error that a package %s has a place in the program', async (name) => {
  const { chain } = await explain(
    `front: { code: ./${name}.ts }, down: { code: ./seven.ts }`,
    '{ at: 10ms, crash: down }',
  );
  expect(chain.find(({ isWitness }) => isWitness)!.text).toMatch(
    new RegExp(`was created at \\S*${name}\\.ts:2:`),
  );
});

test('an error that a driver throws has its place', async () => {
  const { texts } = await explain('front: { code: ./busy.ts }', '', ', { at: 800ms, f: generate, key: 0 }');
  expect(texts.join()).toMatch(/outcome unknown: HTTP 503 at .*driver\.ts:3:\d+/);
});
