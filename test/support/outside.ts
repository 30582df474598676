/** Simulated user projects: folders outside the repository with the package and a test runner installed. */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { foretellIn, SHORT_LIVED } from './foretell.js';
import { isNotInstalled, linkPackages } from './packages.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const MAIN = 'dist/bundle/cli.js';
/** Only searches run long enough for inlining to repay its compilation. */
const SHORT_COMMAND = /^foretell (?!size|limit|sweep)/;

/** The beginning of a command line that searches for remedies. */
export const WITH_ADVICE = 'env -u FORETELL_NO_ADVICE ';

export interface Project {
  readonly folder: string;
  /** Runs a shell command line in which `npx` finds the installed commands. */
  readonly run: (line: string) => { readonly code: number | null; readonly output: string };
  readonly remove: () => void;
}

interface Options {
  /** The `type` field of its package.json; `npm init` writes commonjs. */
  readonly type?: 'commonjs' | 'module';
  /** Packages that are not installed. */
  readonly without?: readonly string[];
  /** Unpacks the archive of `npm pack`, which is slower than copying the build. */
  readonly isPacked?: boolean;
}

/** Creates an empty project with `foretell`, `vitest` and `fast-check` installed. The package must already be built. */
export function projectOutside({ type = 'commonjs', without = [], isPacked = false }: Options = {}): Project {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-outside-')));
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify({ private: true, type })}\n`);
  const modules = join(folder, 'node_modules');
  const commands = join(modules, '.bin');
  mkdirSync(commands, { recursive: true });
  linkPackages(folder, without);
  if (isPacked) unpack(join(modules, 'foretell'));
  else copyBuild(join(modules, 'foretell'));
  chmodSync(join(modules, 'foretell', MAIN), 0o755);
  symlinkSync(join('../foretell', MAIN), join(commands, 'foretell'));
  if (!without.includes('vitest')) symlinkSync('../vitest/vitest.mjs', join(commands, 'vitest'));
  const env = { ...QUIET, PATH: `${commands}:${process.env.PATH}` };
  // Does what npx does for installed commands, without its start-up time of a second.
  const shortLived = `node ${SHORT_LIVED} '${join(commands, 'foretell')}' `;
  return projectIn(folder, env, (line) => [
    '-c',
    line.replace(/^npx /, '').replace(SHORT_COMMAND, shortLived),
  ]);
}

/**
 * Creates an empty folder in which the shared process of `foretell.ts` runs the commands, which is about twice as fast.
 * It cannot run other commands than `npx foretell`, or load modules that import the package.
 */
export function projectWithoutCode(): Project {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-outside-')));
  return {
    folder,
    run(line) {
      const [prefix, rest] = line.split('npx foretell ');
      const args = execFileSync('bash', ['-c', `printf '%s\\0' ${rest}`], { encoding: 'utf8' }).split('\0');
      const env = prefix === WITH_ADVICE ? { ...QUIET, FORETELL_NO_ADVICE: undefined } : QUIET;
      const { status, stdout, stderr } = foretellIn(folder, env)(...args.slice(0, -1));
      return { code: status, output: stdout + stderr };
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

/** A project in an existing folder. `argumentsOf` returns the arguments with which bash runs a command line. */
export const projectIn = (
  folder: string,
  env: NodeJS.ProcessEnv,
  argumentsOf: (line: string) => readonly string[],
): Project => ({
  folder,
  run(line) {
    const done = spawnSync('bash', argumentsOf(line), { cwd: folder, encoding: 'utf8', env });
    return { code: done.status, output: done.stdout + done.stderr };
  },
  remove: () => rmSync(folder, { recursive: true, force: true }),
});

/** The code is copied, so that its real path is in `node_modules`, as after an installation. The many type files are linked. */
function copyBuild(folder: string): void {
  for (const part of ['package.json', 'dist/bundle', 'scenarios'])
    cpSync(join(ROOT, part), join(folder, part), { recursive: true, filter: isNotInstalled });
  for (const part of ['dist/src', 'dist/models']) symlinkSync(join(ROOT, part), join(folder, part), 'dir');
}

function unpack(folder: string): void {
  mkdirSync(folder);
  execFileSync('tar', ['-xzf', packInto(folder), '--strip-components=1'], { cwd: folder });
}

/** Writes the archive of the built package to the folder, and returns its file name. */
export function packInto(folder: string): string {
  const args = ['pack', '--silent', '--ignore-scripts', '--pack-destination', folder];
  return execFileSync('npm', args, { cwd: ROOT, encoding: 'utf8' }).trim();
}

/** The placeholder with which the documents install Foretell. */
export const DOCUMENTED_URL = 'git+file:///path/to/foretell';

/** The environment for child processes of tests, without the test runner's variables and without colours. */
export const QUIET: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(VITEST|FORCE_COLOR$|NODE_ENV$|npm_)/.test(name)),
  ),
  NO_COLOR: '1',
};
