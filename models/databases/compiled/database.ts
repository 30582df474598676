/** `database` in the compiled tier: connections and reads. It equals `database/requests.ts` while the first node is the primary. */

import type { Json } from '../../../src/model/index.js';
import {
  type Behaviour,
  failure,
  isEmpty,
  isZero,
  type Job,
  type Lowering,
  OK,
  type Op,
  type Request,
  type Server,
  type Station,
} from '../../../src/sim/compiled/index.js';
import { TOO_MANY } from '../../kit/capacity.js';
import { keyInData } from '../../kit/key-value.js';
import { withLosses } from '../database/dropped-table/losses.js';
import type { Params } from '../database/params.js';
import { database } from '../database.js';
import { Log, type Member } from './log.js';
import { Writes } from './writes.js';

const REPLICATION = ['replication', 'acks', 'strictSync', 'applyTime', 'failoverAfter'];
/** These apply only to faults, to transactions, or with values that are refused. */
const WITHOUT_EFFECT = [
  'promotable',
  'backupEvery',
  'restoreTime',
  'noticeAfter',
  'replicaDelay',
  'failback',
  'roundTrip',
  'deadlockTimeout',
  'pollEvery',
  'maxBatch',
  'captureDelay',
  'checkpointEvery',
  'backoff',
  'inboxSize',
];

export const databaseLowering: Lowering = {
  model: database,
  params: () => ({
    any: ['service', 'cores', 'maxConnections', 'queueLimit', 'lockOrder', ...REPLICATION, ...WITHOUT_EFFECT],
    only: {
      servicePerItem: ({ delays, other }) => isEmpty([delays]) && isZero(other),
      contention: 0,
      crosstalk: 0,
      reads: 'any',
      failover: (how) => how === 'automatic' || how === 'manual',
      tableRecovery: 'none',
      isolation: 'read-committed',
      waitTimeout: Infinity,
      statementTimeout: Infinity,
      connectionCheck: Infinity,
      migration: isEmpty,
      fencing: false,
      outbox: 'none',
      upstream: isEmpty,
      inbox: false,
      engine: isEmpty,
    },
  }),
  measures: ['replication-lag', 'waited'],
  acceptsFaults: false,
  lower() {
    let log: Log;
    return {
      monitor: (watched) =>
        withLosses(watched, (group) => {
          log = new Log(group.members, (lag) => group.measure('replication-lag', lag));
          return { hasNoRules: true, after: () => undefined, ended: (now) => log.lag.ended(now) };
        }),
      behaviourOf: (server) => new Database(server, log),
      init: () => null,
      after() {},
    };
  },
};

const REFUSED = failure(TOO_MANY);

class Database implements Behaviour {
  private readonly service: Params['service'];
  private readonly cores: Station;
  private readonly connections: Station | undefined;
  private readonly member: Member;
  /** Set at the primary, once it serves. */
  private writes: Writes | undefined = undefined;

  constructor(
    private readonly server: Server,
    log: Log,
  ) {
    const params: Params = server.node.ctx.params;
    this.service = params.service;
    this.cores = server.station('cores');
    this.connections = params.maxConnections < Infinity ? server.station('connections') : undefined;
    server.station('connections').hasClasses = false;
    this.member = log.join(server, (primary) => {
      this.writes = new Writes(server, primary, this.succeed.bind(this));
      return this.writes;
    });
  }

  receive(request: Request): void {
    const { server, member } = this;
    const { kind } = request.op;
    if (kind !== 'read' && kind !== 'write') server.tier.giveUp(`the operation ${kind} of a database`);
    else if (this.writes === undefined && (kind === 'write' || member.leader === server.id))
      server.respond(request, { ok: false, status: 'redirect', to: member.leader }, null);
    else if (this.connections?.refuses()) server.respond(request, REFUSED, null);
    else
      (this.connections === undefined ? server.jobs.take(request) : this.connections.hold(request))?.proceed(
        true,
      );
  }

  proceed(job: Job, begins: boolean): void {
    const { op, key = null } = job.request;
    if (op.kind === 'write') {
      this.writes!.begin(job);
      return;
    }
    const time = begins ? this.service(op.name) : 0;
    if (time > 0) this.cores.work(time, job);
    else this.succeed(job, this.member.rows.get(keyInData(key)) ?? null);
  }

  private succeed(job: Job, value: Json): void {
    const { request } = job;
    const { server } = this;
    server.tier.world.storedValues?.of(server.node.group.name)?.responded(request.shared, 'ok', value);
    job.end();
    server.respond(request, OK, value);
  }

  needsIdentity({ kind }: Op): boolean {
    return kind === 'write';
  }
}
