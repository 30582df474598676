/** Makes the heaps of all threads grow more slowly while a command uses much memory. For small heaps, the further collections would only cost time. */
import { setFlagsFromString } from 'node:v8';
import type { RunWatcher } from '../executors/in-process.js';

const LARGE_BYTES = 600e6;
/** The growth between two full collections, in percent. `build/bundle.js` sets the usual value at the start. */
const GROWTH = { usual: 80, slow: 25 };

let isSlow = false;

function setSlow(wanted: boolean): void {
  if (wanted !== isSlow) setFlagsFromString(`--heap-growing-percent=${GROWTH[wanted ? 'slow' : 'usual']}`);
  isSlow = wanted;
}

export const heapGrowth: RunWatcher = {
  advanced: () => setSlow(isSlow || process.memoryUsage.rss() > LARGE_BYTES),
  // Modules are loaded between runs, and V8 rejects their code cache while its flags differ.
  ended: () => setSlow(false),
};
