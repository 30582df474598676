/**
 * Counts the client operations of a command. `--import` loads this module in each of its threads.
 *
 * A thread may be killed in the middle of a run, so it appends to a log as it goes. A line has the number of operations
 * since the thread's previous line, and the peak memory of the process in KiB.
 */
import { appendFileSync } from 'node:fs';

/** More frequent lines would slow the command down. */
const OPERATIONS_PER_LINE = 20_000;

let operations = 0;

function log(): void {
  appendFileSync('usage.log', `${operations} ${process.resourceUsage().maxRSS}\n`);
  operations = 0;
}

Reflect.set(globalThis, Symbol.for('foretell.countOperation'), () => {
  if (++operations === OPERATIONS_PER_LINE) log();
});
process.on('exit', log);
