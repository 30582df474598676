/** Collects the counters of the nodes, and how often each rule was checked. */
import type { RunRecord } from '../../../analysis/run-record.js';
import type { World } from '../../../sim/world/world.js';

export function countersOf({ nodes }: World): RunRecord['counters'] {
  const all = [];
  for (const node of nodes)
    for (const [name, value] of node.counters) all.push({ node: node.name, name, value });
  return all;
}

export function rulesOf({ groups }: World): RunRecord['rules'] {
  const all = [];
  for (const { name, checked: evaluated } of groups.values())
    for (const rule in evaluated) all.push({ group: name, rule, checked: evaluated[rule]! });
  return all;
}
