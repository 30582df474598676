/** The units of the targets. Each is the elapsed time of a fixed piece of work, so a target holds on any machine. */
import { execFileSync } from 'node:child_process';
import { buildOf } from '../beside/build.js';
import { measure } from './measure.js';
import { WEB_STACK } from './rows.js';

export interface Unit {
  readonly name: string;
  /** Does the work once. */
  measureMs(root: string): Promise<number>;
}

const COMMIT_OF_T = 'b68507105';

/** The README's example on an earlier commit. */
export const T: Unit = {
  name: 'T',
  async measureMs(root) {
    const build = buildOf(COMMIT_OF_T, root);
    const { endMs, result, error } = await measure(build, ['run', `${build}/../${WEB_STACK}`]);
    if (error !== undefined || result === undefined)
      throw new Error(`T cannot be measured: ${error ?? 'no result'}`);
    return endMs;
  },
};

/** The hand-written event loop of the order service, for 20,000 simulated seconds. */
export const L: Unit = {
  name: 'L',
  async measureMs() {
    const module = JSON.stringify(new URL('../orders/loop.js', import.meta.url).href);
    const began = performance.now();
    execFileSync(process.execPath, ['-e', `import(${module}).then((loop) => loop.ordersLoop(20000))`]);
    return performance.now() - began;
  },
};
