/** `database` in the compiled tier: connections and reads. It equals `database/requests.ts`. */

import {
  type Behaviour,
  failure,
  isEmpty,
  isZero,
  type Job,
  type LoweredGroup,
  type Lowering,
  type Op,
  type Request,
  type Server,
  type Station,
} from '../../../src/sim/compiled/index.js';
import { TOO_MANY } from '../../kit/capacity.js';
import { keyInData } from '../../kit/key-value.js';
import { withLosses } from '../database/dropped-table/losses.js';
import type { Params } from '../database/params.js';
import { startWith } from '../database/start.js';
import { database } from '../database.js';
import { Log } from './log.js';
import { RecoverableStorage } from './recoverable.js';
import type { Storage } from './storage.js';
import { succeed } from './writes.js';

const REPLICATION = ['replication', 'acks', 'strictSync', 'applyTime', 'failoverAfter', 'promotable'];
/** These apply only to transactions, or with values that are refused. */
const WITHOUT_EFFECT = [
  'backupEvery',
  'restoreTime',
  'noticeAfter',
  'replicaDelay',
  'roundTrip',
  'deadlockTimeout',
  'pollEvery',
  'maxBatch',
  'captureDelay',
  'checkpointEvery',
  'backoff',
  'inboxSize',
];

const OF_FAILOVERS = ['lost-writes', 'write-outage', 'data-loss'];

export const databaseLowering: Lowering = {
  model: database,
  params: () => ({
    any: ['service', 'cores', 'maxConnections', 'queueLimit', 'lockOrder', ...REPLICATION, ...WITHOUT_EFFECT],
    only: {
      servicePerItem: ({ delays, other }) => isEmpty([delays]) && isZero(other),
      servicePerSync: ({ distribution }) => isZero(distribution),
      servicePerReplica: ({ distribution }) => isZero(distribution),
      replicaService: ({ distribution }) => isZero(distribution),
      contention: 0,
      crosstalk: 0,
      reads: 'any',
      failover: (how) => how === 'automatic' || how === 'manual',
      failback: Infinity,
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
  measures: ['replication-lag', 'waited', ...OF_FAILOVERS],
  lower: (_params, { isDisturbed, bounded }) =>
    isDisturbed || bounded.some((name) => OF_FAILOVERS.includes(name)) ? recoverable() : undisturbed(),
};

function undisturbed(): LoweredGroup {
  let log: Log;
  return {
    // As in the model, this keeps the lag out of the digest.
    monitor: (watched) =>
      withLosses(watched, (group) => {
        log = new Log(group.members, (lag) => group.measure('replication-lag', lag));
        return { hasNoRules: true, after: () => undefined, ended: (now) => log.lag.ended(now) };
      }),
    behaviourOf: (server) => new Database(server, log.join(server)),
    init: () => null,
    after() {},
    on: { tick },
  };
}

const recoverable = (): LoweredGroup => ({
  behaviourOf: (server) => new Database(server, new RecoverableStorage(server)),
  generalStations: ['replay'],
  init: (server, durable) => startWith(storageOf(server) as RecoverableStorage, durable, server.node.ctx),
  after: (server) => storageOf(server).flush!(),
  on: { tick },
});

const storageOf = ({ behaviour }: Server): Storage => (behaviour as Database).storage;
const tick = (server: Server) => storageOf(server).writes?.tick();

const REFUSED = failure(TOO_MANY);

class Database implements Behaviour {
  private readonly service: Params['service'];
  private readonly cores: Station;
  private readonly connections: Station | undefined;

  constructor(
    private readonly server: Server,
    readonly storage: Storage,
  ) {
    const params: Params = server.node.ctx.params;
    this.service = params.service;
    this.cores = server.station('cores');
    this.connections = params.maxConnections < Infinity ? server.station('connections') : undefined;
    server.station('connections').hasClasses = false;
  }

  started(): void {
    this.storage.crashed?.();
  }

  receive(request: Request): void {
    const { server, storage, connections } = this;
    const { kind } = request.op;
    storage.calledBy?.(request.from);
    if (kind !== 'read' && kind !== 'write') server.tier.giveUp(`the operation ${kind} of a database`);
    else if (!this.accepts(request)) this.redirect(request);
    else if (connections?.refuses()) server.respond(request, REFUSED, null);
    else (connections === undefined ? server.jobs.take(request) : connections.hold(request))?.proceed(true);
    storage.flush?.();
  }

  proceed(job: Job, begins: boolean): void {
    const { storage } = this;
    const { request } = job;
    if (begins && !this.accepts(request)) {
      job.end();
      this.redirect(request);
    } else if (request.op.kind === 'write') storage.writes!.begin(job);
    else {
      const time = begins ? this.service(request.op.name) : 0;
      if (time > 0) this.cores.work(time, job);
      else succeed(this.server, job, storage.read(keyInData(request.key ?? null)));
    }
    storage.flush?.();
  }

  private accepts({ op }: Request): boolean {
    return this.storage.writes !== undefined || (op.kind === 'read' && this.storage.servesReads);
  }

  private redirect(request: Request): void {
    this.server.respond(request, { ok: false, status: 'redirect', to: this.storage.leader }, null);
  }

  needsIdentity({ kind }: Op): boolean {
    return kind === 'write';
  }
}
