/** Commands on a queue: errors, explanations, traces, and checks of a run's own history. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { PASSES } from '../../../src/experiment/hunt/candidates.js';
import { followed, hopsOf, scenarioWith, service } from '../../sim/spans/followed.js';
import { verboseForetellIn } from '../../support/foretell.js';
import { models } from '../../support/small-scenario.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-messaging-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = verboseForetellIn(folder);

function outputOf(...args: string[]): string {
  const { status, stdout, stderr } = foretell(...args);
  return `${status} ${stdout}${stderr}`.replace(/\s+/g, ' ');
}

const nodes = (params: object = {}, count = 1) => ({
  a: { model: 'messaging/queue', count, params: { consumers: 'b', ...params } },
  b: service(['compute 10ms']),
});

function run(params: object, rest: object = {}): string {
  const clients = { app: { target: 'a', arrivals: 'constant(10/s)', operations: { mail: '100%' } } };
  writeFileSync(
    join(folder, 'q.yaml'),
    JSON.stringify({ duration: '3s', nodes: nodes(params), clients, ...rest }),
  );
  return outputOf('run', 'q.yaml', '--jobs', '1', '--no-report', '--history');
}

test.each([{ priorities: ['mial'] }, { measuredOperations: 'mial' }])('%j is rejected', (params) => {
  expect(run(params)).toMatch(/^64 q.yaml:1:\d+.*the scenario sends: mail .*did you mean mail\?/);
});

test('an operation that only a step sends is known', () => {
  const web = service([{ 'by chance': { '50%': ['call a.mail'] } }]);
  expect(() =>
    scenarioWith({ ...nodes({ measuredOperations: 'mail' }), web }, { target: 'web' }),
  ).not.toThrow();
});

test('shrinking keeps an operation that a parameter names', () => {
  const first = scenarioWith(nodes({ priorities: 'mail' }), { operations: { mail: '50%', bulk: '50%' } });
  const steps = PASSES.flatMap(({ propose }) =>
    [...propose(first, { models })].map(({ what }) => what),
  ).join();
  expect(steps).toContain('only mail');
  expect(steps).not.toContain('only bulk');
});

test('drop-next with a wrong name lists the right ones', () => {
  const faults = [{ at: '1s', for: '1s', 'drop-next': 'a', message: 'mial' }];
  expect(run({}, { faults })).toMatch(/^1 .*affected nothing.*named mail.* reply.*did you mean mail\?/);
});

test('a violation lists the events of its message, and check finds it in the written history', () => {
  const faults = [{ at: '2s', for: '800ms', pause: 'b' }];
  expect(
    run({ visibilityTimeout: '500ms', prefetch: 50 }, { faults, observe: ['no-duplicates(b)'] }),
  ).toMatch(
    /Observed violation.*Fault: pause b.*a\/1 delivers .* redelivers .*End of fault.* acknowledges .* acknowledges /,
  );
  const check = (...args: string[]) =>
    outputOf('check', 'out/q/latest/messages/a.jsonl', '--expect', ...args);
  expect(check('no-duplicates')).toMatch(/^1 .*processed twice.*pause b/);
  expect(check('at-least-once')).toMatch(/^0 /);
  expect(check('lag <= 1s')).toMatch(/^0 /);
  expect(check('lag <= 700ms')).toMatch(/^1 .*waited longer than 700 ms/);
  expect(check('lag')).toMatch(/^64 .*lag < 5s/);
});

test('a publish at a partitioned leader waits, and is not counted as work', () => {
  const faults = [{ at: '3s', for: '4s', partition: 'isolate(leader(a))' }];
  const hops = hopsOf(followed(nodes({}, 3), {}, { faults }));
  expect(hops['wait for a confirm at a']).toBeGreaterThan(10);
  expect(hops).not.toHaveProperty('work at a');
});
