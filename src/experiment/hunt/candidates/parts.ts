/**
 * Removes or replaces parts of a scenario, together with the expectations about them.
 *
 * The functions return `undefined` if the remaining scenario would not be valid.
 */

import type { Instant } from '../../../kernel/time.js';
import type { AnyModel } from '../../../model/model.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { groupOf, keywordAndDataOf } from '../../../scenario/expectations/index.js';
import { parseScenario } from '../../../scenario/parse.js';
import { printScenario } from '../../../scenario/print.js';
import { resourcesOf, settingProblems } from '../../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { emptyKeyClasses } from '../../../sim/workload/key-classes.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import { slotsIn } from '../../run/simulate/deployments.js';
import { isNamed, numbersNamed, rerouted } from './refer.js';

type Models = ReadonlyMap<string, AnyModel>;

/** Removes client or node groups. Returns `undefined` if they are still referenced, or if no clients or nodes remain. */
export function withoutGroups(scenario: Scenario, ...gone: readonly string[]): Scenario | undefined {
  if (gone.some((name) => isNamed(scenario, name))) return undefined;
  const nodes = scenario.nodes
    .filter(({ name }) => !gone.includes(name))
    .map((group) => rerouted(group, (name) => (gone.includes(name) ? undefined : name)));
  const clients = scenario.clients.filter(({ name }) => !gone.includes(name));
  // A file with an empty class of keys is invalid.
  const emptyIn = (groups: Scenario['clients']) => emptyKeyClasses(groups, scenario.keyClasses).length;
  if (emptyIn(clients) > emptyIn(scenario.clients)) return undefined;
  const expect = scenario.expect.filter((expectation) => !gone.includes(groupOf(expectation)));
  return nodes.length === 0 || clients.length === 0 ? undefined : { ...scenario, nodes, clients, expect };
}

const EVENTUAL = new Set(['progress', 'recovers', 'converges', 'total-queue', 'set-full', 'pn-counter']);

/** Whether the case checks only safety. Liveness checks would fail merely because shrinking removes or delays work. */
export const isAboutSafety = ({ expect, clients }: Scenario): boolean =>
  expect.every((expectation) => {
    const [keyword, spec] = keywordAndDataOf(expectation) ?? [];
    const isTimed = (keyword?.waitsFor ? keyword.waitsFor(spec) : keyword?.calmAtEnd) !== undefined;
    // A workload has the same time to recover, however short the run is.
    const recovers = clients.some(({ name, workload }) => workload && name === groupOf(expectation));
    return !isTimed && (!EVENTUAL.has(expectation.kind) || (recovers && keyword?.finalReads !== undefined));
  });

/** Whether a failure may depend on the load, in which case shrinking must not reduce the number of requests. */
export const isAboutLoad = ({ expect }: Scenario): boolean => expect.some(({ kind }) => kind === 'recovers');

/** Writes the scenario as a file and parses it. Data files are not available, so they are reported as problems. */
export const reparsed = (scenario: Scenario, models: Models) =>
  parseScenario(printScenario(scenario, models), {
    file: 'minimal.yaml',
    models,
    families: scenario.families,
    readFile: () => undefined,
    isShrunk: true,
  });

/** Whether the parameters of all models are valid, after callees or nodes were removed. */
export const isSound = (scenario: Scenario, models: Models): boolean =>
  hasNamedNodes(scenario, models) &&
  scenario.nodes.every(
    ({ name, model, params }) =>
      !models.has(model) || settingProblems(models.get(model)!, params, name, scenario.nodes).length === 0,
  );

/**
 * Whether each resizable group still has at least one node, and every node that a fault or link names. Lowering or
 * removing the group's size limit can break this.
 */
export const hasNamedNodes = (scenario: Scenario, models: Models): boolean =>
  scenario.nodes.every(
    ({ name, count, lifecycle }) =>
      lifecycle === undefined ||
      (slotsIn(scenario.nodes, models).get(name) ?? count) >= Math.max(1, ...numbersNamed(scenario, name)),
  );

/** Replaces the client group of the same name. */
export function withClients(scenario: Scenario, group: ClientGroup): Scenario {
  const has = (f: string) => group.operations.some((operation) => operation.f === f);
  return {
    ...scenario,
    clients: scenario.clients.map((each) => (each.name === group.name ? group : each)),
    expect: boundsOf(scenario, group, ({ operation }) => has(operation ?? group.operations[0]!.f)),
  };
}

/** Replaces the node group of the same name, and removes expectations about resources that it no longer has. */
export function withNodes(scenario: Scenario, group: NodeGroup, models: Models): Scenario {
  const model = models.get(group.model);
  const stations = model === undefined ? undefined : resourcesOf(model, group.params);
  return {
    ...scenario,
    nodes: scenario.nodes.map((each) => (each.name === group.name ? group : each)),
    expect: boundsOf(
      scenario,
      group,
      ({ station }) => station === undefined || (stations?.includes(station.resource) ?? true),
    ),
  };
}

/** Removes bounds whose operation or resource the group no longer has. */
const boundsOf = (
  { expect }: Scenario,
  group: ClientGroup | NodeGroup,
  has: (bound: Bound) => boolean,
): Scenario['expect'] =>
  expect.filter((each) => each.kind !== 'bound' || each.of !== group.name || has(each));

/** Ends the run at `duration`, and removes the faults that begin later. */
export function endingAt(scenario: Scenario, duration: Instant): Scenario | undefined {
  if (duration <= 0 || scenario.clients.some(({ from }) => from >= duration)) return undefined;
  if (scenario.clients.some(({ schedule }) => schedule !== undefined && schedule[0]!.at >= duration))
    return undefined;
  const { warmUp, warmUpBy } = scenario;
  const early = warmUpBy.kind !== 'time' || warmUp < duration;
  return {
    ...scenario,
    duration,
    warmUp: early ? warmUp : 0,
    faults: scenario.faults.filter(({ at }) => at < duration),
    clients: scenario.clients.map((group) => clientsUntil(group, duration)),
  };
}

function clientsUntil(group: ClientGroup, end: Instant): ClientGroup {
  const cut = { ...group, until: Math.min(group.until, end) };
  const schedule = group.schedule?.filter(({ at }) => at < end);
  return schedule === undefined ? cut : scheduled(cut, schedule);
}
