/** With few connections and slow replicas, the stores stay safe under generated faults, and no connection leaks. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { type Models, simulate } from '../../../src/experiment/run/simulate.js';
import { SECOND } from '../../../src/kernel/time.js';
import type { AnyModel } from '../../../src/model/index.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { effort } from '../../support/effort.js';
import { jobsIn } from '../../support/record.js';
import { models as builtin, scenarioOf } from '../../support/small-scenario.js';

const SEEDS = effort(15, 200);
const P = 'nodes.db.params';

/** The seeds use these settings in turn: requests are rejected, requests queue, and replicas fall far behind. */
const SETTINGS = [
  { maxConnections: '2', queueLimit: '1', service: 'exponential(2ms)', applyTime: 'exponential(1ms)' },
  { maxConnections: '3', service: 'exponential(1ms)', cores: '1', applyTime: 'exponential(5ms)' },
  { maxConnections: '50', applyTime: 'exponential(30ms)' },
].map((params) => Object.fromEntries(Object.entries(params).map(([name, value]) => [`${P}.${name}`, value])));

/** Continues a scenario without load, so that all requests can finish. */
const drained = (scenario: Scenario, seconds: number): Scenario => ({
  ...scenario,
  duration: scenario.duration + seconds * SECOND,
  maxEvents: 10_000_000,
  clients: scenario.clients.map((group) => ({ ...group, until: Math.min(group.until, scenario.duration) })),
});

function problemsOf(file: string, more: Record<string, string>, models: Models = builtin): readonly string[] {
  const variants = SETTINGS.map((settings) => scenarioOf(`${file}.yaml`, { ...settings, ...more }));
  return Array.from({ length: SEEDS }, (_, seed) => {
    const variant = variants[seed % variants.length]!;
    const scenario = generateScenario(
      { variants: [variant], hunting: huntingOf(variant) },
      models,
      `${seed}`,
    );
    const heldAfter = (seconds: number) =>
      jobsIn(simulate(drained(scenario, seconds), models, { seed: scenario.seed }).record.timeSeries).filter(
        ({ resource, inSystem }) => resource === 'connections' && inSystem > 0,
      );
    // A backlog of retried requests can take minutes to drain. A leaked connection is never freed.
    const held = heldAfter(30).length === 0 ? [] : heldAfter(300);
    // Slow replicas may need longer to converge than the file allows.
    const failures = runCase(scenario, models).failures.filter(
      ({ signature }) => !/^converges/.test(signature),
    );
    return [...failures.map(({ signature }) => signature), ...held.map(({ group }) => `${group} leaks`)].map(
      (problem) => `seed ${seed}: ${problem}`,
    );
  }).flat();
}

const CANCELLING = { 'clients.app.hedge': 'after(5ms)', 'clients.app.cancel': 'on-answer' };
const COSTLY = Object.fromEntries(
  ['servicePerSync', 'servicePerReplica', 'replicaService'].map((name) => [
    `${P}.${name}`,
    'exponential(0.5ms)',
  ]),
);

test.each([
  ['consensus/raft-hunt-reads', COSTLY],
  ['replication/leader-hunt', COSTLY],
  ['replication/leaderless-digests-hunt', {}],
  ['consensus/raft-hunt', {}],
  ['consensus/raft-hunt-reads', {}],
  ['consensus/raft-hunt-members', {}],
  ['consensus/paxos-hunt', {}],
  ['consensus/vr-hunt', {}],
  ['consensus/zab-hunt', {}],
  ['replication/leader-hunt', {}],
  ['replication/leader-hunt', CANCELLING],
  ['replication/leader-tokens-hunt', {}],
  ['replication/chain-hunt', {}],
  ['replication/chain-hunt', CANCELLING],
  ['replication/leaderless-hunt', {}],
  ['replication/multi-leader-hunt', {}],
  ['partitioning/sharded-hunt', {}],
])('%s %j', { timeout: 240_000 }, (file, more) => {
  expect(problemsOf(file, more)).toEqual([]);
});

test('a store that does not respond to some requests is found to leak', { timeout: 60_000 }, () => {
  const store = builtin.get('replication/leader-follower')!;
  const forgetful: AnyModel = { ...store, on: { ...store.on, admitted() {} } };
  const problems = problemsOf('replication/leader-hunt', {}, new Map([...builtin, [store.name, forgetful]]));
  expect(problems.join()).toContain('leaks');
});
