/** Runs Node.js in a new process, and measures the whole process, including start-up and compilation. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface Usage {
  readonly cpuMs: number;
  readonly clockMs: number;
  readonly peakBytes: number;
  readonly stdout: string;
}

/** Writes the resource usage of the process to a file when it ends. */
const NOTE_USAGE = `data:text/javascript,${encodeURIComponent(`
  import { writeFileSync } from 'node:fs';
  process.on('exit', () => writeFileSync('usage.json', JSON.stringify(process.resourceUsage())));
`)}`;

/** Exit codes up to this one are verdicts. */
const VERDICT_MAX = 2;

/** Runs in a temporary folder, in which `scenario` is saved as `scenario.yaml`. */
export function measureNode(
  args: readonly string[],
  { scenario = '', isPinned = true, env = {} } = {},
): Usage {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-bench-'));
  writeFileSync(join(cwd, 'scenario.yaml'), scenario);
  const [program, ...before] = [...(isPinned ? pinning() : []), process.execPath];
  const began = performance.now();
  try {
    const { status, stdout, stderr } = spawnSync(program!, [...before, '--import', NOTE_USAGE, ...args], {
      cwd,
      env: { ...process.env, ...env },
      encoding: 'utf8',
    });
    const clockMs = performance.now() - began;
    if (status === null || status > VERDICT_MAX || stdout === '')
      throw new Error(`${args.join(' ')}: ${stderr}`);
    const used = JSON.parse(readFileSync(join(cwd, 'usage.json'), 'utf8')) as NodeJS.ResourceUsage;
    return {
      cpuMs: (used.userCPUTime + used.systemCPUTime) / 1000,
      clockMs,
      peakBytes: used.maxRSS * 1024,
      stdout,
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** The command that pins another one to a core; empty on systems without `taskset`. */
function pinning(): readonly string[] {
  const allowed = spawnSync('taskset', ['-cp', String(process.pid)], { encoding: 'utf8' }).stdout;
  const core = /(\d+)\s*$/.exec(allowed ?? '')?.[1];
  return core === undefined ? [] : ['taskset', '-c', core];
}
