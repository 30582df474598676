/** Builds the world of a run from a scenario. */

import { mapped, numbersFrom } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import { createFastQueue } from '../../../kernel/queue/fast.js';
import { createReferenceQueue } from '../../../kernel/queue/reference.js';
import type { EventQueue } from '../../../kernel/queue.js';
import type { Instant } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';
import { conditionsOf } from '../../../model/model.js';
import type { ParamSpec } from '../../../model/params.js';
import { holdersOf } from '../../../scenario/called-groups.js';
import { ownMeasuresOf, versionsOf } from '../../../scenario/node-group.js';
import { sharesCores } from '../../../scenario/resized.js';
import type { NodeGroup, Preparation, Scenario } from '../../../scenario/scenario.js';
import { bandwidthsIn, sizesIn } from '../../../scenario/sizes.js';
import type { Models } from '../../../scenario/source.js';
import { Host } from '../../../sim/compiled/host.js';
import { Loop } from '../../../sim/compiled/loop.js';
import { Tier } from '../../../sim/compiled/tier.js';
import { isPermanent } from '../../../sim/faults/index.js';
import { type Journal, JournalledWorld } from '../../../sim/journal/world.js';
import { topologyOf } from '../../../sim/places/regions.js';
import { attachPods } from '../../../sim/pods/attach.js';
import { requestsOf } from '../../../sim/pods/resources.js';
import { CONNECTION_MEASURES, OPEN_CONNECTIONS } from '../../../sim/sessions/spec.js';
import { compileLink, type LinkRule } from '../../../sim/world/network.js';
import type { WorldOptions } from '../../../sim/world/options.js';
import { partMeasures, wholeMeasures } from '../../../sim/world/part-measures.js';
import { resolve } from '../../../sim/world/selector.js';
import type { Trace } from '../../../sim/world/trace.js';
import { World } from '../../../sim/world/world.js';
import { waitLimitsOf } from '../slowest-timer.js';
import { slotsIn } from './deployments.js';
import { checksHistory, isDisturbed, isLossy, loweringOf } from './engine.js';
import { type Needs, needsWholeLogs } from './needs.js';
import { compileParams } from './params.js';
import { programsOf } from './programs.js';

