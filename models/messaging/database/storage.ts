/**
 * Durable storage of the database. A single log record changes the data, the inbox and the outbox, so the three
 * changes are atomic.
 */
import { Fifo, type Json } from '../../../src/model/index.js';
import { emptyJournal, whenDurable } from '../../kit/journal.js';
import {
  applyOperation,
  lookUp,
  type NoOutcome,
  type Outcome,
  recordedOutcome,
  type Session,
} from '../../kit/key-value.js';
import type { Ctx, Row, State, Write } from './types.js';

interface Snapshot extends Pick<State, 'applied' | 'version'> {
  readonly data: readonly (readonly [Json, Json])[];
  readonly sessions: readonly (readonly [number, Session])[];
  readonly inbox: readonly number[];
  readonly outbox: readonly Row[];
}

const EMPTY: Snapshot = { applied: 0, version: 0, data: [], sessions: [], inbox: [], outbox: [] };
/** Minimum number of writes between two snapshots. */
const LOG_MIN = 16;

export function commit({ journal, applied, pending }: State, ctx: Ctx): void {
  whenDurable(journal, ctx, { kind: 'committed', upTo: applied + pending.length });
}

export function apply(state: State, { position, id, operation }: Write, ctx: Ctx): Outcome | NoOutcome {
  const { machine, inbox, outbox } = state;
  state.applied = position;
  const earlier = recordedOutcome(machine, operation);
  if (earlier !== undefined) return earlier;
  if (inbox.has(id)) {
    ctx.sometimes('the inbox recognises a message');
    return { ok: false, error: 'already processed' };
  }
  const outcome = applyOperation(machine, operation);
  if (typeof outcome === 'string' || !outcome.ok) return outcome;
  const { key, f, value } = operation;
  const change = { version: ++state.version, value: lookUp(machine, key) };
  ctx.version(key, f === 'append' ? value : change.value, [change.version]);
  if (ctx.params.outbox !== 'none') outbox.push({ id, key, change });
  if (ctx.params.inbox) inbox.add(id);
  if (inbox.size > ctx.params.inboxSize) inbox.delete(inbox.values().next().value!);
  return outcome;
}

/**
 * Replaces the log by a snapshot once the log is as long as the last snapshot. The amortised cost per write is
 * constant.
 */
export function compact(state: State, { disk }: Ctx): void {
  const { applied, version, machine, inbox, outbox, pending } = state;
  if (applied < state.compactAt) return;
  const tables = {
    data: [...machine.data],
    sessions: [...machine.sessions],
    inbox: [...inbox],
    outbox: [...outbox],
  };
  disk.write('snapshot', { applied, version, ...tables } satisfies Snapshot);
  disk.discard('log', disk.log('log').length - pending.length);
  state.compactAt = applied + Math.max(LOG_MIN, ...Object.values(tables).map(({ length }) => length));
}

export function recover(ctx: Ctx): State {
  const { disk } = ctx;
  const saved = (disk.read('snapshot') ?? EMPTY) as Snapshot;
  const state: State = {
    machine: { data: new Map(saved.data), sessions: new Map(saved.sessions) },
    inbox: new Set(saved.inbox),
    outbox: [...saved.outbox],
    pending: new Fifo(),
    applied: saved.applied,
    compactAt: saved.applied + LOG_MIN,
    version: saved.version,
    attempted: 0,
    capturing: false,
    journal: emptyJournal(),
  };
  for (const write of disk.log('log') as readonly Write[])
    if (write.position > saved.applied) apply(state, write, ctx);
  const published = (disk.read('published') ?? 0) as number;
  const outbox = state.outbox.filter(({ change }) => change.version > published);
  if (outbox.length > 0) ctx.sometimes('a restart finds messages in the outbox');
  return { ...state, outbox, attempted: state.version };
}
