/** Protocol-independent facts about steps: which of them only keep time, and which messages were delayed. */
import { type Flight, messageOf } from '../../../sim/journal/step.js';
import type { Nodes } from '../../run/node-names.js';
import { isClock, isCount, shapeOf } from './leaves.js';
import type { Merged } from './merge.js';

export interface Facts {
  /** Whether a step changes nothing but timestamps and the counters of heartbeats. */
  isQuiet(step: Merged): boolean;
  /** Whether a step is a quiet timer, or follows from one through quiet steps alone. */
  isIdle(step: Merged): boolean;
  isDelayed(flight: Flight): boolean;
}

/** A message is delayed if it takes this many times as long as the median. */
const DELAY_FACTOR = 8;
/** A number is a heartbeat counter if periodic steps of one kind change it at least this often (count and share). */
const ROUTINE = { count: 6, share: 0.4 };

export function factsOf(steps: readonly Merged[], nodes: Nodes): Facts {
  const kindOf = (step: Merged) =>
    `${nodes[step.node]!.name.split('/')[0]} ${messageOf(step)?.kind ?? step.event.kind}`;
  const routine = new Map(
    [...Map.groupBy(steps, kindOf)].map(([kind, alike]) => [kind, routineFields(alike)]),
  );
  const quiet = new Set<Merged>();
  const idle = new Set<Merged>();
  for (const step of steps) {
    const { event, changes, source } = step;
    const counters = routine.get(kindOf(step))!;
    if (event.kind === 'crash' || event.kind === 'restart') continue;
    if (!changes.every((each) => isClock(each) || (isCount(each) && counters.has(shapeOf(each.path)))))
      continue;
    quiet.add(step);
    if (event.kind === 'timer' || event.kind === 'start' || idle.has(source!)) idle.add(step);
  }
  const latencies = steps
    .flatMap(({ event, at }) => (event.kind === 'receive' ? at - event.flight.sentAt : []))
    .sort((a, b) => a - b);
  const slow = DELAY_FACTOR * (latencies[latencies.length >> 1] ?? 0);
  return {
    isQuiet: (step) => quiet.has(step),
    isIdle: (step) => idle.has(step),
    isDelayed: ({ wasHeld, sentAt, dueAt = sentAt, handledAt = dueAt }) =>
      wasHeld || handledAt - sentAt > slow,
  };
}

/** Whether a step handles a delayed or duplicated message. */
export const isLate = ({ event }: Merged, facts: Facts): boolean =>
  event.kind === 'receive' && (event.flight.isDuplicate || facts.isDelayed(event.flight));

/** The fields that heartbeats change. A periodic step is a timer, its message, or the response to that message. */
function routineFields(alike: readonly Merged[]): ReadonlySet<string> {
  const periodic = alike.filter((step) =>
    [step, step.source, step.source?.source].some((each) => each?.event.kind === 'timer'),
  );
  const shapes = periodic
    .filter(({ changes }) => changes.every((each) => isClock(each) || isCount(each)))
    .flatMap(({ changes }) => [...new Set(changes.map(({ path }) => shapeOf(path)))]);
  const least = Math.max(ROUTINE.count, ROUTINE.share * periodic.length);
  return new Set(
    [...Map.groupBy(shapes, (shape) => shape)].flatMap(([shape, all]) => (all.length >= least ? shape : [])),
  );
}
