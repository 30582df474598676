/**
 * Observes which kinds of message each group sends, and what a restart directly after each of them would lose. Short runs
 * with faults reveal the kinds that only recovery uses.
 */

import { put, sumOf } from '../../kernel/collect.js';
import type { AnyModel } from '../../model/model.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { SentKind } from '../../sim/faults/generate/cluster.js';
import type { Fault, FaultAction } from '../../sim/faults/index.js';
import { messageName } from '../../sim/faults/message-names.js';
import type { Models } from '../run/simulate.js';
import { probeWith } from './probe-run.js';

/** The most nodes of a group that are hit in turn. */
const NODES_MAX = 3;
/**
 * Rare kinds of message get more weight, because ordinary faults already hit the frequent kinds. A rare broadcast
 * usually begins a phase of the protocol, such as an election.
 */
const WEIGHTS = { frequent: 1, rare: 2, broadcast: 6 };
const FREQUENT_MIN = 20;
/** A field that changes before more than this share of a group's messages is a counter or a deadline, not a decision. */
const DECISION_SHARE_MAX = 0.1;
/** A kind of message reports a decision if at least this share of its messages follow a change of that field. */
const REPORTS_SHARE_MIN = 1 / 3;

interface Count {
  sent: number;
  isFrequent: boolean;
  /** How often a node sent the message directly after one of the same kind. */
  repeated: number;
  isUnsynced: boolean;
  followsWrite: boolean;
  /** For each field of the sender's state, the number of messages before which it had changed. */
  readonly changed: Map<string, number>;
}

/** The observations of one group. */
interface Seen {
  readonly kinds: Map<string, Count>;
  /** The fields of its state that a restart has changed. */
  readonly volatile: Set<string>;
}

/** The fields of a node's state that hold a primitive value, and the sizes of those that hold a collection. */
type Outline = ReadonlyMap<string, unknown>;

/** Returns the kinds of message by group. The first and the last variant differ in every varied value. */
export function sentKindsOf(
  variants: readonly Scenario[],
  models: Models,
): ReadonlyMap<string, readonly SentKind[]> {
  const groups = new Map<string, Seen>();
  const seenOf = (group: string) =>
    groups.get(group) ?? put(groups, group, { kinds: new Map(), volatile: new Set() });
  const scenarios = variants.filter((_, i) => i === 0 || i === variants.length - 1);
  const ends = scenarios.map((scenario) => observe(seenOf, scenario, models, []));
  for (const { kinds } of groups.values())
    for (const count of kinds.values()) count.isFrequent = count.sent >= FREQUENT_MIN * scenarios.length;
  for (const [i, scenario] of scenarios.entries())
    for (const plan of plansOf(scenario, ends[i]!)) observe(seenOf, scenario, models, plan);
  return new Map([...groups].map(([group, seen]) => [group, kindsIn(seen)]));
}

function kindsIn({ kinds, volatile }: Seen): readonly SentKind[] {
  const counts = [...kinds.values()];
  const total = sumOf(counts, ({ sent }) => sent);
  const decisions = [...volatile].filter(
    (field) => sumOf(counts, ({ changed }) => changed.get(field) ?? 0) <= DECISION_SHARE_MAX * total,
  );
  return [...kinds.keys()].sort().map((name) => {
    const { sent, isFrequent, repeated, isUnsynced, followsWrite, changed } = kinds.get(name)!;
    const isBroadcast = 3 * repeated > sent;
    return {
      name,
      weight: isFrequent ? WEIGHTS.frequent : isBroadcast ? WEIGHTS.broadcast : WEIGHTS.rare,
      isFrequent,
      isUnsynced,
      isEarly: followsWrite && !isBroadcast,
      isForgotten: decisions.some((field) => (changed.get(field) ?? 0) >= REPORTS_SHARE_MIN * sent),
    };
  });
}

