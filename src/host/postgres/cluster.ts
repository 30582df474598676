/**
 * A private PostgreSQL cluster in a temporary folder. It has no TCP port, and only its owner can reach its socket.
 *
 * A shell creates the cluster, runs the server, and removes both when its standard input is closed. The operating system
 * closes that pipe however this process ends, so nothing is left after Ctrl-C or SIGKILL either.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import {
  accessSync,
  chownSync,
  closeSync,
  constants,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  readSync,
  statfsSync,
  statSync,
} from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';
import type { Installation } from './find.js';
import { CLOCKS } from './functions.js';
import { sleep } from './wire.js';

export const SUPERUSER = 'postgres';

/** Background work would change plans and the order of rows at arbitrary times. The simulator runs the timers. */
const SETTINGS = {
  listen_addresses: '',
  fsync: 'off',
  full_page_writes: 'off',
  wal_level: 'minimal',
  max_wal_senders: 0,
  max_wal_size: '1GB',
  shared_buffers: '32MB',
  // Two are Foretell's own, which leaves the default of 100.
  max_connections: 102,
  autovacuum: 'off',
  bgwriter_lru_maxpages: 0,
  checkpoint_timeout: '1d',
  jit: 'off',
  max_parallel_workers_per_gather: 0,
  max_parallel_maintenance_workers: 0,
  synchronize_seqscans: 'off',
  deadlock_timeout: '1d',
  track_commit_timestamp: 'on',
  timezone: 'UTC',
  log_min_messages: 'fatal',
  log_min_error_statement: 'panic',
};

/** A signal that arrives before the server has installed its handler is ignored, so it is repeated. */
const SUPERVISOR = `bin=$1 folder=$2; shift 2
if "$bin/initdb" -D "$folder/data" -U ${SUPERUSER} -A trust -E UTF8 --no-locale --no-sync --wal-segsize=1 >/dev/null; then
  mkdir "$folder/data/${CLOCKS}"
  "$bin/postgres" -D "$folder/data" -k "$folder" "$@" 2>"$folder/log" & server=$!
  until [ -S "$folder/.s.PGSQL.5432" ] || ! kill -0 $server 2>/dev/null; do sleep 0.01; done
  if kill -0 $server 2>/dev/null; then read -r _; else cat "$folder/log" >&2; fi
  for pid in $(ls "$folder/data/${CLOCKS}"); do kill -CONT "$pid" 2>/dev/null; done
  while kill -QUIT $server 2>/dev/null; do sleep 0.02; done
fi
rm -rf "$folder"`;

/** The path of a Unix domain socket may have about 100 bytes. */
const TEMPORARY_PATH_MAX = 60;
/** Each run copies and deletes hundreds of files, which is several times faster in memory. Containers often have only 64 MB there. */
const MEMORY = { folder: '/dev/shm', freeBytesMin: 2 ** 31 };
const START_MS_MAX = 120_000;

export class Cluster {
  /** The environment of the server's programs. It has no `PG…` variable that could name another server. */
  private readonly env = { PATH: '/usr/bin:/bin', LC_ALL: 'C' };
  readonly folder = mkdtempSync(join(temporaryFolder(), 'foretell-pg-'));
  readonly socket = join(this.folder, '.s.PGSQL.5432');
  readonly clocks = join(this.folder, 'data', CLOCKS);
  private shell: ChildProcess | undefined;

  constructor(private readonly installation: Installation) {}

  /** Creates the cluster and starts its server. Throws {@link UsageError} with the server's message if that fails. */
  start(): void {
    const owner = ownerForRoot();
    if (owner !== undefined) chownSync(this.folder, owner.uid, owner.gid);
    const settings = Object.entries(SETTINGS).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    const args = ['-c', SUPERVISOR, 'sh', this.installation.folder, this.folder, ...settings];
    // The open file can still be read after the shell has given up and removed the folder.
    const errors = openSync(join(this.folder, 'errors'), 'w+');
    const shell = spawn('/bin/sh', args, {
      ...owner,
      cwd: '/',
      env: this.env,
      detached: true,
      stdio: ['pipe', 'ignore', errors],
    });
    this.shell = shell.on('error', () => {});
    shell.unref();
    (shell.stdin as Socket | null)?.unref();
    const deadline = shell.pid === undefined ? 0 : performance.now() + START_MS_MAX;
    while (!this.isReady() && existsSync(this.folder) && performance.now() < deadline) sleep(10);
    const buffer = Buffer.alloc(10_000);
    const message = buffer.toString('utf8', 0, readSync(errors, buffer, { position: 0 })).trim();
    closeSync(errors);
    if (!this.isReady()) throw new UsageError(`PostgreSQL did not start: ${message}`);
  }

  stop(): void {
    this.shell?.stdin?.destroy();
  }

  /** Reads the status of the server as pg_ctl does. */
  private isReady(): boolean {
    try {
      return /^ready/m.test(readFileSync(join(this.folder, 'data/postmaster.pid'), 'utf8'));
    } catch {
      return false;
    }
  }

  /** Runs a script with psql, which also understands the output of pg_dump. Returns psql's first error, if any. */
  runScript(database: string, script: string): string | undefined {
    const args = ['-X', '-q', '-v', 'ON_ERROR_STOP=1', '-h', this.folder, '-U', SUPERUSER, '-d', database];
    const { status, stderr, error } = spawnSync(
      join(this.installation.folder, 'psql'),
      [...args, '-c', 'SET seed TO 0', '-f', '-'],
      {
        input: script,
        encoding: 'utf8',
        env: { ...this.env, PGCLIENTENCODING: 'UTF8', PGOPTIONS: '-c client_min_messages=error' },
        stdio: ['pipe', 'ignore', 'pipe'],
      },
    );
    return status === 0 ? undefined : (stderr || String(error)).trim();
  }
}

/** The path of the socket must be short. For root, the server's account must be able to remove the cluster's folder. */
function temporaryFolder(): string {
  const { folder, freeBytesMin } = MEMORY;
  if (!process.env.TMPDIR && isShared(folder) && freeBytesIn(folder) >= freeBytesMin) return folder;
  const isUsable = process.getuid?.() !== 0 || isShared(tmpdir());
  return isUsable && tmpdir().length <= TEMPORARY_PATH_MAX ? tmpdir() : '/tmp';
}

const isShared = (folder: string): boolean =>
  ((statSync(folder, { throwIfNoEntry: false })?.mode ?? 0) & 0o003) === 0o003;

/** Returns 0 if the folder is read-only. */
function freeBytesIn(folder: string): number {
  try {
    accessSync(folder, constants.W_OK);
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize;
  } catch {
    return 0;
  }
}

/** PostgreSQL refuses to run as root, so its own account runs it, or else `nobody`. */
function ownerForRoot(): { readonly uid: number; readonly gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const idOf = (option: string, user: string) =>
    Number.parseInt(spawnSync('id', [option, user], { encoding: 'utf8' }).stdout, 10);
  const user = Number.isNaN(idOf('-u', 'postgres')) ? 'nobody' : 'postgres';
  return { uid: idOf('-u', user), gid: idOf('-g', user) };
}
