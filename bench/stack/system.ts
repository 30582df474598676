/** The real system: nginx in front of the service `web`, which calls Redis, PostgreSQL and the service `pricing`. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, SUPERUSER } from '../../src/host/postgres/cluster.js';
import { connectTo } from '../postgres/connect.js';
import type { Fault } from './experiments.js';
import { generate, type Load } from './load.js';
import {
  findPrograms,
  freePort,
  installPackages,
  loadService,
  pin,
  type Running,
  SERVICES,
  type Service,
  startServer,
} from './programs.js';
import { type Settings, settingsOf } from './settings.js';

/** A new service needs thousands of requests until V8 has compiled it, and meanwhile uses up to twice the CPU time. */
const COMPILING: Load = { ratePerS: 250, duration: 15 };
const COMPILING_SLOWLY: Load = { ratePerS: 100, duration: 40 };
const IDLE_CORES = 0.2;
const LOCK_NOT_AVAILABLE = '55P03';

/** A fault that is ready to happen. It takes a function that waits until a time of the repetition. */
export type Action = (until: (seconds: number) => Promise<void>) => Promise<void>;

export class System {
  private webs: Service[] = [];
  private pricing: Service | undefined;
  private redis: Running | undefined;
  private nginx: Running | undefined;
  private ports = { nginx: 0, redis: 0, pricing: 0, webs: [] as number[] };
  private configuration = { ...settingsOf(), pricingSlowdown: 1 };
  private isCold = true;
  private wasRestarted = false;

  private constructor(
    private readonly programs: ReturnType<typeof findPrograms>,
    private readonly cluster: Cluster,
    private readonly computes: boolean,
  ) {} /**
   * Starts PostgreSQL. It runs until this process ends, and then removes its folder, which the other programs share.
   * With `computes`, `web` runs `catalogue.cjs` on one core, and everything else runs on another.
   */
  static async create(computes = false): Promise<System> {
    if (computes) pin(process.pid, 0);
    const programs = findPrograms();
    installPackages();
    const cluster = new Cluster(programs.postgres);
    cluster.start();
    const error = cluster.runScript('postgres', readFileSync(join(SERVICES, 'schema.sql'), 'utf8'));
    if (error !== undefined) throw new Error(error);
    return new System(programs, cluster, computes);
  }

  /** Applies the settings, and empties the queues and the cache. */
  async reset(settings: Settings, faults: readonly Fault[] = []): Promise<void> {
    const { webCount, failTimeoutMs } = this.configuration;
    const isSame = settings.webCount === webCount && settings.failTimeoutMs === failTimeoutMs;
    if (this.nginx === undefined || !isSame) await this.start(settings);
    // Each repetition of a restart would be cold again, so only other experiments pay for the compilation.
    if (this.isCold || (this.wasRestarted && !faults.some(({ kind }) => kind === 'restart-web'))) {
      await this.configure(settingsOf(), []);
      await this.load(this.computes ? COMPILING_SLOWLY : COMPILING);
      this.isCold = this.wasRestarted = false;
    }
    // After an overload, the service still works on the requests of clients that have left.
    while (((await this.pinnedUse())?.cores ?? 0) > IDLE_CORES) await sleep(250);
    // Queries that are still running would fill the new cache, so the pools are emptied first.
    await this.configure(settings, faults);
    await this.redis!.kill();
    await this.startRedis();
    await this.configure(settings, faults);
  }

  load(load: Load) {
    return generate(this.ports.nginx, load, this.configuration);
  }

  /** The queries that wait for a connection. */
  async backlog(): Promise<number> {
    return (await Promise.all(this.webs.map((web) => web.ask('backlog')))).reduce((a, b) => a + b);
  }

  /** The longest pause of a service since the previous call. A service that computes blocks its own event loop, so it does not count. */
  async pauseMs(): Promise<number> {
    const services = [this.pricing!, ...(this.computes ? [] : this.webs)];
    return Math.max(...(await Promise.all(services.map((each) => each.ask('pauseMs')))));
  }

  /** The CPU use of the service that computes, since the previous call. */
  async pinnedUse() {
    return this.computes ? this.webs[0]!.ask<{ cores: number; cpuMs: number }>('use') : undefined;
  }

  /** Writes the spans of all services to files in the folder. Without a folder, ends the recording. */
  async exportTo(folder?: string): Promise<void> {
    for (const [i, service] of [...this.webs, this.pricing!].entries())
      await service.ask('exportTo', folder === undefined ? devNull : join(folder, `${i}.jsonl`));
  }

  /** Does the slow part of a fault beforehand, such as loading a process, so that the fault has exactly its stated times. */
  async prepare(fault: Fault): Promise<Action> {
    switch (fault.kind) {
      case 'slow-pricing':
        return async () => {};
      case 'slow': {
        const services = fault.of === 'pricing' ? [this.pricing!] : this.webs;
        const slow = (by: number) => () => Promise.all(services.map((each) => each.ask('slow', by)));
        return during(fault, slow(fault.by), slow(1));
      }
      case 'restart-redis':
        return during(
          fault,
          () => this.redis!.kill(),
          () => this.startRedis(),
        );
      case 'restart-pricing': {
        const successor = await this.loadService('pricing', this.ports.pricing);
        return during(fault, this.pricing!.kill, async () => {
          await successor.ask('listen');
          this.pricing = successor;
        });
      }
      case 'restart-web': {
        const index = fault.node - 1;
        const successor = await this.loadService('web', this.ports.webs[index]!);
        await successor.ask('configure', this.configuration);
        return during(fault, this.webs[index]!.kill, async () => {
          await successor.ask('listen');
          this.webs[index] = successor;
          this.wasRestarted = true;
        });
      }
      case 'stall-redis': {
        const pid = Number(readFileSync(join(this.cluster.folder, 'redis.pid'), 'utf8'));
        return during(
          fault,
          () => signal(pid, 'SIGSTOP'),
          () => signal(pid, 'SIGCONT'),
        );
      }
      case 'stall':
        return this.stall(fault);
      case 'migration':
        return this.migration(fault);
    }
  }

