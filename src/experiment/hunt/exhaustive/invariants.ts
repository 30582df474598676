/**
 * Checks the invariants along a path. A monitor keeps its memory in closures, which cannot be compared or set back, so the
 * path runs from the start, with new nodes and new monitors.
 */

import type { Message } from '../../../model/message.js';
import type { Group } from '../../../sim/world/node.js';
import { watchedBy } from '../../../sim/world/watched.js';
import type { Step, Tables } from './space.js';
import type { Event } from './transitions.js';

export function violatesInvariant({ system, transitions }: Tables, path: readonly Step[]): boolean {
  const machines = transitions.habitats.map(({ node }) => transitions.machineOf(node.id));
  const monitors = new Map(system.monitored.map((group) => [group, monitorOf(group, machines[group.members[0]!]!.ctx)]));
  // A monitor may recognise a record by its identity, so receivers get the objects that were sent.
  const onTheirWay = new Map<Event, Message[]>();
  const starts = transitions.starts.map((transition) => ({ transition, isCopy: false }));
  return [...starts, ...path].some(({ transition, isCopy }, now) => {
    const { event } = transition;
    const machine = machines[event.node]!;
    const monitor = monitors.get(machine.habitat.node.group);
    const copies = onTheirWay.get(event);
    if (now === starts.length)
      for (const [{ members }, each] of monitors) each.began?.(machines[members[0]!]!.ctx as never);
    if (event.source === 'crash') monitor?.crashed?.(event.node, now);
    const { sent } = transitions.apply(machine, transition, isCopy ? copies?.[0] : copies?.shift());
    for (const [i, each] of transition.sent.entries()) onTheirWay.getOrInsert(each, []).push(sent[i]!.message);
    return monitor?.after?.(event.node, machine.state, now) !== undefined;
  });
}

function monitorOf({ model, members }: Group, ctx: { readonly params: unknown }) {
  const { name } = ctx as unknown as { name(node: number): string };
  const group = { members, name: name.bind(ctx), measure: () => undefined, params: () => ctx.params as never };
  return model!.monitor!(watchedBy(model!, group));
}
