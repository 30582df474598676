/** Decides whether a scenario can be searched exhaustively, and collects what the search needs to know about it. */

import { linearizableIn } from '../../../analysis/check/linearizable-object.js';
import { emptyMetrics } from '../../../analysis/metrics/metrics.js';
import type { ClientRecord } from '../../../analysis/run-record.js';
import type { Json } from '../../../kernel/json.js';
import { MILLISECOND } from '../../../kernel/time.js';
import { keyPicker } from '../../../language/keys/index.js';
import type { NodeId } from '../../../model/message.js';
import { type Expectation, evaluate } from '../../../scenario/expectations/index.js';
import type { Hunting, Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { Group } from '../../../sim/world/node.js';
import type { World } from '../../../sim/world/world.js';
import { hasPrograms } from '../../run/simulate/programs.js';
import { type Models, Run, simulate } from '../../run/simulate.js';
import { hasOwnModel } from '../exercised-parts.js';
import { canBeScheduled } from '../explicit/record-clients.js';
import { clusterOf } from '../generate/faults.js';
import type { Bounds } from './growth.js';
import type { Clocks, Habitat } from './machine.js';
import { Unsearchable } from './unsearchable.js';

export interface System {
  /** The scenario without its faults. */
  readonly scenario: Scenario;
  readonly models: Models;
  /** A world of that scenario, which never runs. */
  readonly world: World;
  readonly clients: readonly ClientGroup[];
  /** The key of all generated operations. */
  readonly key: Json;
  readonly isOrdered: boolean;
  readonly isLossy: boolean;
  /** For each node, its group and how many of those may be recovering. It is 0 if the node never crashes. */
  readonly limits: readonly { readonly members: readonly NodeId[]; readonly downMax: number }[];
  /** The bounds beyond which the assumptions or the clients allow nothing. */
  readonly boundsMax: Bounds;
  readonly expectations: readonly Expectation[];
  /** The groups whose invariants are searched. Those of a built-in model count only if the file names them. */
  readonly monitored: readonly Group[];
  violates(clients: readonly ClientRecord[]): boolean;
}

const NODES_MAX = 9;

/** The checks that a history decides by its order alone, and that no later operation can satisfy again. */
const OF_ORDER: ReadonlySet<string> = new Set(
  'linearizable sequential causal read-your-writes monotonic-reads monotonic-writes writes-follow-reads counter unique-ids'.split(
    ' ',
  ),
);

/** Throws {@link Unsearchable} for what the file itself rules out. The rest shows when the handlers run. */
export function systemOf(stated: Scenario, models: Models, hunting: Hunting): System {
  const scenario: Scenario = { ...stated, faults: [], observe: [], warmUp: 0, warmUpBy: { kind: 'time' } };
  const cluster = clusterOf(scenario, models, hunting);
  const mayCause = (...kinds: string[]) =>
    hunting.faults.max > 0 && kinds.some((kind) => hunting.kinds.includes(kind));
  const obstacle =
    obstacleIn(scenario, models) ??
    (!hunting.network && !mayCause('hold', 'degrade') && 'the key hunt allows no late messages');
  if (obstacle) throw new Unsearchable(obstacle);
  const world = worldOf(scenario, models, scenario.seed);
  const expectations = scenario.expect.filter(({ kind }) => OF_ORDER.has(kind));
  const monitored = scenario.nodes
    .filter(
      (group) =>
        hasOwnModel(group) ||
        scenario.expect.some((each) => each.kind === 'invariant' && each.group === group.name),
    )
    .map(({ name }) => world.groups.get(name)!)
    .filter(({ checked }) => Object.keys(checked).length > 0);
  if (expectations.length + monitored.length === 0)
    throw new Unsearchable('it can check none of the expectations');
  const limits = world.nodes.flatMap(({ group: { name, model, members } }) => {
    const target = cluster.groups.find((each) => each.name === name);
    const crashes = target !== undefined && mayCause('crash') && !target.never.has('crash');
    return model === undefined
      ? []
      : { members, downMax: !crashes ? 0 : target.downMax < members.length ? target.downMax : Infinity };
  });
  const { clients } = scenario;
  return {
    scenario,
    models,
    world,
    clients,
    key: clients.length > 0 ? keyPicker(clients[0]!.keys, world.stream('first key'))() : null,
    isOrdered: cluster.inOrder || cluster.never.has('message-reordered'),
    isLossy: !cluster.never.has('message-lost') && !cluster.hasLosslessGroup,
    limits,
    boundsMax: {
      operations: clients.reduce((sum, { schedule }) => sum + (schedule?.length ?? Infinity), 0),
      crashes: limits.some(({ downMax }) => downMax > 0) ? Infinity : 0,
      timeouts: Infinity,
      overtakes: Infinity,
      duplicates: cluster.never.has('message-duplicated') ? 0 : Infinity,
    },
    expectations,
    monitored,
    violates: checkerOf(scenario, models, expectations),
  };
}

function obstacleIn(scenario: Scenario, models: Models): string | undefined {
  const { nodes, clients } = scenario;
  if (hasPrograms(scenario)) return 'the system runs programs';
  if (nodes.reduce((sum, { count }) => sum + count, 0) > NODES_MAX)
    return `the system has more than ${NODES_MAX} nodes`;
  const leased = nodes.find(({ model, params }) => {
    const { lease, clockDriftMax = Infinity } = models.get(model)!.assumes?.(params) ?? {};
    return lease !== undefined || clockDriftMax < Infinity;
  });
  if (leased) return `${leased.name} depends on elapsed time`;
  const complex = clients.find((group) => !canBeScheduled(group));
  return complex && `${complex.name} has transactions, sessions or keys of its own, or no history`;
}

export const worldOf = (scenario: Scenario, models: Models, seed: string): World =>
  new Run(scenario, models, { seed, engine: 'general', hasOneWindow: true }).world;

/** @param isFixed whether each delay among the parameters has one value, so that a handler is a function of its state and event */
export function habitatsIn({ nodes }: World, clocks: Clocks, isFixed: boolean): Habitat[] {
  const isClient = (id: NodeId) => nodes[id] !== undefined && nodes[id].group.model === undefined;
  return nodes
    .filter(({ group }) => group.model !== undefined)
    .map((node) => {
      if (!node.exists) throw new Unsearchable(`${node.group.name} changes its size`);
      return {
        node,
        clocks,
        isClient,
        params: isFixed ? withFixedDelays(node.ctx.params, node.group) : node.ctx.params,
      };
    });
}

function withFixedDelays(params: Record<string, unknown>, { model }: Group): unknown {
  const entries = Object.entries(params).map(([name, value]) => {
    if (!['delay', 'delays'].includes(model!.params[name]?.kind)) return [name, value];
    const known = new Map<unknown, unknown>();
    const draw = value as (operation: unknown) => unknown;
    return [name, Object.assign((operation: unknown) => known.getOrInsertComputed(operation, draw), draw)];
  });
  return Object.fromEntries(entries);
}

/** Evaluates histories in the record of a run without operations. */
function checkerOf(
  scenario: Scenario,
  models: Models,
  expectations: readonly Expectation[],
): System['violates'] {
  const idle = {
    ...scenario,
    duration: Number(MILLISECOND),
    clients: scenario.clients.map((group) => ({ ...group, maxOperations: 0 })),
  };
  const { record } = simulate(idle, models, { seed: scenario.seed, histories: 'all', hasOneWindow: true });
  const evidence = {
    scenario,
    metrics: emptyMetrics(scenario),
    isHunt: true,
    linearizable: linearizableIn(models),
  };
  const { afterFinalReads: _, ...rest } = record;
  return (clients) =>
    expectations.some((expectation) => {
      const { verdict, checked } = evaluate(expectation, { ...evidence, record: { ...rest, clients } });
      return verdict === 'fail' && checked !== 0;
    });
}
