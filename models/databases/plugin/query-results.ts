/** Runs the queries of `no-rows` after each transaction, and records for how long each row stays in a result. */
import type { Duration, Instant } from '../../../src/model/index.js';
import {
  type BlamedTransaction,
  defineObserver,
  type ExpectationData,
  type ObservedNode,
} from '../../../src/plugin.js';
import type { Catalogue, Rows } from '../../kit/postgres-server.js';
import { readClock } from '../postgres/commands.js';
import { simulated, uncontrolledIn } from '../postgres/sql.js';
import { beforeCommand, commits, type Ending, type Running, type State } from '../postgres/types.js';

export interface NoRows extends ExpectationData {
  readonly kind: 'no-rows';
  readonly group: string;
  readonly sql: string;
  readonly within: Duration | undefined;
}

/** One uninterrupted period in which the query returns a row. Rows are the same if all their columns are. */
export interface Stay {
  /** The row as a JSON object. */
  readonly row: string;
  readonly from: Instant;
  /** The transaction after which the row appeared, or `undefined` if it appeared at the end of the run or `isByTime`. */
  readonly transaction: BlamedTransaction | undefined;
  readonly isByTime: boolean;
  /** The last time at which the row is known to have been in the result. */
  to: Instant;
  hasLeft: boolean;
}

/** A period in which the result is not known. */
export interface Gap {
  readonly from: Instant;
  readonly to: Instant;
  /** A lock has blocked the query, or the run has reached its maximum of checks. */
  readonly why: 'lock' | 'maximum';
}

export interface Watched {
  /** How often the query has run, and how many transactions have committed. */
  checks: number;
  commits: number;
  /** The committed states that were replaced within the same command, and the first such command. */
  unseen?: { states: number; readonly from: Instant; readonly connection: number };
  /** The error of the query, which ends the checks. */
  error?: Extract<Rows, { error: string }>;
  /** In the order of their beginning. Without `within`, only the first result that has rows is recorded. */
  readonly stays: Stay[];
  /** In the order of time. Each committed state that a lock has hidden has its own. */
  readonly gaps: Gap[];
}

/** What has led to a check. It is `undefined` at the end of the run. */
type Cause = (Ending & { readonly node: string }) | 'time' | undefined;

/** The most checks at regular intervals within the duration, without and with `within`. */
const REGULAR_CHECKS_MAX = { plain: 200, within: 1000 };
/** The most further checks, which find the times at which the result changes. */
const BISECTIONS_MAX = 2000;
/** These times are found to this share of the limit, so the length of a stay is right to 1 % of it. */
const PRECISION = 1 / 200;
const MICROSECOND = 1000;
const CLOCK = /\b(?:now|age|\w+_timestamp|current_date|current_time|localtime\w*)"?\(/i;

const STORED_NAME =
  /^CREATE (?:OR REPLACE FUNCTION|RULE "_RETURN" AS\s+ON SELECT TO) (?:[^.\s(]+\.)?"?([^"\s(]+)/gm;

/** The result for each expectation, by its text. */
export const queryResults = defineObserver<ReadonlyMap<string, Watched>>('databases/query-results', (run) => {
  const watches = (run.expectations as readonly NoRows[]).map((each) => new Watch(each, run.timing.duration));
  let finishedAt: Instant | undefined;
  const servers = new Map<string, Running>();
  // A node that is down has no state, so its server is noted when it crashes.
  const note = ({ state, group }: ObservedNode) => {
    const isWatched = watches.some(({ expectation }) => expectation.group === group.name);
    const running = isWatched ? (state as State | undefined)?.running : undefined;
    if (running !== undefined) servers.set(group.name, running);
  };
  return {
    changed: note,
    emitted(node, { name }, event) {
      if (name !== commits.name && name !== beforeCommand.name) return;
      const running = (node.state as State).running!;
      for (const watch of watches) {
        if (watch.expectation.group !== node.group.name) continue;
        if (name === beforeCommand.name) watch.beforeCommand(running, run.now(), event as boolean);
        else watch.afterTransaction(running, run.now(), { ...(event as Ending), node: node.name });
      }
    },
    finish() {
      for (const node of run.nodes) note(node);
      // A run with a real server is never continued, but it may be read for two periods.
      if (finishedAt !== run.now())
        for (const watch of watches) watch.finish(servers.get(watch.expectation.group), run.now());
      finishedAt = run.now();
      return new Map(watches.map(({ expectation, result }) => [expectation.text, result]));
    },
  };
});

