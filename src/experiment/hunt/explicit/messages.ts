/** Shrinks the fates of messages: removes losses, delays and duplicates, or replaces several by one partition. */

import type { Instant } from '../../../kernel/time.js';
import { type Partition, printPartition } from '../../../language/selectors/partition.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Fault } from '../../../sim/faults/index.js';
import { messageName } from '../../../sim/faults/message-names.js';
import { inOrder } from '../candidates/plans.js';
import { faultBetween, groupOf, nodeNamed } from './faults.js';
import { WRITE } from './programs.js';
import { removeChunks, type Search } from './search.js';
import { isAltered, LOST, type Sent, type Steered } from './steered-case.js';

const alteredIn = ({ messages }: Steered): readonly Sent[] => messages.filter(isAltered);

function changed(steered: Steered, which: readonly Sent[], fate: Partial<Sent>): Steered {
  const set = new Set(which);
  return {
    ...steered,
    messages: steered.messages.map((sent) => (set.has(sent) ? { ...sent, ...fate } : sent)),
  };
}

export const passing = (steered: Steered, which: readonly Sent[]): Steered =>
  changed(steered, which, { until: undefined, copyUntil: undefined });

/** Removes losses and delays: first for all messages with the same name or link, then in chronological chunks. */
export function fewerFates(search: Search): void {
  const duplicated = () => alteredIn(search.best).filter(({ copyUntil }) => copyUntil !== undefined);
  removeChunks(search, duplicated, (chunk) =>
    search.smaller(changed(search.best, chunk, { copyUntil: undefined })),
  );
  for (const keyOf of [({ message }: Sent) => messageName(message), ({ from, to }: Sent) => `${from} ${to}`])
    for (const key of Map.groupBy(alteredIn(search.best), keyOf).keys()) {
      const alike = alteredIn(search.best).filter((sent) => keyOf(sent) === key);
      if (alike.length > 1) search.smaller(passing(search.best, alike));
    }
  removeChunks(
    search,
    () => alteredIn(search.best),
    (chunk) => search.smaller(passing(search.best, chunk)),
  );
  removeChunks(search, duplicated, (chunk) => {
    if (chunk.some(({ until }) => until !== undefined))
      search.smaller(changed(search.best, chunk, { until: undefined }));
  });
}

/** Turns delayed messages into lost messages, if the case still fails. */
export function lostInsteadOfLate(search: Search): void {
  if (!search.best.isLossy || alteredIn(search.best).length > search.parts) return;
  removeChunks(
    search,
    () => alteredIn(search.best).filter(({ until, copyUntil }) => until !== LOST && copyUntil === undefined),
    (chunk) => search.simpler(changed(search.best, chunk, { until: LOST })),
  );
}

/** A shape of partition, and the links that it cuts. */
interface Cut {
  readonly shape: Partition;
  covers(sent: Sent): boolean;
}

/** Replaces the fates of consecutive messages by a `partition` or `hold` fault that covers their links. */
export function mergedFates(search: Search): void {
  if (alteredIn(search.best).length > search.parts) return;
  for (const { shape, covers } of cutsIn(search.best)) {
    const covered = () =>
      alteredIn(search.best).filter((sent) => covers(sent) && sent.copyUntil === undefined);
    for (let size = covered().length; size >= 2; size = Math.min(size - 1, Math.ceil(size * 0.7)))
      for (let i = 0; i + size <= covered().length && !search.isOver; i += Math.ceil(size / 4)) {
        const { best } = search;
        const run = covered().slice(i, i + size);
        spanning(best, run, shape).some((fault) =>
          search.smaller(withFaults(passing(best, run), [...best.scenario.faults, fault])),
        );
      }
  }
}

function spanning({ isLossy }: Steered, run: readonly Sent[], shape: Partition): readonly Fault[] {
  const { at } = run[0]!;
  const last = run.at(-1)!;
  const releases = run.flatMap(({ until }) => (until === LOST ? [] : until!));
  return [
    ...(isLossy ? [faultBetween(at, last.at + 1, { kind: 'partition', shape })] : []),
    ...(releases.length > 0
      ? [faultBetween(at, Math.max(last.at + 1, ...releases), { kind: 'hold', shape })]
      : []),
  ];
}

const withFaults = (steered: Steered, faults: readonly Fault[]): Steered => ({
  ...steered,
  scenario: { ...steered.scenario, faults: inOrder(faults) },
});

/** The partitions that cover at least one lost or delayed message, sorted by how many they cover, most first. */
function cutsIn(steered: Steered): readonly Cut[] {
  const altered = alteredIn(steered).filter(({ message }) => message !== WRITE);
  const isServer = (name: string) => steered.scenario.nodes.some((group) => group.name === groupOf(name));
  const all = (name: string): Selector => ({ kind: 'group', group: groupOf(name) });
  const cuts = altered.flatMap(({ from: a, to: b }): Cut[] => [
    {
      shape: { kind: 'one-way', from: nodeNamed(a), to: nodeNamed(b) },
      covers: ({ from, to }) => from === a && to === b,
    },
    {
      shape: { kind: 'split', left: nodeNamed([a, b].sort()[0]!), right: nodeNamed([a, b].sort()[1]!) },
      covers: ({ from, to }) => (from === a && to === b) || (from === b && to === a),
    },
    {
      shape: { kind: 'one-way', from: nodeNamed(a), to: all(b) },
      covers: ({ from, to }) => from === a && groupOf(to) === groupOf(b),
    },
    {
      shape: { kind: 'one-way', from: all(a), to: nodeNamed(b) },
      covers: ({ from, to }) => groupOf(from) === groupOf(a) && to === b,
    },
    ...[a, b].filter(isServer).map(
      (node): Cut => ({
        shape: { kind: 'isolate', of: nodeNamed(node) },
        covers: ({ from, to }) => (from === node && isServer(to)) || (to === node && isServer(from)),
      }),
    ),
  ]);
  const distinct = [...new Map(cuts.map((cut) => [printPartition(cut.shape), cut])).values()];
  const counts = new Map(distinct.map((cut) => [cut, altered.filter(cut.covers).length]));
  return distinct.sort((a, b) => counts.get(b)! - counts.get(a)!);
}

/** A partition is extended to at most this many earlier and later messages, one message at a time. */
const NEIGHBOURS = 3;

/** Extends partitions to cover nearby messages, so that these messages need no faults of their own. */
export function longerPartitions(search: Search): void {
  for (let i = 0; i < search.best.scenario.faults.length; i++) {
    const { best } = search;
    const { faults } = best.scenario;
    const { at, duration, action } = faults[i]!;
    if (duration === undefined || (action.kind !== 'partition' && action.kind !== 'hold')) continue;
    const before = alteredIn(best).filter((sent) => sent.at < at);
    const after = alteredIn(best).filter((sent) => sent.at >= at + duration);
    const extended = (time: Instant) =>
      faultBetween(Math.min(at, time), Math.max(at + duration, time + 1), action);
    const near = [...before.slice(-NEIGHBOURS), ...after.slice(0, NEIGHBOURS)];
    if (near.some((sent) => search.smaller(withFaults(best, faults.with(i, extended(sent.at)))))) i--;
  }
}
