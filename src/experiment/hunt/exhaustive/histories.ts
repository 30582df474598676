/**
 * What clients have done so far in a state of the search, what they may do next, and whether that violates an expectation.
 *
 * An operation has the next number of its receiver, which is also its value and that of a new client. That removes their symmetry.
 * A request arrives as it is sent, and so does a reply, because a shorter operation only makes a check stricter.
 */

import { sameJson } from '../../../analysis/check/objects/value.js';
import type { Reported } from '../../../analysis/history/history.js';
import type { ClientRecord } from '../../../analysis/run-record.js';
import { createDigest } from '../../../kernel/digest.js';
import type { Json } from '../../../kernel/json.js';
import type { NodeId, Reply, Request, RequestSpec } from '../../../model/message.js';
import { joinTokens } from '../../../sim/calls/identity.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { valueKindOf } from '../../../sim/workload/mix.js';
import { createRecorder } from '../../../sim/workload/recorder.js';
import { type Hashed, keyOf } from './fingerprint.js';
import { BYTES } from './memory.js';
import type { System } from './system.js';
import type { Event, Transition, Transitions } from './transitions.js';

interface Begun {
  readonly node: NodeId;
  readonly request: Request;
  /** The ids of the operations that had ended before it began. */
  readonly after: readonly number[];
  readonly reply: Pick<Reply, 'status' | 'value' | 'tokens'> | undefined;
}

/** Equal histories are one object. */
export interface History extends Hashed {
  readonly operations: readonly Begun[];
  readonly hasSuccess: boolean;
  readonly next: Map<Transition, History>;
  /** These two are computed on demand. */
  requests: readonly Event[] | undefined;
  isViolated: boolean | undefined;
}

/** The work of checking a history, in steps of the search. */
const CHECK_WORK = 100;
/** Sessions are numbered within their group, so this is more than a search can have. */
const SESSIONS_MAX = 1000;

export class Histories {
  readonly empty: History;
  /** Whether an operation has got a reply that differs from its first one. */
  hasSecondReply = false;
  private checks = 0;
  /** The successors that all histories list. */
  private entries = 0;
  private readonly all = new Map<number, History>();
  private readonly withoutReplies = new Map<Transition, Transition>();

  constructor(
    private readonly system: System,
    private readonly transitions: Transitions,
  ) {
    this.empty = this.interned([]);
  }

  get work(): number {
    return CHECK_WORK * this.checks;
  }

  get bytes(): number {
    return BYTES.history * this.all.size + BYTES.entry * this.entries;
  }

  after(history: History, transition: Transition): History {
    const { event, replies } = transition;
    if (event.source !== 'client' && replies.length === 0) return history;
    return history.next.getOrInsertComputed(transition, () => {
      this.entries++;
      const operations = [...history.operations];
      const after = operations
        .flatMap(({ request, reply }) => (reply ? request.id : []))
        .sort((a, b) => a - b);
      if (event.source === 'client') {
        const { duplicated: _, ...request } = event.message as Request;
        operations.push({ node: event.node, request, after, reply: undefined });
      }
      for (const { id, status, value, tokens } of replies) {
        const i = operations.findIndex(({ request }) => request.id === id);
        const first = operations[i]?.reply;
        if (first) this.hasSecondReply ||= first.status !== status || !sameJson(first.value, value);
        else if (i >= 0) operations[i] = { ...operations[i]!, reply: { status, value, tokens } };
      }
      return this.interned(
        operations.sort((a, b) => a.after.length - b.after.length || a.request.id - b.request.id),
      );
    });
  }

  /** Like `after`, if no reply of the transition reaches its client. */
  afterUnheard(history: History, transition: Transition): History {
    const silent = this.withoutReplies.getOrInsertComputed(transition, () => ({
      ...transition,
      replies: [],
    }));
    return this.after(history, silent);
  }

  /** The requests with which an operation may begin. */
  requestsAfter(history: History): readonly Event[] {
    const { clients, world } = this.system;
    const { operations } = history;
    history.requests ??= clients.flatMap((group, index) =>
      world.groups.get(group.target)!.members.flatMap((node, place) => {
        const first = index * SESSIONS_MAX;
        const id =
          node + 1 + this.transitions.starts.length * operations.filter((each) => each.node === node).length;
        const all = group.schedule
          ? listed(group, operations, first, place + 1)
          : generated(group, operations, first, id, this.system);
        const senders = world.groups.get(group.name)!.members;
        return all.map((each) =>
          this.transitions.event(node, 'client', requestOf(each, operations, senders)),
        );
      }),
    );
    return history.requests;
  }

