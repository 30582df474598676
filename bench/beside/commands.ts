/** Benchmarks of whole commands, including start-up, module loading and JIT compilation. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';

interface CommandRow {
  readonly unit: string;
  /** The maximum ratio of the new build's time to the old build's. */
  readonly target: number;
  readonly scenario: string;
  readonly args: readonly string[];
  /** CPU time on one core, or wall-clock time if several threads share the work. */
  readonly by: 'processor' | 'clock';
}

const SECOND_OF_QUEUE = `
duration: 1s
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(500/s), operations: { request: 100% } } }
`;

/** A sweep of forty points with five seeds each. */
const SHORT_RUNS = `
duration: 1s
runs: 5
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(500/s), operations: { request: 100% }, history: false } }
sweep:
  clients.app.arrivals: [${Array.from({ length: 40 }, (_, i) => `poisson(${100 + 20 * i}/s)`).join(', ')}]
`;

export const COMMANDS: Readonly<Record<string, CommandRow>> = {
  start: {
    unit: 'run of 1 s',
    target: 0.4,
    scenario: SECOND_OF_QUEUE,
    args: ['run', '--no-report'],
    by: 'processor',
  },
  report: { unit: 'and report', target: 0.5, scenario: SECOND_OF_QUEUE, args: ['run'], by: 'processor' },
  sweep: {
    unit: '200 runs',
    target: 0.55,
    scenario: SHORT_RUNS,
    args: ['sweep', '--no-report', '--jobs', '2'],
    by: 'clock',
  },
};

/** Writes the milliseconds that the process has used to a file when it ends. */
const NOTE_USED = `data:text/javascript,${encodeURIComponent(`
  import { writeFileSync } from 'node:fs';
  process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    writeFileSync(process.env.USED_FILE, String((user + system) / 1000));
  });
`)}`;

/** The command that pins another one to a core; empty on systems without `taskset`. */
function pinning(): readonly string[] {
  const allowed = spawnSync('taskset', ['-cp', String(process.pid)], { encoding: 'utf8' }).stdout;
  const core = /(\d+)\s*$/.exec(allowed ?? '')?.[1];
  return core === undefined ? [] : ['taskset', '-c', core];
}

/** Nanoseconds that the command takes with the build in that folder. */
export function measureCommand(name: string, folder: string): number {
  const { scenario, args, by } = COMMANDS[name]!;
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-beside-'));
  const used = join(cwd, 'used');
  writeFileSync(join(cwd, 'scenario.yaml'), scenario);
  const bundled = `${folder}/bundle/cli.js`;
  const cli = existsSync(bundled) ? bundled : `${folder}/src/host/cli/main.js`;
  const [program, ...before] = [...(by === 'processor' ? pinning() : []), process.execPath];
  const began = performance.now();
  try {
    execFileSync(program!, [...before, '--import', NOTE_USED, cli, ...args, 'scenario.yaml'], {
      cwd,
      env: { ...process.env, USED_FILE: used },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    return (by === 'clock' ? performance.now() - began : Number(readFileSync(used, 'utf8'))) * 1e6;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
