/**
 * Finds out whether a failure is only that a node without a disk lost its memory. Such a node cannot survive a crash
 * by design, so the scenario may lack the assumption `never: [crash]`.
 */

import type { Minimal } from '../../analysis/results/hunt.js';
import type { AnyModel } from '../../model/model.js';
import { tcpServer } from '../../model/tcp-server.js';
import { contradictionOf, contradictionsIn } from '../../scenario/never.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { withoutFaults } from '../../sim/faults/schedule.js';
import type { World } from '../../sim/world/world.js';
import { type Models, simulate } from '../run/simulate.js';
import { type CaseOptions, runCase } from './case.js';
import { type Cases, generateScenario } from './generate.js';
import type { Minimised } from './minimal.js';

/** The run of the unchanged scenario, which only looks for writes, ends after this many events. */
const EVENTS_MAX = 200_000;

/** Returns the group whose loss of memory explains the failure, if there is one. */
export function lostMemoryIn(
  { scenario, minimal }: Minimised,
  signature: string,
  cases: Cases,
  models: Models,
  options: CaseOptions = {},
): Minimal['lostMemory'] {
  const [own] = cases.variants as readonly [Scenario];
  const group = scenario.nodes.find(({ name, model: path }) => {
    const model = models.get(path)!;
    const assuming = withoutCrashesOf(scenario, name);
    const crashes = scenario.faults.flatMap(({ action }, i) => (contradictionOf(assuming, action) ? i : []));
    // A model with a recovery protocol claims to survive the loss of its memory.
    if (crashes.length === 0 || model.isRecovering !== undefined) return false;
    if (contradictionsIn(withoutCrashesOf(own, name)) > 0) return false;
    const callees = cases.probeResults?.groups.find((each) => each.group === name)?.sendsTo ?? [];
    // These are known to store their data, which saves the runs below.
    if (model.program ? callees.some((callee) => callee !== name) : tcpServer.of(model)?.isReal) return false;
    const spared = runCase(
      { ...scenario, faults: withoutFaults(scenario.faults, new Set(crashes)) },
      models,
      options,
    );
    if (spared.failures.length > 0 || spared.unknown !== undefined) return false;
    // The minimal case may end before the first write, so longer runs are searched too.
    const runs = [scenario, generateScenario(cases, models, minimal.seed), { ...own, maxEvents: EVENTS_MAX }];
    if (runs.some((each) => storesData(each, name, models))) return false;
    // The memory of a program is not in its state, so it cannot be kept.
    if (model.program !== undefined) return true;
    const { failures } = runCase(...remembering(scenario, name, models), options);
    return failures.every((each) => each.signature !== signature);
  });
  if (group === undefined) return undefined;
  return { group: group.name, never: [...(group.never ?? []), 'crash'] };
}

const withGroup = (scenario: Scenario, name: string, change: Partial<NodeGroup>): Scenario => ({
  ...scenario,
  nodes: scenario.nodes.map((group) => (group.name === name ? { ...group, ...change } : group)),
});

const withoutCrashesOf = (scenario: Scenario, name: string) =>
  withGroup(scenario, name, { never: ['crash'] });

/** Whether a node of the group writes to its disk. A program may also store its data by calling other groups. */
function storesData(scenario: Scenario, name: string, models: Models): boolean {
  const worlds: World[] = [];
  simulate(scenario, models, { seed: scenario.seed, steer: (built) => worlds.push(built) });
  const { nodes, programs } = worlds[0]!;
  const callees = [...(programs?.usage.get(name)?.sendsTo ?? [])];
  return (
    callees.some((callee) => callee !== name) ||
    nodes.some(
      ({ group, persisted, disk }) => group.name === name && (persisted !== undefined || disk.writes() > 0),
    )
  );
}

/**
 * Lets the nodes of a group keep their state in a crash. They still lose their timers and their work in progress, so a
 * failure that remains has another cause, such as a request that was only half done.
 */
function remembering(scenario: Scenario, name: string, models: Models): [Scenario, Models] {
  const path = scenario.nodes.find((group) => group.name === name)!.model;
  const model = models.get(path)!;
  const states = new Map<number, unknown>();
  const init: AnyModel['init'] = (durable, ctx, prepared) => {
    const fresh = model.init(durable, ctx, prepared);
    if (ctx.groupName(ctx.self) !== name || !states.has(ctx.self)) states.set(ctx.self, fresh);
    return states.get(ctx.self);
  };
  return [scenario, new Map(models).set(path, { ...model, init })];
}
