/**
 * A private PostgreSQL cluster in a temporary folder. It has no TCP port, and only its owner can reach its socket.
 *
 * A shell creates the cluster, runs the server, and removes both when its standard input is closed. The operating system
 * closes that pipe however this process ends, so nothing is left after Ctrl-C or SIGKILL either.
 */
import { spawn, spawnSync } from 'node:child_process';
import { accessSync, chownSync, constants, mkdtempSync, statfsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { UsageError } from '../../kernel/thrown.js';
import type { Installation } from './find.js';
import { CLOCKS } from './functions.js';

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
  if kill -0 $server 2>/dev/null; then echo started; read -r _; else cat "$folder/log" >&2; fi
  for pid in $(ls "$folder/data/${CLOCKS}"); do kill -CONT "$pid" 2>/dev/null; done
  while kill -QUIT $server 2>/dev/null; do sleep 0.02; done
fi
rm -rf "$folder"`;

/** The path of a Unix domain socket may have about 100 bytes. */
const TEMPORARY_PATH_MAX = 60;
/** Each run copies and deletes hundreds of files, which is several times faster in memory. Containers often have only 64 MB there. */
const MEMORY = { folder: '/dev/shm', freeBytesMin: 2 ** 31 };
const LOGIN_TRIES = 2000;

export class Cluster {
  /** The environment of the server's programs. It has no `PG…` variable that could name another server. */
  private readonly env = { PATH: '/usr/bin:/bin', LC_ALL: 'C' };
  readonly folder = mkdtempSync(join(temporaryFolder(), 'foretell-pg-'));
  readonly socket = join(this.folder, '.s.PGSQL.5432');
  readonly clocks = join(this.folder, 'data', CLOCKS);

  constructor(private readonly installation: Installation) {}

  /** Creates the cluster and starts its server. Throws {@link UsageError} with the server's message if that fails. */
  async start(): Promise<void> {
    const owner = ownerForRoot();
    if (owner !== undefined) chownSync(this.folder, owner.uid, owner.gid);
    const settings = Object.entries(SETTINGS).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    // The shell must survive a write to this process after it has ended.
    const args = [
      '-c',
      `trap '' PIPE; ${SUPERVISOR}`,
      'sh',
      this.installation.folder,
      this.folder,
      ...settings,
    ];
    const shell = spawn('/bin/sh', args, { ...owner, cwd: '/', env: this.env, detached: true });
    let errors = '';
    shell.stderr.on('data', (text) => {
      errors += text;
    });
    await new Promise((resolve, reject) => {
      shell.stdout.once('data', resolve);
      shell.on('error', reject);
      shell.on('close', () => reject(new UsageError(`PostgreSQL did not start: ${errors.trim()}`)));
    });
  }

  /** Opens one of Foretell's own connections. It waits while the server is starting. */
  async connect(database: string, options = ''): Promise<pg.Client> {
    // Every setting is explicit, because the client would take a missing one from the environment.
    const config = { host: this.folder, port: 5432, user: SUPERUSER, database, ssl: false };
    for (let tries = 1; ; tries++) {
      const client = new pg.Client({ ...config, options: `-c application_name=foretell ${options}` });
      client.on('error', () => {});
      try {
        await client.connect();
        return client;
      } catch (error) {
        if (tries === LOGIN_TRIES) throw error;
        await sleep(5);
      }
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
