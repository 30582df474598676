/**
 * Measures what a dropped table loses, from the writes that a primary acknowledged.
 *
 * A rewind loses every write that the recovered copy lacks, in any table. If no node has a copy from before the drop
 * when the run ends, every write to the table is lost. The time from the drop to the rewind is a write outage.
 */
import type { Instant, Monitor, MonitoredGroup, NodeId } from '../../../../src/model/index.js';
import { type Command, writesOf } from '../contents.js';
import type { Ctx, Database, State } from '../types.js';
import type { Drop } from './commands.js';

type Group = MonitoredGroup<Database>;
type Table = Drop['table'];

interface Write {
  readonly version: number;
  /** The tables whose drop loses the write. They include `null`, which stands for all keys. */
  readonly tables: readonly Table[];
  readonly at: Instant;
}

/** The commands that the primaries have applied, on their way to the monitor. This is bookkeeping of the simulator. */
interface Ledger {
  /** It exists only if an expectation needs the losses. `version` is the one that a command has if it writes. */
  applied: { readonly command: Command; readonly version: number; readonly ctx: Ctx }[] | undefined;
}

/** The number of recent writes that are kept one by one, because a failover may still take them back. */
const RECENT_MIN = 1024;

const MEASURES = ['data-loss', 'lost-writes', 'write-outage'] as const;

const ledgers = new WeakMap<readonly NodeId[], Ledger>();

export function ledgerOf({ members }: Pick<Ctx, 'members'>): Ledger {
  if (!ledgers.has(members)) ledgers.set(members, { applied: undefined });
  return ledgers.get(members)!;
}

/** Adds these losses to those of failovers, which `monitorOf` measures. */
export function withLosses(group: Group, monitorOf: (group: Group) => Monitor<Database>): Monitor<Database> {
  if (!MEASURES.some((name) => group.isBounded(name))) return monitorOf(group);
  const ledger = ledgerOf(group);
  ledger.applied = [];
  /** The longest loss so far. `rpo` needs one value for the run. */
  let longest: number | undefined;
  const lose = (span: number) => {
    longest = Math.max(longest ?? 0, span);
  };
  const own = monitorOf({
    ...group,
    measure: (name, value, options) =>
      name === 'data-loss' ? lose(Number(value)) : group.measure(name, value, options),
  });
  const history = new History((count, span) => {
    group.measure('lost-writes', count);
    // Report at least 1 ns, so that a lost write differs from no loss.
    lose(count === 0 ? 0 : Math.max(span, 1));
  });
  let standby: State | undefined;
  return {
    ...own,
    after(node, state, now) {
      if (state.drops.standby !== undefined) standby = state;
      for (const { command, version, ctx } of ledger.applied!.splice(0)) {
        const { dropped } = history;
        history.add(command, version, now, ctx);
        if (dropped && !history.dropped) group.measure('write-outage', now - dropped.at);
      }
      history.settle(standby?.contents.version ?? Infinity);
      return own.after(node, state, now);
    },
    ended(now) {
      const before = longest;
      own.ended?.(now);
      if (history.dropped) group.measure('write-outage', now - history.dropped.at, { isUndecided: true });
      // While a recovery is still possible, the loss is unknown.
      if (history.dropped === undefined || standby === undefined || standby.contents.dropped !== undefined) {
        history.loseTable();
        if (longest !== undefined) group.measure('data-loss', longest);
      }
      longest = before;
    },
  };
}

class History {
  dropped: { readonly drop: Drop; readonly at: Instant } | undefined = undefined;
  private recent: Write[] = [];
  /** The number of older writes to each table, and the time of the first. */
  private readonly totals = new Map<Table, { count: number; readonly firstAt: Instant }>();

  constructor(private readonly lose: (count: number, span: number) => void) {}

  add(command: Command, version: number, now: Instant, ctx: Ctx): void {
    const { recent, dropped } = this;
    if (command.kind === 'drop') this.dropped ??= { drop: command, at: now };
    else if (command.kind === 'rewind' && command.droppedAt === dropped?.drop.at) {
      const lost = recent.filter((write) => write.version > command.version);
      const lostAt = Math.max(lost.at(-1)?.at ?? 0, dropped.at);
      if (recent.length > 0) this.lose(lost.length, lostAt - (lost[0]?.at ?? lostAt));
      this.recent = recent.slice(0, recent.length - lost.length);
      this.dropped = undefined;
    } else if (command.kind === 'transaction' && writesOf(command.record).length > 0) {
      // A version is used again after a failover has lost it, and that loss is already counted.
      while ((recent.at(-1)?.version ?? 0) >= version) recent.pop();
      const tables = writesOf(command.record).map(({ key }) => ctx.keyClass(key) ?? null);
      recent.push({ version, tables: [...new Set([null, ...tables])], at: now });
    }
  }

  /** Sums up old writes, so that a long run needs no more memory. No rewind can lose those up to `safeVersion`. */
  settle(safeVersion: number): void {
    const { recent } = this;
    if (recent.length > 2 * RECENT_MIN && recent[RECENT_MIN]!.version <= safeVersion) this.sumUp(RECENT_MIN);
  }

  loseTable(): void {
    if (this.dropped === undefined || this.totals.size + this.recent.length === 0) return;
    const { drop, at } = this.dropped;
    const recent = this.recent.filter(({ tables }) => tables.includes(drop.table));
    const { count = 0, firstAt = recent[0]?.at ?? at } = this.totals.get(drop.table) ?? {};
    this.lose(count + recent.length, at - firstAt);
  }

  private sumUp(count: number): void {
    for (const { tables, at } of this.recent.splice(0, count))
      for (const table of tables) {
        if (!this.totals.has(table)) this.totals.set(table, { count: 0, firstAt: at });
        this.totals.get(table)!.count++;
      }
  }
}