/**
 * The committed data is constant between two commits. The checks for the time between them are therefore made afterwards,
 * with the clock of the query set back. They need no events, and so cannot change the run.
 */
class Watch {
  readonly result: Watched = { checks: 0, commits: 0, stays: [], gaps: [] };
  private readonly sql: string;
  private readonly interval: Duration;
  private readonly present = new Map<string, Stay>();
  private isTimed: boolean | undefined;
  private bisections = 0;
  /** The result is known up to this time. The server's clock then read `clock`, in µs. */
  private known = { at: 0, clock: undefined as number | undefined };
  /** Set while a lock blocks the check that was due at `known.at`. */
  private blocked: { readonly cause: Cause } | undefined;
  /** Identifies the committed state that the last query saw or was kept from seeing. */
  private snapshot: string | undefined;

  constructor(
    readonly expectation: NoRows,
    duration: Instant,
  ) {
    const { sql, within } = expectation;
    this.sql = simulated(sql);
    this.interval = Math.ceil(
      within === undefined
        ? duration / REGULAR_CHECKS_MAX.plain
        : Math.max(within / 2, duration / REGULAR_CHECKS_MAX.within),
    );
  }

  /** Any command may take a lock that blocks the query, so the checks that are due come first. */
  beforeCommand(running: Running, now: Instant, mayCommit: boolean): void {
    if (mayCommit || now - this.known.at >= this.interval) this.catchUp(running, now);
  }

  afterTransaction(running: Running, now: Instant, ending: Exclude<Cause, 'time' | undefined>): void {
    const { result, snapshot, blocked } = this;
    if (ending.isCommitted) result.commits++;
    if (ending.unseen) {
      result.unseen ??= { states: 0, from: now, connection: ending.connection };
      result.unseen.states += ending.unseen;
    }
    if (this.isOver()) return;
    const isSameState = () => snapshot !== undefined && running.server.commitsSince(snapshot) === 0;
    if (blocked !== undefined && isSameState()) {
      this.catchUp(running, now);
      return;
    }
    if (blocked === undefined) this.extendStays(now);
    else result.gaps.push({ from: this.known.at, to: now, why: 'lock' });
    this.known = { at: now, clock: clockOf(running) };
    const rows = this.rowsAt(running, this.known.clock!, ending);
    if (rows !== undefined) this.record(rows, now, ending);
    const isKnown = rows !== undefined || (blocked === undefined && isSameState());
    this.blocked = isKnown ? undefined : { cause: ending };
  }

  finish(running: Running | undefined, now: Instant): void {
    if (running === undefined) return;
    for (const name of uncontrolledIn(this.sql)) running.host.uncontrolled(name);
    this.catchUp(running, now);
    if (this.isOver()) return;
    if (this.blocked !== undefined) this.result.gaps.push({ from: this.known.at, to: now, why: 'lock' });
    else this.extendStays(now);
    const rows = this.rowsAt(running, clockOf(running), undefined);
    if (rows !== undefined) this.record(rows, now, undefined);
  }

  private isOver(): boolean {
    return (
      this.result.error !== undefined || (this.expectation.within === undefined && this.present.size > 0)
    );
  }

  /** A view or a function of the schema may read the clock for the query, also through another. */
  private readsClock({ definitions }: Catalogue): boolean {
    const isUsed = ([, name]: RegExpMatchArray) => this.sql.toLowerCase().includes(name!.toLowerCase());
    this.isTimed ??=
      CLOCK.test(this.sql) ||
      (CLOCK.test(definitions) && [...definitions.matchAll(STORED_NAME)].some(isUsed));
    return this.isTimed;
  }

