/** Lists what a hunt could be expected to exercise. The parts that no case exercises are reported with the result. */

import type { Unexercised } from '../../analysis/results/hunt.js';
import { percentNotation } from '../../language/quantity-format.js';
import { excludedFor } from '../../scenario/never.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { clock } from '../../sim/faults/clock.js';
import { crash } from '../../sim/faults/crash.js';
import type { AnyFault, HuntedCluster } from '../../sim/faults/index.js';
import { partition } from '../../sim/faults/partition.js';
import { pause } from '../../sim/faults/pause.js';
import { isListener } from '../../sim/workload/client-group.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { hasOwnModel, keyOfPart } from './exercised-parts.js';
import { clusterOf, duplicates } from './generate/cluster.js';
import type { Cases } from './generate.js';

/** The faults that a reader assumes to be tested. Other kinds are listed only if a group excludes them. */
const MAIN: readonly AnyFault[] = [crash, pause, partition, clock];
/** Faults need this share of a run before its fault-free end. */
const FAULTY_SHARE_MIN = 1 / 20;

export function partsToExercise(cases: Cases, models: Models): readonly Unexercised[] {
  const { variants, hunting, probeResults } = cases;
  const [first] = variants as readonly [Scenario];
  const cluster = clusterOf(first, models, hunting, probeResults?.groups);
  const hasOwnProtocol = ({ name }: NodeGroup) =>
    cluster.groups.some((each) => each.name === name && each.hasOwnModel && each.reaches.includes(name));
  const faults = first.nodes.flatMap((group) => {
    const others = (group.never ?? []).filter((name) => MAIN.every((kind) => kind.name !== name));
    return [
      ...MAIN.map((kind) => ({ name: kind.name, why: whyNot(kind, group, cases, cluster) })),
      ...others.map((name) => ({ name, why: 'never' as const })),
      ...(hasOwnProtocol(group) && !duplicates(first)
        ? [{ name: 'duplicate', why: 'network' as const }]
        : []),
    ].map((each): Unexercised => ({ kind: 'fault', group: group.name, ...each }));
  });
  const limits = (probeResults?.groups ?? []).flatMap(({ group, needsAll }) =>
    needsAll ? ({ kind: 'assumption', group, name: 'goneMax = 0' } as const) : [],
  );
  const all = [
    ...faults,
    ...limits,
    ...variants.flatMap((each) => [...ofModels(each, models), ...operationsOf(each)]),
  ];
  return [...new Map(all.map((part) => [keyOfPart(part), part])).values()];
}

/** The reason to report if a kind of fault never hits a group. */
function whyNot(
  kind: AnyFault,
  group: NodeGroup,
  { variants, hunting }: Cases,
  cluster: HuntedCluster,
): NonNullable<Unexercised['why']> {
  const [scenario] = variants as readonly [Scenario];
  const target = cluster.groups.find(({ name }) => name === group.name);
  if (excludedFor(scenario, group).includes(kind.name)) return 'never';
  if (hunting.faults.max === 0) return 'hunt.faults';
  if (target === undefined) return 'hunt.targets';
  if (!cluster.kinds.includes(kind)) return 'hunt.kinds';
  if ((cluster.healedAt ?? Infinity) < FAULTY_SHARE_MIN * cluster.duration) return 'duration';
  if (kind.canDraw(cluster, target)) return 'chance';
  const never = new Set<never>();
  const tolerant = { ...target, never, downMax: Infinity, driftMax: Infinity };
  return kind.canDraw({ ...cluster, never }, tolerant) ? 'model' : 'no effect';
}

/** The handlers of the user's models, their liveness conditions that no expectation checks, and their limit on drift. */
const ofModels = ({ nodes, expect }: Scenario, models: Models): readonly Unexercised[] =>
  nodes.filter(hasOwnModel).flatMap(({ name: group, model, params }) => {
    const { on, eventually = [], assumes } = models.get(model)!;
    const driftMax = assumes?.(params).clockDriftMax;
    const limits = driftMax === undefined ? [] : [`clockDriftMax = ${percentNotation(driftMax)}`];
    const isChecked = (name: string) =>
      expect.some((each) => each.kind === 'eventually' && each.group === group && each.condition === name);
    return [
      ...Object.keys(on).map((name) => ({ kind: 'handler', group, name }) as const),
      ...limits.map((name) => ({ kind: 'assumption', group, name }) as const),
      ...eventually.flatMap((name) =>
        isChecked(name) ? [] : ({ kind: 'eventually', group, name } as const),
      ),
    ];
  });

/** The operations of clients with a history. With programs, an operation that never succeeds affects the verdict instead. */
const operationsOf = (scenario: Scenario): readonly Unexercised[] =>
  scenario.clients
    .filter((group) => group.history && !group.script && !isListener(group) && !hasPrograms(scenario))
    .flatMap(({ name: group, operations }) =>
      operations.flatMap(({ f: name, weight }) =>
        weight > 0 ? ({ kind: 'operation', group, name } as const) : [],
      ),
    );