export function buildWorld(
  scenario: Scenario,
  models: Models,
  options: Pick<
    WorldOptions,
    'seed' | 'addressSeed' | 'streams' | 'onEvent' | 'spans' | 'freeze' | 'shuffleTies'
  > & {
    readonly queue?: 'fast' | 'heap';
    readonly journal?: Journal;
  },
  observers: {
    readonly trace: Trace | undefined;
    readonly borders: readonly Instant[];
    readonly needs: Needs;
    readonly isCompiled: boolean;
    readonly preparation: Preparation | undefined;
  },
): World {
  const { trace, borders, needs, preparation, isCompiled } = observers;
  const queue: EventQueue = options.queue === 'heap' ? createReferenceQueue() : createFastQueue();
  const settings: WorldOptions = {
    seed: options.seed,
    addressSeed: options.addressSeed,
    borders,
    streams: options.streams,
    onEvent: options.onEvent,
    spans: options.spans,
    queue,
    kernel: isCompiled ? new Loop() : undefined,
    operations: scenario.operations,
    keyClasses: scenario.keyClasses,
    link: compileLink(scenario.network),
    hasFormerNetwork: scenario.network.isFormer,
    topology:
      scenario.regions &&
      topologyOf(scenario.regions, scenario.network.latency, scenario.network.zoneLatency),
    linkRules: linkRules(scenario, () => world),
    sizes: sizesIn(scenario, models),
    bandwidths: bandwidthsIn(scenario),
    freeze: options.freeze ?? false,
    shuffleTies: options.shuffleTies ?? false,
    trace,
    byOperation: needs.byOperation,
  };
  const world: World = options.journal ? new JournalledWorld(settings, options.journal) : new World(settings);
  world.start.holdsUntil = firstTemporaryFaultAt(scenario);
  const host = isCompiled ? new Host(new Tier(world, trace, isLossy(scenario))) : undefined;
  const programs = programsOf(world, scenario, models, options.journal);
  const slots = slotsIn(scenario.nodes, models);
  const timers = scenario.timing && checksHistory(scenario) ? waitLimitsOf({ scenario, models }) : [];
  const numbers = numberNodes(scenario.nodes, slots);
  const holders = new Set(scenario.clients.flatMap((each) => holdersOf(scenario, each)));
  for (const group of scenario.nodes) {
    const model = models.get(group.model);
    invariant(model !== undefined, `the scenario was validated, but model ${group.model} is unknown`);
    const versions = versionsOf(group);
    const bounded = needs.measures.get(group.name) ?? [];
    const added = world.addGroup({
      name: group.name,
      count: slots.get(group.name) ?? group.count,
      placement: group.placement,
      model:
        host?.model(group, loweringOf(scenario, model)!, {
          count: slots.get(group.name) ?? group.count,
          isDisturbed: isDisturbed(scenario, group.name),
          bounded,
        }) ??
        programs?.hosting(model, group.name) ??
        model,
      params: compileParams(world, group, model.params as Record<string, ParamSpec>, numbers, timers),
      conditions: conditionsOf(model, group.params, group.count),
      prepared:
        preparation?.initial &&
        ((id) => preparation.initial!(group.name, id - numbers.get(group.name)![0]!, options.seed)),
      preparedLater: preparation?.later?.(group.name),
      ...traitsOf(group),
      bounded,
      measures: {
        ...ownMeasuresOf(group),
        ...wholeMeasures(bounded),
        ...((bounded.includes(OPEN_CONNECTIONS) || holders.has(group.name)) && CONNECTION_MEASURES),
        ...(versions && partMeasures(versions, bounded)),
      },
      calls: group.calls,
      connections: group.connections,
      clock: group.clock,
      disk: group.disk,
      requested: requestsOf(group),
    });
    attachPods(world, added, group, sharesCores(group, scenario.nodes, models));
  }
  allowFreeing(world, scenario);
  return world;
}

const traitsOf = ({ model, env, params, leader }: Scenario['nodes'][number]) => ({
  isWarm: params.start === 'warm',
  copiesRecords: model.startsWith('.') && env === undefined,
  leader,
});

function allowFreeing({ groups, nodes }: World, scenario: Scenario): void {
  for (const { name, members } of groups.values())
    if (!needsWholeLogs(scenario, name)) for (const id of members) nodes[id]!.disk.mayFree = true;
}

const firstTemporaryFaultAt = ({ faults }: Scenario): Instant =>
  faults.reduce((first, fault) => (isPermanent(fault) ? first : Math.min(first, fault.at)), Infinity);

/** Numbers of the nodes in each group, in the order of the groups. */
function numberNodes(
  groups: readonly NodeGroup[],
  slots: ReadonlyMap<string, number>,
): ReadonlyMap<string, readonly NodeId[]> {
  const numbers = new Map<string, readonly NodeId[]>();
  let next = 0;
  for (const group of groups) {
    const { name } = group;
    const count = slots.get(name) ?? group.count;
    numbers.set(name, numbersFrom(next, count));
    next += count;
  }
  return numbers;
}

/** Builds the rules for link overrides. Their endpoints are resolved when the first message is sent. */
function linkRules(scenario: Scenario, world: () => World): readonly LinkRule[] {
  return mapped(scenario.network.links, (link, i): LinkRule => {
    const compiled = compileLink(link);
    let ends: { readonly from: ReadonlySet<NodeId>; readonly to: ReadonlySet<NodeId> } | undefined;
    const find = () => {
      const draw = world().stream(`links/${i}`);
      return {
        from: new Set(resolve(world(), link.from, draw)),
        to: new Set(resolve(world(), link.to, draw)),
      };
    };
    return (from, to) => {
      ends ??= find();
      if (ends.from.has(from) && ends.to.has(to)) return compiled;
      return link.both && ends.from.has(to) && ends.to.has(from) ? compiled : undefined;
    };
  });
}