  async stop(): Promise<void> {
    await Promise.all([this.nginx, ...this.webs, this.pricing, this.redis].map((each) => each?.kill()));
  }

  private async start({ webCount, failTimeoutMs }: Settings): Promise<void> {
    await this.stop();
    const [nginx, redis, pricing, ...webs] = await Promise.all(
      Array.from({ length: 3 + webCount }, freePort),
    );
    this.ports = { nginx: nginx!, redis: redis!, pricing: pricing!, webs };
    await Promise.all([this.startRedis(), this.startNginx(failTimeoutMs)]);
    [this.pricing, ...this.webs] = await Promise.all([
      this.loadService('pricing', pricing!),
      ...webs.map((port) => this.loadService('web', port)),
    ]);
    for (const service of [this.pricing, ...this.webs]) await service.ask('listen');
    if (this.computes) pin(this.webs[0]!.pid, 1);
    this.isCold = true;
  }

  private async configure(settings: Settings, faults: readonly Fault[]): Promise<void> {
    const pricingSlowdown = faults.find((fault) => fault.kind === 'slow-pricing')?.by ?? 1;
    this.configuration = { ...settings, pricingSlowdown };
    await Promise.all([this.pricing!, ...this.webs].map((each) => each.ask('configure', this.configuration)));
  }

  private loadService(name: string, port: number): Promise<Service> {
    return loadService(this.computes && name === 'web' ? 'catalogue' : name, {
      SERVICE: name,
      PORT: String(port),
      PRICING_PORT: String(this.ports.pricing),
      REDIS_PORT: String(this.ports.redis),
      POSTGRES: JSON.stringify({ host: this.cluster.folder, user: SUPERUSER, database: 'postgres' }),
    });
  }

  private async startRedis(): Promise<void> {
    const port = this.ports.redis;
    const options = [
      '--port',
      String(port),
      '--bind',
      '127.0.0.1',
      '--save',
      '',
      '--pidfile',
      'redis.pid',
      '--dir',
      this.cluster.folder,
    ];
    this.redis = await startServer(port, [this.programs.redis, ...options]);
  }

  private async startNginx(failTimeoutMs: number): Promise<void> {
    const { folder } = this.cluster;
    const failTimeout = `fail_timeout=${Math.round(failTimeoutMs / 1000)}s`;
    const text = readFileSync(join(SERVICES, 'nginx.conf'), 'utf8')
      .replace('SERVERS', this.ports.webs.map((port) => `server 127.0.0.1:${port} ${failTimeout};`).join(' '))
      .replace('PORT', String(this.ports.nginx));
    writeFileSync(join(folder, 'nginx.conf'), text);
    const options = ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'];
    this.nginx = await startServer(this.ports.nginx, [this.programs.nginx, ...options]);
  }

  private async stall(fault: Extract<Fault, { kind: 'stall' }>): Promise<Action> {
    const admin = await connectTo(this.cluster, 'postgres');
    const postmaster = Number.parseInt(
      readFileSync(join(this.cluster.folder, 'data/postmaster.pid'), 'utf8'),
      10,
    );
    return async (until) => {
      await until(fault.at);
      const { rows } = await admin.query('SELECT pid FROM pg_stat_activity');
      const pids: number[] = [postmaster, ...rows.map(({ pid }) => pid)];
      // If this process dies meanwhile, the cluster's shell resumes the processes that this folder lists.
      for (const pid of pids) writeFileSync(join(this.cluster.clocks, String(pid)), '');
      for (const pid of pids) signal(pid, 'SIGSTOP');
      await until(fault.at + fault.for);
      for (const pid of pids) signal(pid, 'SIGCONT');
      for (const pid of pids) rmSync(join(this.cluster.clocks, String(pid)));
      await admin.end();
    };
  }

  private async migration(fault: Extract<Fault, { kind: 'migration' }>): Promise<Action> {
    const { lockTimeoutMs, alterRetryMs } = this.configuration;
    const analyst = await connectTo(this.cluster, 'postgres');
    await analyst.query('ALTER TABLE stock DROP COLUMN IF EXISTS note');
    const tool = await connectTo(this.cluster, 'postgres', `-c lock_timeout=${Math.round(lockTimeoutMs)}`);
    const alter = async (): Promise<unknown> =>
      tool.query('ALTER TABLE stock ADD COLUMN note text').catch((error) => {
        if (error.code !== LOCK_NOT_AVAILABLE) throw error;
        return sleep(alterRetryMs).then(alter);
      });
    const report = `BEGIN; SELECT count(*) FROM stock; SELECT pg_sleep(${fault.for}); COMMIT`;
    return async (until) => {
      await Promise.all([
        until(fault.at).then(() => analyst.query(report)),
        until(fault.alterAt).then(alter),
      ]);
      await Promise.all([analyst.end(), tool.end()]);
    };
  }
}

const during =
  (fault: { at: number; for: number }, begin: () => unknown, end: () => unknown): Action =>
  async (until) => {
    await until(fault.at);
    await begin();
    await until(fault.at + fault.for);
    await end();
  };

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    // A pool may have closed the connection of this backend.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
