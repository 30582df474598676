/**
 * Clients that run an SQL script over several connections, as a person with several terminals would.
 *
 * Each line starts when the previous line has finished or is blocked. Further lines of a blocked connection wait until
 * it is unblocked. The history records each line as a `STATEMENT` and each transaction as a `txn`.
 */

import type { Reported } from '../../analysis/history/history.js';
import { STATEMENT } from '../../analysis/history/transaction.js';
import type { OpenOperation, OperationRecorder } from '../../analysis/record/operations.js';
import type { ClientRecord } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import type { ErrorCode } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import { MILLISECOND } from '../../kernel/time.js';
import type { RequestSpec } from '../../model/message.js';
import type { Balance } from '../../model/monitor.js';
import { type Access, TXN } from '../../model/transaction.js';
import { policyOf } from '../calls/defaults.js';
import type { Edge } from '../calls/edge.js';
import { joinTokens, type Tokens } from '../calls/identity.js';
import type { Response } from '../calls/outgoing.js';
import type { World } from '../world/world.js';
import type { ClientGroup } from './client-group.js';
import type { Clients } from './clients.js';
import type { Recorder } from './recorder.js';
import { DUPLICATE, isDependency, runQuery, type Step } from './transaction-kinds/script/query.js';
import type { Statement } from './transaction-kinds/script/sql.js';
import { idsOf, LAST_LINE, type Line, SKIPPED } from './transaction-kinds/script.js';

const NOT_A_STORE = 'the target does not execute statements; send the script to a transactional store';

/** Statements count as blocked when no connection has received a response for this long. */
const BLOCKED_AFTER = 250 * MILLISECOND;

type Work<Result = void> = Generator<RequestSpec, Result, Response>;

interface Connection {
  readonly session: number;
  sequence: number;
  /** The connection's pending work. The first item is in progress. */
  readonly queue: Work[];
  isBlocked: boolean;
  /** The connection's open transaction, with its id in the store and its number in the history. */
  open: { readonly id: Json; readonly recorded: number; hasEnded: boolean } | undefined;
}

/** Lines and transactions count as operations in the metrics. */
function alsoRecorded(history: Recorder, operations: OperationRecorder): Recorder {
  const open: OpenOperation[] = [];
  return {
    invoke(session, request, ...times) {
      const id = history.invoke(session, request, ...times);
      open[id] = operations.begin(request.f);
      return id;
    },
    complete(id, outcome, value, now, node, error, code) {
      operations.end(open[id]!, { outcome, error, code });
      history.complete(id, outcome, value, now, node, error, code);
    },
    record: () => history.record(),
  };
}

export class ScriptedClients implements Clients {
  private readonly connections = new Map<string, Connection>();
  /** The steps of each transaction, keyed by the transaction's number in the history. */
  private readonly steps = new Map<number, Step[]>();
  private readonly names = new Map<number, string>();
  private readonly lines: readonly Line[];
  private readonly ids: readonly number[];
  private readonly edge: Edge;
  private readonly recorder: Recorder;
  private readonly silence: number;
  private started = 0;
  private completed = 0;
  /** The session tokens. All connections share them, so that snapshots follow the order of the script. */
  private tokens: Tokens | undefined;

  constructor(
    private readonly world: World,
    group: ClientGroup,
    history: Recorder,
    private readonly allocate: () => number,
  ) {
    const { name, count, target, script = [] } = group;
    const { kernel } = world;
    this.recorder = alsoRecorded(history, world.recorder.operations(name));
    const policy = { ...policyOf(group), attempts: Infinity };
    const { members } = world.addGroup({
      name,
      count,
      placement: group.placement,
      calls: { [target]: policy },
    });
    this.edge = world.callers.edge(world.nodes[members[0]!]!, world.groups.get(target)!.members, undefined);
    this.ids = idsOf(script);
    // Begin with a read of the whole table, which waits until every shard has a leader.
    this.lines = [{ ...LAST_LINE, text: 'select * from test; -- at the start' }, ...script, LAST_LINE];
    const advance = kernel.handler(() => this.advance(true));
    kernel.describe(advance, { describe: () => `the script of ${name} continues` });
    this.silence = kernel.timer(advance, 0, 0);
    kernel.setTimer(this.silence, group.from);
  }

  balance(): Balance {
    const pending = sumOf([...this.connections.values()], ({ queue }) => queue.length);
    return {
      of: 'statements of a script',
      entered: this.started,
      ended: { completed: this.completed },
      pending,
    };
  }

  record(): ClientRecord {
    const record = this.recorder.record();
    const last = new Map(
      [...this.steps.values()].at(-1)?.map(({ op }) => [op[1], op[0] === 'append' ? null : op[2]]),
    );
    const operations = record.operations.map((operation) => {
      const steps = this.steps.get(operation.id)?.filter((step) => isDependency(step, last.get(step.op[1])));
      if (steps === undefined) return operation;
      const input = steps.map(({ op }) => (op[0] === 'append' ? op : op.with(2, null)));
      return {
        ...operation,
        connection: this.names.get(operation.id)!,
        input,
        output: operation.outcome === 'ok' ? steps.map(({ op }) => op) : null,
      };
    });
    return { ...record, operations };
  }

