/** The database of a participant. One log record changes its rows, steps and outbox atomically. */

import type { Json } from '../../../src/model/index.js';
import { emptyJournal } from '../../kit/journal.js';
import { sagaEvents } from '../api.js';
import type { Change, Ctx, Row, State, Step } from './types.js';

const LOG = 'changes';

export const isOpen = (step: Step | undefined): boolean =>
  step?.status === 'reserved' || step?.status === 'held';

export const rowOf = ({ rows }: State, key: Json): Row => rows.get(key) ?? { taken: 0, open: 0 };

export function write(state: State, ctx: Ctx, change: Change): void {
  const { step } = change;
  if (step?.status === 'reserved') scheduleExpiry(step, ctx);
  if (step !== undefined && !isOpen(step) && isOpen(state.steps.get(step.id)))
    ctx.measure('held', Math.max(0, ctx.wallClock() - step.at));
  ctx.disk.append(LOG, change);
  apply(state, change);
}

export function recover(ctx: Ctx, unit: State['unit']): State {
  const state: State = {
    unit,
    rows: new Map(),
    steps: new Map(),
    nets: new Map(),
    versions: new Map(),
    outbox: new Map(),
    journal: emptyJournal(),
  };
  for (const change of ctx.disk.log(LOG)) apply(state, change as Change);
  // Report all effects again, because a record can survive a crash although its sync was never reported.
  for (const [id, net] of state.nets) report(state, ctx, id, net);
  for (const step of state.steps.values()) if (step.status === 'reserved') scheduleExpiry(step, ctx);
  for (const event of state.outbox.values()) ctx.after(0, { kind: 'publish', event });
  return state;
}

export const report = ({ unit }: State, ctx: Ctx, saga: string, net: number): void =>
  ctx.emit(sagaEvents, { kind: 'took', saga, net, limit: ctx.params.available, once: unit });

function scheduleExpiry({ id, at }: Step, ctx: Ctx): void {
  ctx.after(Math.max(0, at + ctx.params.expiresAfter - ctx.wallClock()), { kind: 'expire', id });
}

function apply(state: State, { step, taken, event, sent }: Change): void {
  const { rows, steps, nets, versions, outbox } = state;
  if (step !== undefined) {
    const { id, key } = step;
    const row = rowOf(state, key);
    if (taken !== undefined) nets.set(id, (nets.get(id) ?? 0) + taken - row.taken);
    rows.set(key, {
      taken: taken ?? row.taken,
      open: row.open + Number(isOpen(step)) - Number(isOpen(steps.get(id))),
    });
    steps.set(id, step);
  }
  if (event !== undefined) {
    versions.set(event.id, event.version);
    outbox.set(event.id, event);
  }
  if (sent !== undefined && outbox.get(sent.id)?.version === sent.version) outbox.delete(sent.id);
}