  isViolated(history: History): boolean {
    if (history.isViolated === undefined) {
      this.checks++;
      history.isViolated = this.system.violates(this.recordsOf(history));
    }
    return history.isViolated;
  }

  private interned(operations: readonly Begun[]): History {
    const { low, high } = this.transitions.prints.of(operations);
    return this.all.getOrInsertComputed(keyOf({ low, high }), () => ({
      low,
      high,
      operations,
      hasSuccess: operations.some(({ reply }) => reply?.status === 'ok'),
      next: new Map(),
      requests: undefined,
      isViolated: operations.length === 0 ? false : undefined,
    }));
  }

  private recordsOf({ operations }: History): ClientRecord[] {
    const { clients, world } = this.system;
    const positions = { next: 0 };
    const recorders = clients.map(({ name }) => createRecorder(name, positions, createDigest(), world.kinds));
    const open = new Map<number, () => void>();
    const complete = (ids: readonly number[]) => {
      for (const id of ids) {
        open.get(id)?.();
        open.delete(id);
      }
    };
    for (const { request, after, reply } of operations) {
      complete(after);
      const recorder = recorders[groupIndexOf(request)]!;
      const number = recorder.invoke(request.session, request, positions.next, positions.next);
      const end = () =>
        recorder.complete(
          number,
          reportedOf(reply!.status),
          reply!.value,
          positions.next,
          undefined,
          undefined,
        );
      if (reply) open.set(request.id, end);
    }
    complete([...open.keys()]);
    return recorders.map((each) => each.record());
  }
}

export const groupIndexOf = ({ session }: Request): number => Math.floor(session / SESSIONS_MAX);

const reportedOf = (status: Reply['status']): Reported =>
  status === 'unknown' ? 'info' : status === 'redirect' ? 'fail' : status;

interface Planned extends RequestSpec {
  readonly id: number;
  readonly session: number;
}

function requestOf(planned: Planned, past: readonly Begun[], clients: readonly number[]): Request {
  const own = past.filter(({ request }) => request.session === planned.session);
  const tokens = own.reduce<Request['tokens']>((all, { reply }) => joinTokens(all, reply?.tokens), undefined);
  const from = clients[((planned.session % SESSIONS_MAX) - 1) % clients.length]!;
  return { kind: 'request', ...planned, from, sequence: own.length + 1, operationSeed: planned.id, tokens };
}

/** A session has one operation at a time, and ends with one whose outcome is unknown. */
const isIdle = (session: number, past: readonly Begun[]): boolean =>
  past.every(({ request, reply }) => request.session !== session || (reply && reply.status !== 'unknown'));

/** Each kind of operation on one key, by each idle client and by a new one. A `cas` expects `null`, or a value that a client has seen. */
function generated(
  group: ClientGroup,
  past: readonly Begun[],
  first: number,
  id: number,
  { world, key }: System,
): Planned[] {
  const used = new Set(
    past.map(({ request }) => request.session).filter((each) => each > first && each < first + SESSIONS_MAX),
  );
  const sessions = [...used.values().filter((each) => isIdle(each, past)), first + id];
  const seen = past.flatMap(({ request: { f, value }, reply }) =>
    reply?.status !== 'ok' ? [] : [f === 'cas' ? (value as Json[])[1]! : (value ?? reply.value)],
  );
  const values: Record<ReturnType<typeof valueKindOf>, Json[]> = {
    none: [null],
    new: [id],
    tombstone: [-id],
    'seen and new': [...new Set([null, ...seen])].map((expected) => [expected, id]),
  };
  return group.operations.flatMap(({ f, weight }) =>
    (weight > 0 ? values[valueKindOf(f, world.kinds)] : []).flatMap((value) =>
      sessions.map((session) => ({ id, session, f, key, value })),
    ),
  );
}

/** The next operation of each idle client of a schedule. Its times do not count. */
const listed = (
  { schedule }: ClientGroup,
  past: readonly Begun[],
  first: number,
  receiver: number,
): Planned[] =>
  schedule!
    .map(({ client, f, key, value, to }, i) => ({
      id: first + i + 1,
      session: first + client,
      f,
      key,
      value,
      to: to[0],
    }))
    .filter(({ id }) => past.every(({ request }) => request.id !== id))
    .filter(
      ({ session }, i, left) =>
        isIdle(session, past) && left.findIndex((each) => each.session === session) === i,
    )
    .flatMap(({ to = receiver, ...planned }) => (to === receiver ? planned : []));
