/** CPU time from proc_pid_stat(5), because Node does not report it for child processes. Linux only. */
import { readFileSync } from 'node:fs';

const TICKS_PER_S = 100;

/** User and system time of this process and of its descendants that have ended. */
export function cpuSeconds() {
  const afterName = readFileSync('/proc/self/stat', 'utf8').replace(/.*\) /, '').split(' ');
  return afterName.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_S;
}