  /** Makes the checks that are due up to now. Nothing has been committed since `known.at`. */
  private catchUp(running: Running, now: Instant): void {
    if (this.isOver()) return;
    if (this.blocked !== undefined) {
      const { cause } = this.blocked;
      const rows = this.rowsAt(running, this.known.clock ?? clockOf(running, now), cause);
      if (rows === undefined) return;
      this.blocked = undefined;
      this.record(rows, this.known.at, cause);
    }
    if (!this.readsClock(running.server.catalogue)) return;
    // It is not known when the clock has jumped. That matters only without `within`, which counts from the last fault.
    const jump = clockOf(running, now - this.known.at) - (this.known.clock ?? clockOf(running, now));
    const isSkipped = this.expectation.within === undefined && Math.abs(jump) * MICROSECOND > this.interval;
    while (this.known.at < now && !this.isOver() && this.blocked === undefined)
      this.passTime(running, now, isSkipped ? now : Math.min(now, this.known.at + this.interval), isSkipped);
  }

  /** Checks the result at the past time `at`. If it has changed, bisection finds when. */
  private passTime(running: Running, now: Instant, at: Instant, isSkipped = false): void {
    const { within } = this.expectation;
    const clock = clockOf(running, now - at);
    const rows = this.rowsAt(running, clock, 'time');
    if (rows === undefined) {
      this.blocked = { cause: 'time' };
      return;
    }
    const precision = Math.max(MICROSECOND, (within ?? this.interval) * PRECISION);
    const isVague = () =>
      at - this.known.at > precision &&
      (rows.size !== this.present.size || [...rows].some((row) => !this.present.has(row)));
    while (!isSkipped && isVague() && this.bisections++ < BISECTIONS_MAX) {
      this.passTime(running, now, Math.floor((this.known.at + at) / 2));
      if (this.isOver()) return;
    }
    if (within !== undefined && (isVague() || at - this.known.at > within))
      this.result.gaps.push({ from: this.known.at, to: at, why: 'maximum' });
    this.record(rows, at, 'time');
    this.known = { at, clock };
  }

  /** Returns `undefined` if a lock blocks the query, or if it has an error. */
  private rowsAt({ server }: Running, clock: number, cause: Cause): ReadonlySet<string> | undefined {
    const found = server.query(this.sql, clock);
    this.snapshot = 'error' in found ? undefined : found.snapshot;
    if ('isLocked' in found) return undefined;
    if ('rows' in found) {
      this.result.checks++;
      return new Set(found.rows);
    }
    // A program may create its tables itself, so they need to exist only at the end.
    if (found.isTableMissing && cause !== undefined) return new Set();
    this.result.error = found;
    return undefined;
  }

  private extendStays(to: Instant): void {
    for (const stay of this.present.values()) stay.to = to;
  }

  private record(rows: ReadonlySet<string>, at: Instant, cause: Cause): void {
    const { present } = this;
    for (const [row, stay] of present) {
      stay.hasLeft = !rows.has(row);
      if (stay.hasLeft) present.delete(row);
    }
    this.extendStays(at);
    const ending = cause === 'time' ? undefined : cause;
    const transaction = ending && { node: ending.node, connection: ending.connection, endedAt: at };
    for (const row of rows) {
      if (present.has(row)) continue;
      const stay = { row, from: at, to: at, transaction, isByTime: cause === 'time', hasLeft: false };
      present.set(row, stay);
      this.result.stays.push(stay);
    }
  }
}

/** The server's clock some time ago, in µs. The reading is a copy, because a check must not change the times that programs see. */
const clockOf = ({ ctx, reading }: Running, ago = 0): number =>
  readClock({ ctx, reading: { ...reading } }) - Math.floor(ago / MICROSECOND);