/** Crashes the nodes in turn, isolates them in turn, and loses messages. */
function plansOf({ nodes }: Scenario, length: number): readonly (readonly Fault[])[] {
  const slot = Math.floor(length / (NODES_MAX + 1));
  const inTurn = (action: (node: { kind: 'node'; group: string; index: number }) => FaultAction) =>
    nodes.flatMap(({ name: group, count }) =>
      Array.from({ length: Math.min(count, NODES_MAX) }, (_, i) => ({
        text: '',
        at: Math.floor((i + 0.5) * slot),
        duration: Math.ceil(0.6 * slot),
        action: action({ kind: 'node', group, index: i + 1 }),
      })),
    );
  const lossy: FaultAction = { kind: 'degrade', nodes: { kind: 'all' }, link: { loss: 0.3 } };
  return [
    inTurn((node) => ({ kind: 'crash', nodes: node, disk: undefined })),
    inTurn((of) => ({ kind: 'partition', shape: { kind: 'isolate', of } })),
    [{ text: '', at: 0, duration: undefined, action: lossy }],
  ];
}

/** Adds the messages and restarts of one run to the observations, and returns the time at which it ended. */
function observe(
  seenOf: (group: string) => Seen,
  scenario: Scenario,
  models: Models,
  faults: readonly Fault[],
): number {
  /** For each node, its state at its last message, and the fields that had changed before that message. */
  const nodes = new Map<number, { readonly outline: Outline; readonly changed: readonly string[] }>();
  const watchingRestarts = (model: AnyModel): AnyModel => ({
    ...model,
    init(saved, ctx, prepared) {
      const state = model.init(saved, ctx, prepared);
      const before = nodes.get(ctx.self)?.outline;
      const outline = outlineOf(state);
      for (const field of changesOf(before, outline)) seenOf(ctx.groupName(ctx.self)).volatile.add(field);
      nodes.set(ctx.self, { outline, changed: [] });
      return state;
    },
  });
  const watched = new Map([...models].map(([name, model]) => [name, watchingRestarts(model)]));
  /** For each node, the number of its writes before its last message. */
  const writes = new Map<number, number>();
  let last = '';
  return probeWith(faults, scenario, watched, {
    onSend({ id, group, state, disk }, message) {
      const name = messageName(message);
      const { kinds } = seenOf(group.name);
      const count =
        kinds.get(name) ??
        put(kinds, name, {
          sent: 0,
          isFrequent: false,
          repeated: 0,
          isUnsynced: false,
          followsWrite: false,
          changed: new Map(),
        });
      // The messages of a broadcast follow the same change.
      const isRepeated = last === `${id} ${name}`;
      last = `${id} ${name}`;
      count.sent++;
      if (isRepeated) count.repeated++;
      count.isUnsynced ||= disk.pendingWrites() > 0;
      count.followsWrite ||= disk.pendingWrites() > 0 && disk.writes() > (writes.get(id) ?? 0);
      writes.set(id, disk.writes());
      if (state === undefined) return;
      const before = nodes.get(id);
      const outline = outlineOf(state);
      const own = changesOf(before?.outline, outline);
      const changed = isRepeated && own.length === 0 ? (before?.changed ?? []) : own;
      nodes.set(id, { outline, changed });
      for (const field of changed) count.changed.set(field, (count.changed.get(field) ?? 0) + 1);
    },
  });
}

function outlineOf(state: unknown): Outline {
  const outline = new Map<string, unknown>();
  for (const [field, value] of Object.entries(typeof state === 'object' ? (state ?? {}) : { state })) {
    if (value instanceof Map || value instanceof Set) outline.set(field, value.size);
    else if (Array.isArray(value)) outline.set(field, value.length);
    else if (Object(value) !== value) outline.set(field, value);
  }
  return outline;
}

const changesOf = (before: Outline | undefined, after: Outline): readonly string[] =>
  before === undefined ? [] : [...after.keys()].filter((field) => before.get(field) !== after.get(field));
