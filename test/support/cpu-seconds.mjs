/** CPU time from proc_pid_stat(5), because Node does not report it for child processes. Linux only. */
import { readFileSync } from 'node:fs';

const TICKS_PER_S = 100;

/**
 * User and system time of a process and of its descendants, whether they have ended or not.
 *
 * @returns {number}
 */
export function cpuSeconds(pid = process.pid) {
  try {
    const afterName = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /, '').split(' ');
    const own = afterName.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_S;
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    return children.reduce((sum, child) => sum + cpuSeconds(Number(child)), own);
  } catch (error) {
    if (pid === process.pid) throw error;
    return 0; // the descendant has just ended
  }
}
