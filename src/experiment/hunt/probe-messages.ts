/** Observes which kinds of message each group sends. Short runs with faults reveal the kinds that only recovery uses. */
import { put } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Fault, FaultAction } from '../../sim/faults/index.js';
import { messageName } from '../../sim/faults/message-names.js';
import { type Models, simulate } from '../run/simulate.js';

/** The names of messages, each with its weight in random choices. */
export type SentKinds = readonly (readonly [weight: number, name: string])[];

const EVENTS_MAX = 10_000;
/** The most nodes of a group that are hit in turn. */
const NODES_MAX = 3;
/**
 * Rare kinds of message get more weight, because ordinary faults already hit the frequent kinds. A rare broadcast
 * usually begins a phase of the protocol, such as an election.
 */
const WEIGHTS = { frequent: 1, rare: 2, broadcast: 6 };
const FREQUENT_MIN = 20;

interface Count {
  sent: number;
  /** How often a node sent the message directly after one of the same kind. */
  repeated: number;
}

/** Counts by group and message name. */
type Counts = Map<string, Map<string, Count>>;

export function sentKindsOf(scenario: Scenario, models: Models): ReadonlyMap<string, SentKinds> {
  const counts: Counts = new Map();
  const endedAt = countIn(counts, scenario, models, []);
  const frequent = new Set(
    [...counts.values()].flatMap((own) => [...own.values()].filter(({ sent }) => sent >= FREQUENT_MIN)),
  );
  for (const plan of plansOf(scenario, endedAt)) countIn(counts, scenario, models, plan);
  const weightOf = (count: Count) =>
    frequent.has(count)
      ? WEIGHTS.frequent
      : 3 * count.repeated > count.sent
        ? WEIGHTS.broadcast
        : WEIGHTS.rare;
  return new Map(
    [...counts].map(([group, own]) => [
      group,
      [...own.keys()].sort().map((name) => [weightOf(own.get(name)!), name] as const),
    ]),
  );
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

/** Adds the messages of one run to the counts, and returns the time at which it ended. */
function countIn(counts: Counts, scenario: Scenario, models: Models, faults: readonly Fault[]): number {
  const maxEvents = Math.min(scenario.maxEvents, EVENTS_MAX);
  let last = '';
  const { record } = simulate({ ...scenario, faults, maxEvents, expect: [], observe: [] }, models, {
    seed: scenario.seed,
    onSend({ group, name: node }, message) {
      const name = messageName(message);
      const own = counts.get(group.name) ?? put(counts, group.name, new Map());
      const count = own.get(name) ?? put(own, name, { sent: 0, repeated: 0 });
      count.sent++;
      if (last === `${node} ${name}`) count.repeated++;
      last = `${node} ${name}`;
    },
  });
  return Math.min(record.endedAt, scenario.duration);
}
