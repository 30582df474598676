/**
 * The administrator's request `drop-table`, and the recovery from it. A table is a class of keys.
 *
 * The recovery rewinds the whole database, as point-in-time recovery does (PostgreSQL 17 manual, §25.3.5). See
 * docs/how-to/availability.md.
 */
import { demand, type Json, type MicroOp, type Model, type Request } from '../../../src/model/index.js';
import { covers, type Drop, type Rewind } from './dropped-table/commands.js';
import { withLosses } from './dropped-table/losses.js';
import { NO_TABLE, recover } from './dropped-table/machine.js';
import { TABLE_RECOVERY_APPLIES } from './dropped-table/params.js';
import type { Ctx, Database, State } from './types.js';

export const recoveryHandlers = {
  noticed: (state: State, { drop }: { readonly drop: Drop }, ctx: Ctx) => recover(state, drop, ctx),
  rewind({ leader, contents, log }: State, rewind: Rewind) {
    if (leader !== undefined && rewind.droppedAt === contents.dropped?.at) log.propose(rewind, false);
  },
};

export const withDroppedTables = (store: Model<Database>): Model<Database> => ({
  ...store,
  appliesWhen: { ...store.appliesWhen, ...TABLE_RECOVERY_APPLIES },
  demand: {
    ...store.demand,
    request: (p, load) => [
      p.tableRecovery !== 'none' &&
        load.isRead &&
        demand.ignores('that the node of tableRecovery passes its reads to the primary'),
      store.demand!.request(p, load),
    ],
  },
  on: {
    ...store.on,
    request(state, request, ctx) {
      const { dropped } = state.contents;
      if (state.drops.standby !== undefined) ctx.redirect(request, state.log.leader);
      else if (request.f === 'drop-table') onDrop(state, request, ctx);
      else if (dropped !== undefined && keysIn(request).some((key) => covers(dropped, ctx.keyClass(key))))
        ctx.fail(request, NO_TABLE);
      else return store.on.request(state, request, ctx);
    },
  },
  replicas: (nodes) => nodes.flatMap(({ id, state }) => (state?.drops.standby === undefined ? [id] : [])),
  monitor: (group) => withLosses(group, store.monitor!),
});

function onDrop({ leader, log, contents, drops }: State, request: Request, ctx: Ctx): void {
  const name = request.value ?? null;
  const table = name === null ? null : ctx.keyClassNames.find((each) => each === name);
  if (leader === undefined) ctx.redirect(request, log.leader);
  else if (table === undefined) ctx.fail(request, 'the value must be a name under keyClasses');
  else if (contents.dropped?.table === table) ctx.ok(request, null);
  else if (contents.dropped ?? drops.proposed) ctx.fail(request, 'an earlier drop has not been recovered');
  else {
    drops.proposed = { drop: { kind: 'drop', table, at: ctx.wallClock() }, request };
    log.propose(drops.proposed.drop, false);
  }
}

function keysIn({ f, key = null, value }: Request): readonly Json[] {
  if (f === 'begin' || f === 'commit' || f === 'rollback') return [];
  if (f !== 'txn' && f !== 'execute') return [key];
  const ops = f === 'txn' ? value : (value as { readonly ops?: Json } | null | undefined)?.ops;
  return Array.isArray(ops) ? (ops as readonly MicroOp[]).flatMap((op) => op[1]) : [];
}
