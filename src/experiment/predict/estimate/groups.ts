/** The groups of a scenario as input to demand functions: their sizes, mean parameter values and steps. */
import { put, sumOf } from '../../../kernel/collect.js';
import { mean } from '../../../language/distributions/index.js';
import { type Demand, demand, type Load, type Sized } from '../../../model/demand.js';
import type { AnyModel } from '../../../model/model.js';
import type { OperationKinds } from '../../../model/operations.js';
import type { Policy } from '../../../model/policy.js';
import { machinesOf, resizedBy } from '../../../scenario/resized.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../../scenario/scenario.js';
import { podsPerMachine } from '../../../sim/deployments/packing.js';
import type { Placement } from '../../../sim/places/placement.js';
import { requestsOf } from '../../../sim/pods/resources.js';
import { handlerFor, type OperationSteps, OTHER } from '../../../sim/steps/compile.js';
import { insideOf, keywordOf } from '../../../sim/steps/keywords.js';
import type { Step } from '../../../sim/steps/step.js';
import { type MachineShares, packingOf } from './machines.js';

/** A group of nodes or of clients. `nodes` is the largest size of a group that an autoscaler resizes. */
export interface Member extends Sized {
  readonly placement: Placement | undefined;
  readonly calls: Readonly<Record<string, Partial<Policy>>>;
  /** The following fields are absent for client groups. */
  readonly stated?: NodeGroup;
  readonly model?: AnyModel;
  /** The smallest size, if the group is resized. */
  readonly nodesMin?: number;
  /** What decides the size, if the model that resizes the group declares it. */
  readonly targets?: NonNullable<ReturnType<typeof resizedBy>>['targets'];
  /** Whether instances start when requests need them, so that a failed one is replaced at once. */
  readonly isOnDemand?: boolean;
  readonly machines?: SharedMachines | undefined;
}

/** The group of machines for whose cores the nodes compete, the cores of each, and the nodes of all groups on them. */
interface SharedMachines {
  readonly group: string;
  readonly cores: number;
  readonly guests: number;
  /** Known only if all nodes fit, and neither zones nor changes of size decide where they run. */
  readonly shares: MachineShares | undefined;
}

/** The number of nodes that always run. Availability is computed from this number. */
export const fewestNodes = ({ nodes, nodesMin = nodes }: Member): number =>
  Math.max(1, Math.min(nodes, nodesMin));

export function membersOf(
  { nodes }: Scenario,
  models: ReadonlyMap<string, AnyModel>,
  kinds: OperationKinds,
): ReadonlyMap<string, Member> {
  const resized = nodes.flatMap(({ model, params }) => resizedBy(models.get(model), params) ?? []);
  const rangeOf = (name: string) => resized.find(({ group, isRollout }) => group === name && !isRollout);
  const largest = (group: NodeGroup): number => {
    const machines = machinesOf(group, nodes, models);
    const room =
      machines && podsPerMachine(machines.allocatable, requestsOf(group)) * largest(machines.group);
    return Math.max(1, Math.min(room ?? Infinity, rangeOf(group.name)?.max ?? group.count));
  };
  const packings = new Map<NodeGroup, ReturnType<typeof packingOf>>();
  const sharedBy = (tenant: NodeGroup): Member['machines'] => {
    const { group, allocatable } = machinesOf(tenant, nodes, models) ?? {};
    if (group === undefined || allocatable!.cpu === Infinity) return undefined;
    const tenants = nodes.filter(({ lifecycle }) => lifecycle?.machines === group.name);
    const isFixed = [group, ...tenants].every(
      ({ name, count, placement }) => count > 0 && !rangeOf(name) && !placement,
    );
    const packing = isFixed
      ? (packings.get(group) ?? put(packings, group, packingOf(tenants, allocatable!)))
      : undefined;
    const shares = packing?.(tenant);
    return {
      group: group.name,
      cores: allocatable!.cpu,
      guests: sumOf(tenants, largest),
      shares: shares?.(group.count) && shares,
    };
  };
  return new Map(
    nodes.map((stated) => {
      const { name, placement, calls } = stated;
      const model = models.get(stated.model)!;
      const range = rangeOf(name);
      const means = Object.entries(stated.params).map(([key, setting]) => [
        key,
        model.params[key]?.kind === 'steps' ? setting : meanOf(setting, kinds),
      ]);
      const sizes = {
        nodes: largest(stated),
        machines: sharedBy(stated),
        ...(range && {
          nodesMin: range.min ?? 0,
          targets: range.targets,
          isOnDemand: range.isOnDemand === true,
        }),
      };
      return [name, { name, placement, calls, stated, model, params: Object.fromEntries(means), ...sizes }];
    }),
  );
}

/** The parameters of a group for one kind of request. Steps become functions that return their demand. */
export function paramsFor({ params, stated }: Member, load: Load, kinds: OperationKinds): Sized['params'] {
  const withSteps = { ...params };
  for (const [key, setting] of Object.entries(stated?.params ?? {}))
    if (typeof setting === 'object' && 'steps' in setting) {
      const demandOf = (sent: string) => {
        const handler = handlerFor(setting.steps, sent, kinds);
        const operation = handler?.f ?? sent;
        const own = { operation, kind: kinds.kindOf(operation), isRead: kinds.isRead(operation) };
        return demandOfSteps(handler, { ...load, ...own });
      };
      withSteps[key] = Object.assign(demandOf, { listed: setting.steps.map(({ operation }) => operation) });
    }
  return withSteps;
}

const entryFor = <T extends { readonly operation: string }>(
  all: readonly T[],
  f: string,
  kinds: OperationKinds,
) => [f, kinds.kindOf(f), OTHER].flatMap((name) => all.find(({ operation }) => operation === name) ?? [])[0];

function meanOf(setting: ParamSetting, kinds: OperationKinds): unknown {
  if (typeof setting !== 'object') return setting;
  if ('distribution' in setting) return mean(setting.distribution);
  if ('delays' in setting)
    return (operation: string) =>
      mean(entryFor(setting.delays, operation, kinds)?.distribution ?? setting.other);
  // Every other setting wraps one list.
  return 'written' in setting ? setting.value : Object.values(setting)[0];
}

function demandOfSteps(listed: OperationSteps | undefined, load: Load): Demand {
  if (listed === undefined) return [demand.ignores(`${load.operation}, which has no steps`), demand.fail];
  const listedAs = listed.operation === OTHER ? undefined : listed.operation;
  const seen = new Map<string, number>();
  const of = (steps: readonly Step[]): Demand =>
    steps.map((step) => {
      const nth = (seen.get(step.kind) ?? 0) + 1;
      seen.set(step.kind, nth);
      const keyword = keywordOf(step);
      if (keyword.demand !== undefined) return keyword.demand(step, { ...load, listedAs, nth, of });
      const { how, ways } = insideOf(step);
      return [demand.ignores(`the step ${step.kind}`, 'all'), how === 'in turn' && ways.map(of)];
    });
  return of(listed.steps);
}
