/** Checks that every operation, call and message that entered a run has either ended or is still pending. */

import type { ViolationRecord } from '../../../analysis/run-record.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Balance } from '../../../model/monitor.js';
import type { Clients } from '../../../sim/workload/clients.js';
import type { World } from '../../../sim/world/world.js';

/**
 * Reports a violation for each count that does not balance, which indicates a bug in Foretell or in a model. A stopped
 * run is not checked, because an exception may have interrupted an event.
 */
export function auditConservation(world: World, clients: readonly Clients[]): readonly ViolationRecord[] {
  const { nodes, groups, network, callers, kernel } = world;
  const violations: ViolationRecord[] = [];
  if (world.stopped !== undefined) return violations;
  const audit = ({ of, entered, ended, pending }: Balance, at = 0): void => {
    if (entered === sumOf(Object.values(ended)) + pending) return;
    const parts = Object.entries(ended).map(([outcome, count]) => `${count} ${outcome}`);
    const explanation = `${entered} ${of} entered, but ${parts.join(', ')} and ${pending} pending were counted`;
    const { name, group } = nodes[at]!;
    violations.push({
      group: group.name,
      rule: 'conservation-audit',
      at: kernel.now,
      node: name,
      explanation,
    });
  };
  for (const group of clients) audit(group.balance());
  audit(callers.calls.ledger.balance());
  audit(network.balance());
  for (const { monitor, members } of groups.values())
    for (const balance of monitor?.balances?.() ?? []) audit(balance, members[0]);
  return violations;
}
