/** Every host gives the verdict of `foretell run`, in cases whose measured period passes. Replays and hunts try no other times. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Result } from '../../../src/analysis/results/result.js';
import { replies } from '../../../src/host/page/engine/replies.js';
import { loadScenario, matchers, runScenario, runScenarios } from '../../../src/host/testing/index.js';
import { decideRuns } from '../../../src/host/testing/verdict.js';
import { runFile } from '../../../src/index.js';
import { connect } from '../../host/mcp/client.js';
import { effort } from '../../support/effort.js';
import { foretellIn } from '../../support/foretell.js';

expect.extend(matchers);

const folder = mkdtempSync(join(tmpdir(), 'foretell-hosts-'));
cpSync(new URL('cases', import.meta.url), folder, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = foretellIn(folder);
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const json = (...args: string[]): Result => JSON.parse(foretell(...args, '--json', '--no-report').stdout);

/** Returns the page's first result that is not marked as provisional. */
async function ofPage(file: string): Promise<Result | undefined> {
  const request = { file, text: read(file), data: [], task: 'runs', fromLink: false, version: '0' } as const;
  for await (const reply of replies(request))
    if ('stage' in reply && reply.stage !== 'partial') return reply.report.result;
  return undefined;
}

writeFileSync(
  join(folder, 'no-times.yaml'),
  `nodes: { api: { model: service, params: { operations: [ wait 5ms ] } } }
clients: { users: { target: api, arrivals: poisson(10/s) } }
faults: [{ for: 3s, crash: api }]
expect: [ availability(users) > 80% ]`,
);

test.each([
  ['busy-but-stable.yaml', 'pass'],
  ['expiry-after-the-end.yaml', 'fail'],
  ['fault-meets-report.yaml', 'fail'],
  ['hanging-calls.yaml', 'fail'],
  ['late-work.yaml', 'fail'],
  ['no-times.yaml', 'fail'],
])('all hosts agree on %s: %s', async (file, verdict) => {
  const factsOf = (result?: Result) => [result?.verdict, result?.digest, result?.followUp];
  const ofRun = json('run', file, '--junit', 'junit.xml');
  const { followUp = {} } = ofRun;
  expect(ofRun.verdict).toBe(verdict);
  expect(/message="[^"]*the expectations hold/.test(read('junit.xml'))).toBe(
    'moved' in followUp || 'heldUntil_s' in followUp,
  );
  expect(factsOf(await ofPage(file))).toEqual(factsOf(ofRun));
  const { decision } = decideRuns(runScenarios(loadScenario(join(folder, file))));
  expect([decision.verdict, decision.followUp]).toEqual([verdict, followUp]);
  // These two only call what the command calls, so the suite tries one case.
  if (!effort(file === 'expiry-after-the-end.yaml', true)) return;
  expect(factsOf((await runFile(join(folder, file))).result)).toEqual(factsOf(ofRun));
  const { client, call } = await connect(folder);
  const { data } = await call('run', { file, advice: false, seconds: 280 }).finally(() => client.close());
  expect(data.verdict).toBe(verdict);
});

describe.each(['expiry-after-the-end.yaml', 'fault-meets-report.yaml'])('%s', (file) => {
  const loaded = loadScenario(join(folder, file));
  const { text } = loaded.scenario.expect[0]!;

  test('a matcher fails with a command that fails in its own measured period', () => {
    const { pass, message } = matchers.toMeet.call({ isNot: false } as never, runScenarios(loaded), text);
    expect([pass, message()]).toEqual([false, expect.stringContaining('When: the expectations hold')]);
    const { verdict, followUp } = json(
      .../foretell (run .*)/
        .exec(message())![1]!
        .replace(/\S+\.yaml/, file)
        .split(' '),
    );
    expect([verdict, followUp]).toEqual(['fail', undefined]);
  });

  test('a replay, a single run and runs with replaced parts keep their times', () => {
    const { verdict, followUp } = json('replay', file);
    expect([verdict, followUp]).toEqual(['pass', undefined]);
    expect(runScenario(loaded)).toMeet(text);
    expect(runScenarios(loaded, { faults: loaded.scenario.faults })).toMeet(text);
  });
});

test('a bound that is not in the file also applies to the outage alone', () => {
  const runs = runScenarios(loadScenario(join(folder, 'no-times.yaml'), { set: { expect: '[]' } }), {
    runs: 3,
  });
  expect(runs).not.toMeet('availability(users) > 80%');
  expect(runs[0]).toMeet('availability(users) > 80%');
});

test('a hunt needs no times, and its minimal file pins those that it found', () => {
  writeFileSync(
    join(folder, 'lossy.yaml'),
    `nodes:
  orders: { model: messaging/queue, params: { consumers: billing, ack: auto } }
  billing: { model: service, params: { threads: 1, operations: [ wait 900ms ] } }
clients: { shop: { target: orders, arrivals: poisson(1/s) } }
faults: [{ for: 1s, every: 7s, crash: billing }]
hunt: { network: as-is, kinds: [crash] }
expect: [ at-least-once(orders) ]`,
  );
  expect(foretell('hunt', 'lossy.yaml', '--runs', '20', '--no-report')).toMatchObject({ status: 1 });
  const minimal = read('out/lossy/latest/minimal.yaml');
  expect(minimal).toMatch(/^duration: .*^continue: false.*pinned: true/ms);
  expect(minimal).not.toContain('every:');
  expect(foretell('replay', 'out/lossy', '--no-report')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('reproduced the recorded run'),
  });
});
