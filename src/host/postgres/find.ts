/** Finds the programs of a PostgreSQL server on this machine. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';

export interface Installation {
  /** The folder with `initdb`, `postgres` and `psql`. */
  readonly folder: string;
  /** The major version. */
  readonly version: number;
}

/** No version is refused for being new. */
const OLDEST_VERSION = 15;
const PROGRAMS = ['initdb', 'postgres', 'psql'];
const SETTING = 'FORETELL_POSTGRES';
const DEBIAN = '/usr/lib/postgresql';

const INSTALL = `Install it with "sudo apt-get install postgresql" on Debian or Ubuntu, or "brew install postgresql" on macOS. If it is installed elsewhere, set ${SETTING} to the folder that contains initdb.`;

/** Throws {@link UsageError} with the install command if there is no supported version. */
export function findPostgres(env: NodeJS.ProcessEnv = process.env, debian = DEBIAN): Installation {
  const needed = `databases/postgres-server needs PostgreSQL ${OLDEST_VERSION} or later`;
  if (process.platform === 'win32')
    throw new UsageError(`${needed}, on Linux or macOS. On Windows, use WSL.`);
  const others: string[] = [];
  for (const folder of env[SETTING] ? [env[SETTING]] : candidates(env, debian)) {
    if (!PROGRAMS.every((name) => existsSync(join(folder, name)))) continue;
    const version = Number(/\) (\d+)/.exec(outputOf(join(folder, 'postgres'), '--version', env))?.[1]);
    if (version >= OLDEST_VERSION) return { folder, version };
    others.push(`${folder} has version ${version}`);
  }
  const absent = env[SETTING]
    ? `${SETTING} is ${env[SETTING]}, which lacks one of ${PROGRAMS.join(', ')}`
    : 'its server programs were not found';
  throw new UsageError(`${needed}, but ${others[0] ?? absent}. ${INSTALL}`);
}

function* candidates(env: NodeJS.ProcessEnv, debian: string): Iterable<string> {
  for (const folder of (env.PATH ?? '').split(delimiter)) {
    const initdb = join(folder, 'initdb');
    if (existsSync(initdb)) yield dirname(realpathSync(initdb));
  }
  const configured = outputOf('pg_config', '--bindir', env).trim();
  if (configured !== '') yield configured;
  const versions = existsSync(debian) ? readdirSync(debian) : [];
  for (const version of versions.sort((a, b) => Number(b) - Number(a))) yield join(debian, version, 'bin');
}

const outputOf = (program: string, option: string, env: NodeJS.ProcessEnv): string =>
  spawnSync(program, [option], { encoding: 'utf8', env }).stdout ?? '';