  /** Starts the next line of the script if all connections are idle, or if no response has arrived for a while. */
  private advance(isSilent: boolean): void {
    const { kernel } = this.world;
    const line = this.lines[this.started];
    if (line === undefined) return;
    const busy = [...this.connections.values()].filter(({ queue }) => queue.length > 0);
    const mayOvertake = isSilent && this.started > 1;
    if (mayOvertake) for (const each of busy) each.isBlocked = true;
    kernel.setTimer(this.silence, kernel.now + BLOCKED_AFTER);
    if (busy.length > 0 && (!mayOvertake || line === LAST_LINE)) return;
    const connection = this.connections.get(line.connection) ?? {
      session: this.allocate(),
      sequence: 0,
      queue: [],
      isBlocked: false,
      open: undefined,
    };
    this.connections.set(line.connection, connection);
    if (connection.queue.push(this.runLine(connection, line, this.started++)) === 1) this.resume(connection);
    else this.advance(true);
  }

  private resume(connection: Connection, response?: Response): void {
    const { queue, session } = connection;
    this.tokens = joinTokens(this.tokens, response?.tokens);
    const next = queue[0]?.next(response!);
    if (next?.done === true) {
      queue.shift();
      this.completed++;
      this.resume(connection);
      return;
    }
    if (next !== undefined) {
      const request = { ...next.value, key: this.ids[0] };
      const sequence = ++connection.sequence;
      const operation = {
        request,
        session,
        sequence,
        operationSeed: sequence,
        tokens: this.tokens,
        priority: undefined,
        parent: undefined,
        depth: 0,
        until: Infinity,
      };
      this.world.callers.calls.call(this.edge, operation, (reply) => this.resume(connection, reply));
    }
    this.advance(false);
  }

  private *runLine(connection: Connection, { text, statement }: Line, number: number): Work {
    const { kernel } = this.world;
    const recorded = this.recorder.invoke(
      this.allocate(),
      { f: STATEMENT, value: text },
      kernel.now,
      kernel.now,
    );
    const commitsItself = connection.open === undefined && statement.verb !== 'begin';
    connection.isBlocked = false;
    const effects: string[] = [];
    for (const each of commitsItself
      ? ([{ verb: 'begin' }, statement, { verb: 'commit' }] as const)
      : [statement])
      effects.push(yield* this.runStatement(connection, each, number));
    const effect = effects.find((each) => each.startsWith('ERROR')) ?? effects[commitsItself ? 1 : 0]!;
    this.recorder.complete(
      recorded,
      'ok',
      connection.isBlocked ? `BLOCKS, ${effect}` : effect,
      kernel.now,
      undefined,
      undefined,
    );
  }

  private *runStatement(connection: Connection, statement: Statement, number: number): Work<string> {
    const { kernel } = this.world;
    if (statement.verb === 'begin') {
      const recorded = this.recorder.invoke(this.allocate(), { f: TXN, value: [] }, kernel.now, kernel.now);
      this.steps.set(recorded, []);
      this.names.set(recorded, this.lines[number]!.connection);
      const { status, value, error, code } = yield { f: 'begin' };
      connection.open = { id: value, recorded, hasEnded: false };
      return status === 'ok' ? 'done' : this.end(connection.open, 'fail', error, code);
    }
    const open = connection.open!;
    const { id } = open;
    if (statement.verb === 'commit' || statement.verb === 'rollback') {
      connection.open = undefined;
      if (open.hasEnded) return SKIPPED;
      const { status, error, code } = yield { f: statement.verb, value: { id } };
      return statement.verb === 'rollback'
        ? this.end(open, 'no', undefined)
        : this.end(open, status === 'ok' ? 'ok' : status === 'unknown' ? 'info' : 'fail', error, code);
    }
    if (open.hasEnded) return SKIPPED;
    const query = runQuery(statement, number, this.ids, this.steps.get(open.recorded)!);
    let next = query.next();
    while (next.done !== true) {
      const { status, value, error, code } = yield { f: 'execute', value: { id, ops: [next.value] } };
      if (status !== 'ok') return this.end(open, 'fail', error, code);
      if (!Array.isArray(value) || !Array.isArray(value[0])) return this.end(open, 'fail', NOT_A_STORE);
      next = query.next((value as readonly Access[])[0]![2]);
    }
    if (next.value !== DUPLICATE) return next.value;
    yield { f: 'rollback', value: { id } };
    return this.end(open, 'no', DUPLICATE);
  }

  /** Records the end of a transaction, and returns the effect of its last statement. */
  private end(
    open: NonNullable<Connection['open']>,
    reported: Reported,
    error: string | undefined,
    code?: ErrorCode,
  ): string {
    open.hasEnded = true;
    this.recorder.complete(open.recorded, reported, null, this.world.kernel.now, undefined, error, code);
    return error === undefined ? 'done' : `ERROR: ${error}`;
  }
}
