/**
 * Invariants of the sharded store, checked after every step from the nodes' states.
 *
 * - one-owner: in a view only its owner commits, and no owner of an earlier view commits after one of a later view;
 * - one-log: all nodes apply the same operations in the same order;
 * - copies-whole: every holder in the newest view has all committed operations on disk, so nothing acknowledged is
 *   lost;
 * - one-view-per-number: the coordinator and the owner agree on a slot's view of each number;
 * - complete-means-held: when a change is complete, every slot is held by its target nodes, the owner first;
 * - deleted-when-left: no node deletes a copy while it is a holder in the newest view.
 */
import type {
  Instant,
  Monitor,
  MonitoredGroup,
  NodeId,
  RecordMeasure,
  Violation,
} from '../../../src/model/index.js';
import { applyOperation, emptyMachine, type Machine, type Operation } from '../../kit/key-value.js';
import { isAt } from './assignment.js';
import type { Config, View } from './messages.js';
import { durableLength, type Event, isWhole, type State } from './state.js';
import type { RULES, ShardedStore } from './types.js';

type Found = Violation<(typeof RULES)[number]> | undefined;
type Applied = Extract<Event, { kind: 'applied' }>;

export function monitor(group: MonitoredGroup<ShardedStore>): Monitor<ShardedStore> {
  const metrics = measureChanges(group.measure);
  const rules = new Rules(group, metrics);
  const { up } = rules;
  const coordinator = group.members[0]!;
  return {
    crashed(node, now) {
      up.delete(node);
      metrics.crashed(node, now);
    },
    after(node, state, now) {
      const isStart = !up.has(node);
      up.set(node, state);
      let found: Found;
      // Operations replayed at a start are not new; the resulting state is checked instead.
      if (isStart) found = rules.checkStart(node);
      else for (const event of state.events) found ??= rules.checkEvent(node, state, event, now);
      const next = state.lead?.durable.config;
      if (node === coordinator && next !== undefined && next !== rules.config)
        found ??= rules.checkConfig(now, next);
      metrics.step(node, state);
      return found;
    },
  };
}

/** The checks, and what they remember of earlier steps. */
class Rules {
  readonly up = new Map<NodeId, State>();
  /** The coordinator's latest configuration. */
  config: Config | undefined;
  private readonly ledgers = new Map<number, Ledger>();
  private readonly views = new Map<string, string>();

  constructor(
    private readonly group: MonitoredGroup<ShardedStore>,
    private readonly metrics: ReturnType<typeof measureChanges>,
  ) {}

  private ledgerOf(slot: number): Ledger {
    const known = this.ledgers.get(slot) ?? emptyLedger();
    this.ledgers.set(slot, known);
    return known;
  }

  /**
   * Checks that an applied operation is either newly committed or equal to the operation already committed at its
   * position.
   */
  private checkApplied(node: NodeId, { slot, position, operation, view }: Applied): Found {
    const { name, check } = this.group;
    const ledger = this.ledgerOf(slot);
    const { operations, machine } = ledger;
    if (position <= operations.length) {
      const { client, sequence } = operations[position - 1]!;
      const isSame = client === operation.client && sequence === operation.sequence;
      return check(
        'one-log',
        isSame,
        () =>
          `${name(node)} applied a different operation at position ${position} of slot ${slot} than another node did.`,
      );
    }
    const isNext = position === operations.length + 1;
    const inTurn = view > ledger.view || (view === ledger.view && ledger.by === node);
    const found =
      check(
        'one-log',
        isNext,
        () => `${name(node)} skipped operations before position ${position} of slot ${slot}.`,
      ) ??
      check(
        'one-owner',
        inTurn,
        () =>
          `${name(node)} committed to slot ${slot} in view ${view} after ${name(ledger.by!)} had committed in view ${ledger.view}.`,
      );
    operations.push(operation);
    applyOperation(machine, operation);
    Object.assign(ledger, { view, by: node });
    return found ?? this.checkHeld(slot, position);
  }

  /** Checks that every running holder of the slot has `position` operations on disk. */
  private checkHeld(slot: number, position: number): Found {
    const { name, check } = this.group;
    for (const holder of this.config?.views[slot]?.holders ?? []) {
      const state = this.up.get(holder);
      if (state === undefined) continue;
      const held = state.slots.get(slot);
      const has = isWhole(held) ? durableLength(held, state) : 0;
      const found = check(
        'copies-whole',
        has >= position,
        () =>
          `Operation ${position} of slot ${slot} is committed, but ${name(holder)} has only ${has} operations on disk.`,
      );
      if (found !== undefined) return found;
    }
    return undefined;
  }

