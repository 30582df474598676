/** Runs commands in a child process that is replaced if it crashes or hangs, and judges how they end. */
import { type ChildProcess, fork } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

export interface Outcome {
  readonly status: number | 'crash' | 'hang';
  readonly output: string;
}

const DOCUMENTED: readonly unknown[] = [0, 1, 2, 64];
const STACK_FRAME = /^\s+at .*:\d+:\d+\)?$/m;
/** An exception in a built-in model ends the run with a verdict, but it is still a bug. */
const THROWN = /threw\s+(\w*Error|InvariantViolation):/;
/** A process that waits for ever uses no CPU time, so elapsed time also counts, at this rate. */
const ELAPSED_WEIGHT = 0.1;

/** Returns the kind of failure, or `undefined` if the command ended properly. */
export function failureOf({ status, output }: Outcome): string | undefined {
  if (!DOCUMENTED.includes(status)) return typeof status === 'number' ? `exit code ${status}` : status;
  if (STACK_FRAME.test(output)) return 'stack trace';
  return THROWN.test(output) ? 'exception in a model' : undefined;
}

/** From proc_pid_stat(5). Returns 0 on systems other than Linux. */
function cpuSecondsOf({ pid }: ChildProcess): number {
  const path = `/proc/${pid}/stat`;
  if (!existsSync(path)) return 0;
  const [user, system] = readFileSync(path, 'utf8').replace(/.*\) /, '').split(' ').slice(11);
  return (Number(user) + Number(system)) / 100;
}

export function createWatchdog() {
  let child: ChildProcess | undefined;
  const stop = () => {
    child?.kill('SIGKILL');
    child = undefined;
  };
  const run = (folder: string, command: readonly string[], cpuSecondsMax: number) =>
    new Promise<Outcome & { readonly cpuSeconds: number }>((resolve) => {
      child ??= fork(new URL('child.mjs', import.meta.url), {
        execArgv: ['--max-old-space-size=2048', '--min-semi-space-size=32', '--single-threaded-gc'],
        stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      });
      const own = child;
      const cpuBefore = cpuSecondsOf(own);
      const startMs = performance.now();
      const used = () => Math.max(0, cpuSecondsOf(own) - cpuBefore);
      let output = '';
      const end = (outcome: Outcome) => {
        clearInterval(timer);
        own.removeAllListeners('message').removeAllListeners('close').stderr!.removeAllListeners('data');
        resolve({ ...outcome, cpuSeconds: used() });
        if (outcome.status === 'hang' || !own.connected) stop();
      };
      const timer = setInterval(() => {
        const elapsed = (performance.now() - startMs) / 1000;
        if (Math.max(used(), ELAPSED_WEIGHT * elapsed) > cpuSecondsMax) end({ status: 'hang', output });
      }, 200);
      own.stderr!.on('data', (text) => (output += text));
      own.on('message', end).on('close', (code) => end({ status: code === 70 ? code : 'crash', output }));
      own.send({ folder, command });
    });
  return { run, stop };
}
