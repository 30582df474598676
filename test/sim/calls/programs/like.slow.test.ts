/** Tests how `like` is parsed, printed, shrunk and used, and which errors faults cause in client libraries. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../../../src/host/builtin.js';
import type { Policy } from '../../../../src/model/index.js';
import { printScenario } from '../../../../src/scenario/print.js';
import { isOfSessions } from '../../../../src/sim/calls/connection.js';
import { printPolicy } from '../../../../src/sim/calls/policy.js';
import { PROGRAMS } from '../../../../src/sim/calls/programs.js';
import { valuesOf } from '../../../support/scenario.js';
import { models } from '../../../support/small-scenario.js';
import { passing, run, server } from '../running.js';
import { replay, times } from './replay.js';

const file = (policy: string, faults = '') => `name: like
duration: 20s
nodes:
  web: { model: service, count: 5, params: { operations: [ call api.get ] }, calls: { api: { ${policy} } } }
  api: { model: service, count: 5 }
clients:
  users: { target: web, arrivals: constant(1/s), operations: { get: 100% }, ${policy} }
faults: [ ${faults} ]`;

const CALLERS = PROGRAMS.filter(({ policy }) => !policy.connection || !isOfSessions(policy.connection));
const OF_SESSIONS = PROGRAMS.filter((each) => !CALLERS.includes(each));

/** Enables retries, because a backoff, a budget and pushback are rejected without them. */
const retrying = (settings: string) =>
  /attempts|hedge/.test(settings) ? settings : `attempts: 3, ${settings}`;

function parse(text: string) {
  const parsed = parseScenario(text, { file: 'x', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

test.each(CALLERS)(
  '$name: each documented option parses, and prints to the same scenario',
  ({ name, options }) => {
    for (const settings of ['', ...Object.values(options)]) {
      const scenario = parse(
        file(
          `like: ${name}, ${settings && retrying(settings)}`,
          '{ at: 1s, fail: api, as: throttled, retryAfter: 2s }',
        ),
      );
      expect(valuesOf(parse(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
    }
  },
);

test.each(CALLERS)(
  '$name: its settings have the same meaning without like, which shrinking relies on',
  ({ name, policy }) => {
    const settings = Object.entries(printPolicy(policy)).map(([key, value]) => `${key}: ${value}`);
    expect(parse(file(retrying(settings.join(', ')))).clients[0]).toMatchObject({ ...policy, like: 'none' });
    expect(printPolicy(parse(file(`like: ${name}`)).nodes[0]!.calls.api!)).toEqual({ like: name });
  },
);

test.each(OF_SESSIONS)(
  '$name: its options print to the same scenario, and its settings have the same meaning without like',
  ({ name, options, policy }) => {
    const sessions = (settings: string) =>
      parse(`duration: 20s
nodes: { web: { model: service } }
clients: { users: { target: web, sessions: 10, ${settings} } }`);
    for (const settings of ['', ...Object.values(options)]) {
      const scenario = sessions(`like: ${name}, ${settings}`);
      expect(valuesOf(parse(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
    }
    const settings = Object.entries(printPolicy(policy)).map(([key, value]) => `${key}: ${value}`);
    expect(sessions(settings.join(', ')).clients[0]).toMatchObject({ ...policy, like: 'none' });
  },
);

test.each([
  ['like: oposum@10', 'did you mean opossum@10?'],
  ['like: got@11', 'did you mean got@16?'],
  ['like: aws-sdk', 'did you mean aws-sdk-js@2026-11 or aws-sdk-js@2026-10?'],
  ['like: got, retry: on([eror])', 'did you mean error?'],
])('%s: %s', (policy, hint) => {
  expect(() => parse(file(policy))).toThrow(hint);
});

test('a model can name a library in its call, and settings of the model and the scenario override it', () => {
  const gaps = (stated: string, given: Partial<Policy>) =>
    replay(stated, times(1, 'error'), { given })[0]!.gaps;
  expect(gaps('', { like: 'undici@8.14.1', attempts: 3 })).toEqual([500, 1000]);
  expect(gaps('attempts: 2', { like: 'undici', attempts: 3 })).toEqual([500]);
  expect(() => gaps('', { like: 'undicci' })).toThrow('did you mean undici@8?');
});

/** Runs one operation of an axios-retry client against a faulty server, directly or through a proxy. */
function through(target: string, f: string, fault: string) {
  const api = server((request, ctx) => ctx.ok(request, null));
  const { operations } = run(
    `name: like
duration: 20s
nodes: { api: { model: api }, proxy: { model: passing, params: { next: api } } }
network: { latency: 1ms }
clients:
  users: { target: ${target}, like: axios-retry, arrivals: constant(1/s), maxOperations: 1, operations: { ${f}: 100% } }
faults: [ { at: 0s, ${fault} } ]`,
    { api, passing },
  );
  const { invokedAt, completedAt } = operations[0]!;
  return {
    ms: Math.round((completedAt! - invokedAt) / 1e6),
    executed: new Set(api.got.map(({ session }) => session)).size,
  };
}

test('a POST whose connection is reset is executed four times, with four identities', () => {
  expect(through('api', 'post', 'fail: api, as: reset').executed).toBe(4);
});

test('a proxy forwards Retry-After, but not connection errors', () => {
  expect(through('proxy', 'get', 'fail: api, as: throttled, retryAfter: 2s')).toEqual({
    ms: 6016,
    executed: 0,
  });
  expect(through('api', 'post', 'crash: api').ms).toBe(4 * 2);
  expect(through('proxy', 'post', 'crash: api').ms).toBe(4);
});

test('a crash resets a request in progress, with or without a library', () => {
  const end = (like: string) =>
    replay(`like: ${like}, attempts: 1`, times(1, 'silence'), { faults: '{ at: 50ms, crash: api }' })[0];
  for (const { name } of CALLERS) expect(end(name)).toMatchObject({ end: 'connection reset', endedAt: 50 });
  expect(end('none')).toMatchObject({ end: 'connection reset', endedAt: 50 });
});
