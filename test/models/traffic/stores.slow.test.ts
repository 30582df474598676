/** A store keeps its guarantees behind the balancer, whatever its parameters, under the faults of a hunt. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseScenario } from '../../../src/host/builtin.js';
import { caseOf } from '../../sim/calls/behind.js';
import { run, server } from '../../sim/calls/running.js';
import { effort } from '../../support/effort.js';
import { models, textOf } from '../../support/small-scenario.js';

const oneOf = fc.constantFrom;
const options = (param: string) =>
  oneOf<string>(...models.get('traffic/load-balancer')!.params[param].options);
const anyParams = fc.record({
  ...Object.fromEntries(
    ['like', 'balance', 'balancePer', 'connections', 'queueScope', 'resend'].map((param) => [
      param,
      options(param),
    ]),
  ),
  ...Object.fromEntries(
    ['redispatch', 'retryResets', 'retryTimeouts', 'retryErrors', 'abortOnClose'].map((flag) => [
      flag,
      fc.boolean(),
    ]),
  ),
  timeout: oneOf('10ms', '40ms', '200ms'),
  attempts: oneOf(1, 2, 4),
  maxConnections: oneOf(1, 3, 'unlimited'),
  maxRequests: oneOf(4, 'unlimited'),
  maxFails: oneOf(0, 3),
  panicBelow: oneOf('0%', '50%'),
});
const QUICK = {
  check: 'connect',
  checkInterval: '100ms',
  connectTimeout: '50ms',
  failTimeout: '200ms',
  keepAliveTimeout: '100ms',
};

function behind(file: string, params: object, cancel = 'never') {
  const tree = parse(textOf(file));
  tree.nodes.lb = {
    model: 'traffic/load-balancer',
    count: 2,
    params: { upstream: 'db', ...QUICK },
  };
  Object.assign(tree.clients.app, { target: 'lb', cancel });
  const parsed = parseScenario(JSON.stringify({ ...tree, maxEvents: 4e6 }), {
    file,
    models,
    // Parameters are passed as overrides, as in a hunt, so that combinations without effect are not rejected.
    settings: Object.entries({ like: 'none', ...params }).map(([name, value]) => ({
      path: `nodes.lb.params.${name}`,
      value: String(value),
    })),
  });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

test.each([
  ['consensus/raft-hunt.yaml', {}],
  ['replication/leader-tokens-hunt.yaml', {}],
  ['replication/chain-hunt.yaml', {}],
  ['replication/leaderless-hunt.yaml', { resend: 'idempotent' }],
])('%s keeps its guarantees behind a balancer with %o', async (file, fixed) => {
  let checked = 0;
  const property = fc.property(anyParams, oneOf('never', 'on-answer'), fc.nat(), (params, cancel, seed) => {
    const { failures, unknown, expectations } = caseOf(behind(file, { ...params, ...fixed }, cancel), seed);
    expect(failures.map(({ signature, explanation }) => `${signature}: ${explanation}`)).toEqual([]);
    expect(unknown).toBeUndefined();
    checked += expectations[0]!.checked;
  });
  await fc.assert(property, { numRuns: effort(6, 200), seed: 1 });
  expect(checked).toBeGreaterThan(0);
});

test('control: resending writes breaks a store that does not deduplicate them', () => {
  const scenario = behind('replication/leaderless-hunt.yaml', {
    timeout: '20ms',
    attempts: 4,
    retryTimeouts: true,
    resend: 'all',
  });
  const fails = (seed: number) => caseOf(scenario, seed).failures[0]?.signature === 'linearizable(app)';
  expect(Array.from({ length: 100 }, (_, i) => i + 1).some(fails)).toBe(true);
});

test('identity, token, priority and the time left reach each server', () => {
  const store = server((request, ctx, nth) => (nth === 2 ? undefined : ctx.ok(request, null, 7)));
  run(
    `
duration: 5s
nodes:
  db: { model: store, count: 2 }
  lb: { model: traffic/load-balancer, params: { upstream: db, timeout: 100ms, attempts: 2, retryTimeouts: true } }
clients:
  app: { target: lb, arrivals: constant(1/s), operations: { read: 100% }, maxOperations: 2, deadline: 500ms, priority: 3 }`,
    { store },
  );
  const [first, second, retry] = store.got;
  const kept = { session: first!.session, sequence: 2, tokens: { db: 7 }, priority: 3 };
  expect(second).toMatchObject({ ...kept, left: 500e6, by: 1 });
  expect(retry).toMatchObject({ ...kept, left: 400e6, by: 0 });
});
