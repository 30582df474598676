/** Lists the failure modes of a design, each as the settings that turn its file into an ordinary scenario with one fault. */

import type { FailureMode } from '../../../analysis/results/design.js';
import { IN_CHARGE } from '../../../analysis/results/roles.js';
import type { Duration } from '../../../kernel/time.js';
import { stepsOf } from '../../../scenario/node-group.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { rolesOfSteps } from '../../../sim/steps/measures.js';
import { hasOpenTimes } from '../../verdict/times/horizon.js';
import { requirementsOf } from '../../verdict/trials.js';
import { faultOf, placesOf } from '../losses.js';
import { countingStoresOf, lossChecksOf, observing } from '../lost-writes.js';
import { availabilityOf } from '../size/slo.js';

export interface Mode extends Pick<FailureMode, 'kind' | 'of' | 'node' | 'text'> {
  /** The fault in the notation of `--surviving`. */
  readonly fault: string;
  /** Whether the fault may start a failover. */
  readonly mayFailOver?: boolean;
}

const SLOWDOWN = 10;

export function modesOf({ scenario, models }: LoadedScenario): Mode[] {
  const ofGroups = scenario.nodes.flatMap((group): Mode[] => {
    const { name: of, count } = group;
    const roles = [...Object.keys(models.get(group.model)!.selectors ?? {}), ...rolesOfSteps(stepsOf(group))];
    const role = count > 1 ? roles.find((each) => IN_CHARGE.includes(each)) : undefined;
    // A sharded group has several leaders, and a group that changes its size may have no first node.
    const selector = role
      ? `random(${role}(${of}))`
      : group.lifecycle || count === 0
        ? `random(${of})`
        : `${of}/1`;
    const node = role ? `the ${role}` : count === 1 && !group.lifecycle ? 'the only node' : 'one node';
    // `isolate` would leave the clients connected.
    const others = [
      ...(scenario.nodes.length > 1 ? [`others(all, ${of})`] : []),
      ...scenario.clients.map(({ name }) => name),
    ];
    const cut = others.length > 0 ? `split(${of}, [${others.join(', ')}])` : `isolate(${of})`;
    return [
      // The single node of a regional group stands for a managed service with nodes in every zone.
      ...(count === 1 && group.placement?.isRegional ? [] : ofNode(of, node, selector, count > 1)),
      // The other nodes may do most of the work, as read replicas do.
      ...(role ? ofNode(of, 'a follower', `random(others(${role}(${of})))`, false) : []),
      { kind: 'group unreachable', of, text: `${of} unreachable`, fault: `partition(${cut})` },
    ];
  });
  const mayFailOver = ofGroups.some((each) => each.mayFailOver);
  const ofZones = placesOf(scenario, 'zone').map(
    (of): Mode => ({ kind: 'zone lost', of, text: `zone ${of} lost`, fault: `zone(${of})`, mayFailOver }),
  );
  return [...ofGroups, ...ofZones];
}

const ofNode = (of: string, node: string, selector: string, mayFailOver: boolean): Mode[] => [
  { kind: 'node lost', of, node, text: `${node} of ${of} lost`, fault: `crash(${selector})`, mayFailOver },
  { kind: 'node slow', of, node, text: `${node} of ${of} slow`, fault: `slow(${selector}, by=${SLOWDOWN})` },
];

/** The expectations that apply under any fault. The cost of an outage says nothing about that of a month. */
export function objectivesOf(scenario: Scenario): readonly string[] {
  const own = requirementsOf(scenario).flatMap(({ kind, text }) => (kind === 'cost' ? [] : text));
  return own.length > 0 ? own : availabilityOf(scenario);
}

/** The times are left open, so that the bounds apply from the fault until the recovery. */
export const settingsFor = (mode: Mode, length: Duration, base: LoadedScenario): Override[] => [
  { path: 'faults', value: `[${faultOf(mode.fault, length)}]` },
  ...withOpenDuration(base.scenario),
  ...checksFor(mode, base),
];

export const withOpenDuration = (scenario: Scenario): Override[] =>
  hasOpenTimes(scenario) && !scenario.timing?.recurring ? [] : [{ path: 'duration', value: 'null' }];

/** The objectives, and a count of the lost writes of the stores that the failure hits. */
export function checksFor(mode: Mode, base: LoadedScenario): Override[] {
  const { scenario } = base;
  const objectives = objectivesOf(scenario);
  const isSame = objectives.join() === scenario.expect.map(({ text }) => text).join();
  const stores = countingStoresOf(base).filter(({ name }) => mode.kind === 'zone lost' || mode.of === name);
  return [
    ...(isSame ? [] : [{ path: 'expect', value: JSON.stringify(objectives) }]),
    ...observing(scenario, lossChecksOf(stores, [...scenario.expect, ...scenario.observe])),
  ];
}