  private checkCopy(node: NodeId, slot: number, { number, holders }: View): Found {
    const { name, check } = this.group;
    const state = this.up.get(node);
    if (state === undefined || !holders.includes(node)) return undefined;
    const lack = lackOf(state, slot, this.ledgerOf(slot));
    return check(
      'copies-whole',
      lack === undefined,
      () => `${name(node)} is a replica of slot ${slot} in view ${number}, but ${lack}.`,
    );
  }

  private checkView(slot: number, view: View): Found {
    const { number, owner, holders } = view;
    const key = `${slot} ${number}`;
    const text = JSON.stringify([owner, holders]);
    const known = this.views.get(key);
    this.views.set(key, text);
    if (known === undefined) return undefined;
    return this.group.check(
      'one-view-per-number',
      known === text,
      () => `Slot ${slot} has two different views with the number ${number}.`,
    );
  }

  checkConfig(now: Instant, next: Config): Found {
    let found: Found;
    for (const [slot, view] of next.views.entries()) {
      if (view === this.config?.views[slot]) continue;
      found ??= this.checkView(slot, view);
      for (const holder of view.holders) found ??= this.checkCopy(holder, slot, view);
    }
    const isReached = next.views.every((view, slot) => isAt(view, next.targets[slot]!));
    if (next.complete)
      found ??= this.group.check(
        'complete-means-held',
        isReached,
        () => `Membership change ${next.change} is marked complete, but a slot is not on its target nodes.`,
      );
    this.metrics.decided(next, (slot) => this.ledgerOf(slot).machine.data.size, now);
    this.config = next;
    return found;
  }

  checkEvent(node: NodeId, state: State, event: Event, now: Instant): Found {
    const { slot } = event;
    if (event.kind === 'applied') return this.checkApplied(node, event);
    if (event.kind === 'deleted') {
      const isHolder = this.config?.views[slot]?.holders.includes(node) === true;
      return this.group.check(
        'deleted-when-left',
        !isHolder,
        () =>
          `${this.group.name(node)} deleted slot ${slot} although it is a replica of that slot in the newest view.`,
      );
    }
    this.metrics[event.kind](slot, node, now);
    const tenure = state.slots.get(slot)?.tenure;
    return event.kind === 'owns' && tenure !== undefined ? this.checkView(slot, tenure.view) : undefined;
  }

  /** Checks what a node has on disk when it starts. */
  checkStart(node: NodeId): Found {
    let found: Found;
    for (const [slot, view] of this.config?.views.entries() ?? []) found ??= this.checkCopy(node, slot, view);
    return found;
  }
}

/** The committed operations of a slot. */
interface Ledger {
  readonly operations: Operation[];
  /** The state after these operations. */
  readonly machine: Machine;
  /** The view in which the last operation was committed, and the node that committed it. */
  view: number;
  by: NodeId | undefined;
}

const emptyLedger = (): Ledger => ({
  operations: [],
  machine: emptyMachine(),
  view: 0,
  by: undefined,
});

/** Describes committed data that a node lacks on disk; `undefined` if it has everything. */
function lackOf(state: State, number: number, { operations, machine }: Ledger): string | undefined {
  const slot = state.slots.get(number);
  if (slot === undefined) return 'has no copy';
  if (!isWhole(slot)) return 'has an incomplete copy';
  const durable = durableLength(slot, state);
  if (durable < operations.length) return `has ${durable} of ${operations.length} operations on disk`;
  const mine: Machine = {
    ...emptyMachine(),
    data: new Map(slot.machine.data),
    sessions: new Map(slot.machine.sessions),
  };
  for (const { operation } of slot.pending.slice(0, operations.length - slot.applied))
    applyOperation(mine, operation);
  const has = contentsOf(mine);
  const should = contentsOf(machine);
  return has === should ? undefined : `has ${has}, not ${should}`;
}

/** Keys and sessions as text, independent of their order. */
function contentsOf({ data, sessions }: Machine): string {
  const sorted = (entries: Iterable<readonly [unknown, unknown]>) =>
    [...entries].map((entry) => JSON.stringify(entry)).sort();
  return `${sorted(data).join(' ')} | ${sorted(sessions).join(' ')}`;
}

const KIB = 1024;

/** Measures the cost of membership changes: the data moved, the duration, and how long slots had no owner. */
function measureChanges(measure: RecordMeasure<ShardedStore['measures']>) {
  /**
   * These maps hold each slot's owner, the time since which the slot has had no owner, and the time since which it has
   * been under-replicated.
   */
  const owners = new Map<number, NodeId>();
  const idleSince = new Map<number, Instant>();
  const shortSince = new Map<number, Instant>();
  const counted = new Map<NodeId, { bytes: number; requests: number }>();
  let bytes = 0;
  let requests = 0;
  let change = 1;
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
