/**
 * Resolves conflicts with CRDTs, by mapping clients' operations to CRDT operations.
 *
 * Counters and registers replicate state that is merged. Sets and lists replicate operations, which need causal
 * delivery. Only a register loses data in a conflict, because it keeps just the newer value.
 */
import type { Json, RequestSpec } from '../../../src/model/index.js';
import { type LwwRegister, mergeLww } from '../crdt/lww-register.js';
import {
  additionTo,
  applyToOrSet,
  EMPTY_OR_SET,
  elementsOf,
  type OrSet,
  type OrSetOperation,
  removalFrom,
} from '../crdt/or-set.js';
import { deltaOfPN, EMPTY_PN_COUNTER, mergePN, type PNCounter, valueOfPN } from '../crdt/pn-counter.js';
import {
  applyToRga,
  deletionFrom,
  EMPTY_RGA,
  elementsOfRga,
  insertionInto,
  type Rga,
  type RgaOperation,
} from '../crdt/rga.js';
import { amountOf, placeFor, refusal } from './plain.js';
import type { Prepared, Resolution, Ticket } from './resolution.js';
import type { Op } from './types.js';

type Register = LwwRegister<Json> | undefined;

export const crdtRegister: Resolution<Register, LwwRegister<Json>> = {
  empty: undefined,
  prepare: (_register: Register, request: RequestSpec, { time, origin, number }: Ticket) =>
    request.f === 'write'
      ? { effect: { stamp: { time, origin, number }, value: request.value ?? null } }
      : refusal('register', request),
  apply: (register: Register, { effect }: Op) => mergeLww(register, effect as LwwRegister<Json>),
  read: (register: Register) => register?.value ?? null,
};

export const crdtCounter: Resolution<PNCounter, PNCounter> = {
  empty: EMPTY_PN_COUNTER,
  prepare(counter: PNCounter, request: RequestSpec, { origin }: Ticket): Prepared<PNCounter> {
    if (request.f !== 'add' && request.f !== 'inc' && request.f !== 'dec') return refusal('counter', request);
    const amount = amountOf(request);
    if (amount === undefined) return { refused: `${request.f} needs a number` };
    return { effect: deltaOfPN(counter, origin, amount) };
  },
  apply: (counter: PNCounter, { effect }: Op) => mergePN(counter, effect as PNCounter),
  read: valueOfPN,
};

export const crdtSet: Resolution<OrSet, OrSetOperation> = {
  empty: EMPTY_OR_SET,
  prepare(set: OrSet, request: RequestSpec, { origin, number }: Ticket): Prepared<OrSetOperation> {
    const element = request.value ?? null;
    if (request.f === 'add') return { effect: additionTo(set, element, { origin, number }) };
    return request.f === 'remove' ? { effect: removalFrom(set, element) } : refusal('set', request);
  },
  apply: (set: OrSet, { effect }: Op) => applyToOrSet(set, effect as OrSetOperation),
  read: elementsOf,
};

/** The effect of a list operation. It is `null` if the element to delete did not exist. */
type ListEffect = RgaOperation | null;

export const crdtList: Resolution<Rga, ListEffect> = {
  empty: EMPTY_RGA,
  prepare(list: Rga, request: RequestSpec, { time, origin, number, random }: Ticket): Prepared<ListEffect> {
    const element = request.value ?? null;
    const id = { time, origin, number };
    switch (request.f) {
      case 'append':
        return { effect: insertionInto(list, list.length, element, id) };
      case 'insert':
        return { effect: insertionInto(list, placeFor(elementsOfRga(list).length, random), element, id) };
      case 'remove':
        return { effect: deletionFrom(list, element) ?? null };
      default:
        return refusal('list-append', request);
    }
  },
  apply: (list: Rga, { effect }: Op) => (effect === null ? list : applyToRga(list, effect as RgaOperation)),
  read: elementsOfRga,
};
