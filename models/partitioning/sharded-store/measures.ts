/** Measures the cost of membership changes: the data moved, the duration, and how long slots had no owner. */
import type { Instant, MonitoredGroup, NodeId } from '../../../src/model/index.js';
import type { Config } from './messages.js';
import type { State } from './state.js';
import type { ShardedStore } from './types.js';

const KIB = 1024;

export function measureChanges(measure: MonitoredGroup<ShardedStore>['measure']) {
  /**
   * These maps hold each slot's owner, the time since which the slot has had no owner, and the time since which it has
   * been under-replicated.
   */
  const owners = new Map<number, NodeId>();
  const idleSince = new Map<number, Instant>();
  const shortSince = new Map<number, Instant>();
  const counted = new Map<NodeId, { bytes: number; requests: number }>();
  let [bytes, requests, change] = [0, 0, 1];
  let begun: { readonly at: Instant; readonly bytes: number; readonly requests: number } | undefined;

  const idle = (slot: number, now: Instant): void => {
    if (!owners.delete(slot)) return;
    if (!idleSince.has(slot)) idleSince.set(slot, now);
  };
  const end = (
    since: Map<number, Instant>,
    slot: number,
    now: Instant,
    what: 'ownerless' | 'under-replicated',
  ): void => {
    const at = since.get(slot);
    if (at !== undefined) measure(what, now - at);
    since.delete(slot);
  };
  /** Counts each key once for each copy that has to move. */
  const countMoved = ({ views, targets }: Config, keysOf: (slot: number) => number): void => {
    for (const [slot, target] of targets.entries())
      for (const node of target) {
        const moves = !views[slot]!.holders.includes(node);
        for (let i = keysOf(slot); i > 0; i--) measure('moved', moves);
      }
  };

  return {
    /** Called when the coordinator has decided on a new configuration. */
    decided(config: Config, keysOf: (slot: number) => number, now: Instant): void {
      for (const [slot, { owner, holders }] of config.views.entries()) {
        if (owners.has(slot) && owners.get(slot) !== owner) idle(slot, now);
        if (holders.length >= config.targets[slot]!.length) end(shortSince, slot, now, 'under-replicated');
        else if (!shortSince.has(slot)) shortSince.set(slot, now);
      }
      if (config.change > change && !config.complete) {
        begun ??= { at: now, bytes, requests };
        countMoved(config, keysOf);
      }
      change = config.change;
      if (!config.complete || begun === undefined) return;
      measure('change', now - begun.at);
      measure('sent', (bytes - begun.bytes) / KIB);
      measure('forwarded', requests - begun.requests);
      begun = undefined;
    },
    owns(slot: number, node: NodeId, now: Instant): void {
      owners.set(slot, node);
      end(idleSince, slot, now, 'ownerless');
    },
    leaves(slot: number, node: NodeId, now: Instant): void {
      if (owners.get(slot) === node) idle(slot, now);
    },
    crashed(node: NodeId, now: Instant): void {
      for (const [slot, owner] of owners) if (owner === node) idle(slot, now);
    },
    /** Adds the growth of a node's counters to the totals. It is called after each step. */
    step(node: NodeId, { movedBytes, forwarded }: State): void {
      const before = counted.get(node) ?? { bytes: 0, requests: 0 };
      // A counter that has decreased was reset by a restart, so its whole value is new.
      bytes += Math.max(0, movedBytes - (movedBytes < before.bytes ? 0 : before.bytes));
      requests += Math.max(0, forwarded - (forwarded < before.requests ? 0 : before.requests));
      counted.set(node, { bytes: movedBytes, requests: forwarded });
    },
  };
}
