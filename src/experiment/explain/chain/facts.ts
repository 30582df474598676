/**
 * Protocol-independent facts about steps: which changes are routine, which fields hold client values, and which
 * messages were delayed.
 */

import type { RunRecord } from '../../../analysis/run-record.js';
import { groupedBy } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import type { Message } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import { type Change, type Flight, messageOf, type Step } from '../../../sim/journal/step.js';
import { type Nodes, wordsOf } from '../../run/node-names.js';
import { transientFields, weigher } from './counters.js';
import { type Leaf, leavesIn, leavesOf, shapeOf } from './leaves.js';
import { type Merged, placeOf } from './merge.js';

export interface Facts {
  /** The major changes of a step, or else its minor changes; see `counters.ts`. */
  changesOf(step: Merged): readonly Change[];
  hasMajorChange(step: Merged): boolean;
  /** Whether a change is in a collection that holds its entries only for a while. */
  isTransient(change: Change): boolean;
  /** Whether a value is a message between nodes, which a node may keep in its state for a while. */
  isMessage(value: unknown): boolean;
  /** How many steps handle this kind of event in the node's group. */
  frequencyOf(step: Merged): number;
  /** Returns the leaf values that came from clients. */
  valuesIn(leaves: readonly Leaf[]): readonly Leaf[1][];
  isDelayed(flight: Flight): boolean;
}

/** A message is delayed if it takes this many times as long as the median. */
const DELAY_FACTOR = 8;
/** Fields with these names hold positions, even if their numbers happen to equal values that clients wrote. */
const POSITION =
  /(^| )(term|ballot|view|epoch|index|round|seq|sequence|session|slot|id|count|commit|number|key|from|to|version|lsn|length|size)( |$)/;

const COUNTS_MIN = 5;
const VALUE = /^(v|val)$|[vV]alue$/;

export function factsOf(steps: readonly Merged[], nodes: Nodes, record: RunRecord): Facts {
  const kindOf = (step: Step) =>
    `${nodes[step.node]!.name.split('/')[0]} ${messageOf(step)?.kind ?? step.event.kind}`;
  const byKind = groupedBy(steps, kindOf);
  const isValueField = valueFields(steps, record);
  const isValue = (change: Change) => leavesIn([change], 'after').some(([field]) => isValueField(field));
  const weightOf = weigher(steps, kindOf, isValue);
  const changes = new Map(
    steps.map((step) => [step, groupedBy(step.changes, (each) => weightOf(each, step))]),
  );
  const kinds = new Set<unknown>(
    steps.flatMap(({ event }) => (event.kind === 'receive' ? event.flight.message.kind : [])),
  );
  const transient = transientFields(steps);
  const latencies = steps
    .flatMap(({ event, at }) => (event.kind === 'receive' ? at - event.flight.sentAt : []))
    .sort((a, b) => a - b);
  const slow = DELAY_FACTOR * (latencies[latencies.length >> 1] ?? 0);
  return {
    changesOf: (step) => changes.get(step)!.get('major') ?? changes.get(step)!.get('minor') ?? [],
    hasMajorChange: (step) => changes.get(step)!.has('major'),
    isTransient: ({ path }) => path.some((_, i) => transient.has(shapeOf(path.slice(0, i + 1)))),
    isMessage: (value) => kinds.has((value as Message | undefined)?.kind),
    frequencyOf: (step) => byKind.get(kindOf(step))!.length,
    valuesIn: (leaves) => leaves.filter(([field]) => isValueField(field)).map(([, value]) => value),
    isDelayed: ({ wasHeld, sentAt, dueAt = sentAt, handledAt = dueAt }) =>
      wasHeld || handledAt - sentAt > slow,
  };
}

/** Finds the fields that hold client values. A field qualifies if a client had already sent each of its values. */
function valueFields(steps: readonly Merged[], { clients }: RunRecord): (field: string) => boolean {
  const sentAt = new Map<unknown, Instant>();
  for (const { operations } of clients)
    for (const { input, invokedAt } of operations)
      for (const [, value] of leavesOf(input))
        sentAt.set(value, Math.min(invokedAt, sentAt.get(value) ?? Infinity));
  if (sentAt.size === 0) for (const value of decidedValues(steps)) sentAt.set(value, 0);
  const fits = new Map<string, boolean>();
  for (const step of steps)
    for (const [field, value] of [...leavesOf(messageOf(step)), ...leavesIn(step.changes, 'after')]) {
      const isSent = (sentAt.get(value) ?? Infinity) <= step.until;
      fits.set(field, isSent && (fits.get(field) ?? !POSITION.test(wordsOf(field))));
    }
  // Exclude counters. They can match client values by chance, but start at a value that no client has sent.
  const numeric = steps.flatMap(({ changes }) => changes.filter(({ before }) => typeof before === 'number'));
  for (const [field, all] of groupedBy(numeric, ({ path }) => path.at(-1)))
    if (
      typeof field === 'string' &&
      !sentAt.has(all[0]!.before) &&
      all.length > COUNTS_MIN &&
      all.every(({ before, after }) => after === Number(before) + 1)
    )
      fits.set(field, false);
  return (field) => fits.get(field) === true || VALUE.test(field);
}

/**
 * Substitutes for client values if there are no clients: finds the empty places in the state that the violating step
 * fills, and returns the values that any node puts there.
 */
function decidedValues(steps: readonly Merged[]): Leaf[1][] {
  const filled = ({ changes }: Merged) =>
    changes.filter(({ before, after }) => before == null && !isObject(after) && typeof after !== 'boolean');
  const places = new Set(
    steps
      .filter(({ violated }) => violated.length > 0)
      .slice(0, 1)
      .flatMap(filled)
      .map(({ path }) => placeOf(path)),
  );
  const decisions = steps.flatMap(filled).filter(({ path }) => places.has(placeOf(path)));
  const named = steps.flatMap((step) => leavesOf(messageOf(step))).filter(([field]) => VALUE.test(field));
  return [...leavesIn(decisions, 'after'), ...named].map(([, value]) => value);
}
