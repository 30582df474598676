/** Finds the first violation of `mutual-exclusion` or `fenced` in a run, and the faults that can have caused it. */

import type { Instant, Json } from '../../../src/model/index.js';
import {
  type EvidenceRecord,
  type EvidenceScenario,
  type FaultRecord,
  resultOf,
} from '../../../src/plugin.js';
import { reachedFrom } from '../../../src/plugin-private.js';
import { lockOf } from '../../kit/fencing.js';
import { leaseOf, type Params } from '../locks/params.js';
import { type Held, lockHistory, type Write } from './lock-history.js';

export interface Run {
  readonly scenario: Pick<EvidenceScenario, 'nodes'>;
  readonly record: EvidenceRecord;
}

/** A fault up to this many lease durations before a takeover may have caused the old holder to lose its lease. */
const LEASES_BEFORE = 2;
/** These faults cut network links, so they also affect nodes that they do not list. */
const PARTITIONS: readonly string[] = ['partition', 'hold'];

export const overlapsOf = ({ record }: Run, service: string) =>
  resultOf(record, lockHistory).overlaps.filter(({ first }) => first.service === service);

/** The first stale write to a store, with the holders of the two tokens. */
export function firstStaleWrite({ record }: Run, store: string) {
  const { held, stores } = resultOf(record, lockHistory);
  const [stale] = stores.get(store)!.stale;
  const holderOf = ({ token }: Write) =>
    held.findLast((each) => each.token === token.token && lockOf(each) === lockOf(token));
  return stale && { ...stale, old: holderOf(stale.write), next: holderOf(stale.after) };
}

/**
 * Returns the faults that may have caused the violation at `until`. They affect a holder, the network, or a group that
 * the old holder calls, such as the lock service or the store. If any of them was active shortly before the takeover or
 * later, earlier faults are omitted. Faults that affect the old holder come first.
 */
export function faultsBehind(
  { scenario: { nodes = [] }, record }: Run,
  old: Held,
  next: Held | undefined,
  until: Instant,
): readonly FaultRecord[] {
  const called = new Set([old.service, ...reachedFrom(nodes, groupOf(old.node))]);
  called.delete(groupOf(old.node));
  const matters = (node: string) => node === old.node || node === next?.node || called.has(groupOf(node));
  const possible = record.faults
    .filter((fault) => fault.affected > 0)
    .filter((fault) => fault.from <= until && endOf(fault) >= old.from)
    .filter(
      (fault) => PARTITIONS.includes(fault.kind) || fault.nodes.length === 0 || fault.nodes.some(matters),
    );
  const service = nodes.find(({ name }) => name === old.service);
  const lease = service === undefined ? Infinity : leaseOf(service.params as unknown as Params);
  const near = possible.filter((fault) => endOf(fault) >= (next?.from ?? until) - LEASES_BEFORE * lease);
  return (near.length > 0 ? near : possible).toSorted(
    (a, b) => Number(b.nodes.includes(old.node)) - Number(a.nodes.includes(old.node)),
  );
}

/** A clock that runs at the wrong rate goes on doing so after its fault. */
const endOf = ({ left, settledAt, to }: FaultRecord): Instant =>
  left?.clocks?.some(({ gain }) => gain !== 0) ? Infinity : (settledAt ?? to);

const groupOf = (node: string): string => node.split('/')[0]!;

/** Describes an overlap, as in `a/1 and a/2 both held lock 0`. */
export function bothText(first: Held, second: Held): string {
  const who =
    first.node === second.node ? `Two requests at ${first.node}` : `${first.node} and ${second.node}`;
  return `${who} both ${first.role === 'leader' ? 'led' : 'held'} ${describeHeld(first)}`;
}

export const describeHeld = ({ role, lock }: Held): string =>
  `${role === 'leader' ? 'election' : 'lock'} ${jsonText(lock)}`;
export const jsonText = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));
