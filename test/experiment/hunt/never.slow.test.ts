/** The key `never` of a group. It is checked on what happens in runs, so the tests also cover schedules that are added later. */

import { describe, expect, test } from 'vitest';
import { PASSES } from '../../../src/experiment/hunt/candidates.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { printScenario } from '../../../src/scenario/print.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { FAULTS } from '../../../src/sim/faults/index.js';
import type { Node } from '../../../src/sim/world/node.js';
import type { World } from '../../../src/sim/world/world.js';
import { casesIn, models, parsed, seedsUpTo } from './own-models.js';

const file = (never: string, more = '') => `
duration: 1s
regions: { us: { zones: 3 } }
nodes:
  safe: { model: ./repeats.js, count: 3, placement: us${never && `, never: [${never}]`} }
  other: { model: ./repeats.js, count: 3, placement: us }
clients:
  a: { target: safe, placement: us, arrivals: poisson(10/s), operations: { write: 100% } }
  b: { target: other, placement: us, arrivals: poisson(10/s), operations: { write: 100% } }
hunt: { workload: as-is, kinds: [${FAULTS.map(({ name }) => name).join(', ')}] }
${more}`;

/** What happened to each group in a run, such as `safe crash`. It is read from the nodes and the network, not from the faults. */
function happenedIn(scenario: Scenario): Set<string> {
  const seen = new Set<string>();
  const worlds: World[] = [];
  const note = ({ group }: Node, what: string) => seen.add(`${group.name} ${what}`);
  const steer = (world: World) => {
    worlds.push(world);
    world.trace!.message = (sender, receiver, _message, _now, _at, fate) => {
      const from = world.nodes[world.network.identityOf(sender)]!;
      const to = world.nodes[world.network.identityOf(receiver)]!;
      // An outage drops the messages of a node that is down anyway.
      if (fate === 'delivered' || fate === 'down' || from.outages + to.outages > 0) return;
      if (fate !== 'held') for (const node of [from, to]) note(node, 'loss');
      const isCut = world.network.rules.some((rule) => rule.blocks(sender, receiver));
      if (isCut && from.group === to.group) note(from, 'partition');
    };
  };
  simulate(scenario, models, { seed: scenario.seed, trace: { from: 0, to: 0 }, steer });
  const { nodes, kernel } = worlds[0]!;
  for (const node of nodes) {
    if (node.incarnation > 0) note(node, 'crash');
    if (!node.fullSpeed) note(node, 'pause');
    if (node.clock.wall(kernel.now) !== kernel.now) note(node, 'clock');
  }
  return seen;
}

const generated = (text: string, seeds: number) => {
  const cases = casesIn(text);
  return seedsUpTo(seeds).map((seed) => generateScenario(cases, models, seed));
};
const happenedInAny = (scenarios: readonly Scenario[]) =>
  new Set(scenarios.flatMap((each) => [...happenedIn(each)]));

const KINDS = ['crash', 'pause', 'partition', 'clock', 'loss'];

// 300 seeds detect a source of faults that 1 % of the seeds have, with a probability of 95 %.
describe.each(KINDS)('a group with never: [%s]', (kind) => {
  test('is spared that fault, but gets the others, and other groups get all', () => {
    const happened = happenedInAny(generated(file(kind), 300));
    expect(KINDS.filter((each) => !happened.has(`safe ${each}`))).toEqual([kind]);
    expect(KINDS.filter((each) => !happened.has(`other ${each}`))).toEqual([]);
  });
});

test('control: without the assumption, the group gets every fault', () => {
  const happened = happenedInAny(generated(file(''), 100));
  expect(KINDS.filter((each) => !happened.has(`safe ${each}`))).toEqual([]);
});

test('shrinking does not turn a degraded link into a partition of a group that assumes none', () => {
  const simpler = (never: string) => {
    const [scenario] = casesIn(file(never, 'faults: [{ at: 0s, degrade: safe/1, loss: 10% }]')).variants;
    const candidates = PASSES.flatMap(({ propose }) => [...propose(scenario!, { models })]);
    return candidates.flatMap((each) => each.scenario.faults.map(({ action }) => action.kind));
  };
  expect(simpler('partition')).not.toContain('partition');
  expect(simpler('')).toContain('partition');
});

test('the machines of a group that never crashes do not crash either', () => {
  const crashes = (never: string) =>
    generated(
      `
duration: 2s
nodes:
  pool: { model: scaling/machine, count: 3 }
  api: { model: service, count: 2, lifecycle: { machines: pool }, resources: { requests: { cpu: 1 } }${never} }
clients: { app: { target: api, arrivals: poisson(5/s) } }
hunt: { workload: as-is, targets: [pool] }`,
      40,
    ).filter((each) => happenedIn(each).has('api crash')).length;
  expect(crashes(', never: [crash]')).toBe(0);
  expect(crashes('')).toBeGreaterThan(0);
});

describe('the file', () => {
  const problemsOf = (text: string) => {
    const read = parsed(text);
    return read.ok ? [] : read.problems;
  };

  test.each([
    ['crash', 'faults: [{ at: 0s, crash: all }]'],
    ['crash', 'faults: [{ at: 0s, outage: zone(us-a) }]'],
    ['crash', 'faults: [{ at: 0s, interrupt: safe, sends: reply, with: crash, lasting: 1ms }]'],
    ['partition', "faults: [{ at: 0s, hold: 'split(other, safe/1)' }]"],
    ['loss', 'faults: [{ at: 0s, partition: isolate(other/1) }]'],
    ['loss', 'network: { loss: 1% }'],
  ])('is refused if it states never: [%s] and %s', (never, more) => {
    expect(problemsOf(file(never, more))).toMatchObject([{ path: 'nodes.safe.never', line: 5 }]);
    expect(problemsOf(file('clock', more))).toEqual([]);
  });

  test.each(["'zone(us-a, other)'", "'others(all, safe)'"])('may crash %s', (nodes) => {
    expect(problemsOf(file('crash', `faults: [{ at: 0s, crash: ${nodes} }]`))).toEqual([]);
  });

  test.each([
    ['crashes', 'crash'],
    ['message-lost', 'loss'],
    ['clock-jump', 'clock'],
  ])('gets a hint for the name %s', (name, meant) => {
    expect(problemsOf(file(name))).toMatchObject([{ received: name, hint: `did you mean ${meant}?` }]);
  });

  test('keeps the assumptions when it is printed', () => {
    const [scenario] = casesIn(file('crash, loss')).variants;
    expect(casesIn(printScenario(scenario!, models)).variants[0]!.nodes[0]!.never).toEqual(['crash', 'loss']);
  });
});
