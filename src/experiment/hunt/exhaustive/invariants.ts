/**
 * Checks the invariants along a path. A monitor keeps its memory in closures, which cannot be compared or set back, so the
 * path runs from the start, with new nodes and new monitors.
 */

import type { Message } from '../../../model/message.js';
import type { Group } from '../../../sim/world/node.js';
import { type AnyMonitoredGroup, watchedBy } from '../../../sim/world/watched.js';
import type { Habitat } from './machine.js';
import type { Step, Tables } from './space.js';
import type { Event } from './transitions.js';

export function violatesInvariant(
  { system, transitions, checkedRules }: Tables,
  path: readonly Step[],
): boolean {
  const machines = transitions.habitats.map(({ node }) => transitions.machineOf(node.id));
  const watched = system.monitored.map(
    (group) => [group, watchedOf(group, machines[group.members[0]!]!.habitat)] as const,
  );
  const monitors = new Map(watched.map(([group, own]) => [group, group.model!.monitor!(own)]));
  // A monitor may recognise a record by its identity, so receivers get the objects that were sent.
  const onTheirWay = new Map<Event, Message[]>();
  const starts = transitions.starts.map((transition) => ({ transition, isCopy: false }));
  const isViolated = [...starts, ...path].some(({ transition, isCopy }, now) => {
    const { event } = transition;
    const machine = machines[event.node]!;
    const monitor = monitors.get(machine.habitat.node.group);
    const copies = onTheirWay.get(event);
    if (now === starts.length)
      for (const [{ members }, each] of monitors) each.began?.(machines[members[0]!]!.ctx as never);
    if (event.source === 'crash') monitor?.crashed?.(event.node, now);
    const { sent } = transitions.apply(machine, transition, isCopy ? copies?.[0] : copies?.shift());
    for (const [i, each] of transition.sent.entries())
      onTheirWay.getOrInsert(each, []).push(sent[i]!.message);
    return monitor?.after?.(event.node, machine.state, now) !== undefined;
  });
  for (const [{ name }, { checked }] of watched)
    for (const rule in checked) if (checked[rule]! > 0) checkedRules.add(`${name}.${rule}`);
  return isViolated;
}

const watchedOf = ({ model, members }: Group, { node, params }: Habitat): AnyMonitoredGroup =>
  watchedBy(model!, {
    members,
    name: (id) => node.ctx.name(id),
    measure: () => undefined,
    params: () => params as never,
  });

/** The invariants that have been checked in some state: those of each group, and those that the file names. */
export function checkedInvariants({ system, checkedRules }: Tables): string[] {
  const groups = system.monitored.filter(({ name }) =>
    checkedRules.values().some((each) => each.startsWith(`${name}.`)),
  );
  const stated = system.scenario.expect.filter(
    (each) => each.kind === 'invariant' && checkedRules.has(`${each.group}.${each.rule}`),
  );
  return [...groups.map(({ name }) => `invariant(${name})`), ...stated.map(({ text }) => text)];
}
