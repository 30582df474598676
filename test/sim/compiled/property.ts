/** The property that both engines agree on generated systems. `SHRINK=1` makes a failing system as small as possible. */

import * as fc from 'fast-check';
import { compareEngines } from './difference.js';
import { BACKLOG, CACHED, SPILLING, scenarioOf, TIED, TIMING_OUT } from './shortcuts.js';
import { FAMILIES, readSystem } from './systems.js';

/**
 * Compares `count` systems that run compiled to their end, and returns the number of their operations.
 *
 * @throws an error whose cause has the first difference, and the text of the scenario file
 */
export async function assertEnginesAgree(
  count: number,
  seed: number,
  family: keyof typeof FAMILIES = 'systems',
  shrinks = process.env.SHRINK !== undefined,
): Promise<number> {
  let all = 0;
  const agree = fc.property(
    FAMILIES[family] as fc.Arbitrary<object>,
    fc.constantFrom(false, false, false, true),
    (system, isTraced) => {
      const read = readSystem(system);
      fc.pre(read !== undefined);
      const { engine, operations, difference } = compareEngines(read.scenario, read.scenario.seed, isTraced);
      fc.pre(engine.name === 'compiled');
      all += operations;
      if (difference !== undefined) throw new Error(`${difference}\n${read.text}`);
    },
  );
  await fc.assert(agree, {
    numRuns: count,
    seed,
    plugins: [fc.unbiased()],
    maxSkipsPerRun: 1,
    endOnFailure: !shrinks,
  });
  return all;
}

/** Like {@link assertEnginesAgree}, for the systems of `shortcuts.ts`. */
export function assertShortcutsAgree(): void {
  for (const text of [CACHED, TIMING_OUT, TIED, BACKLOG, SPILLING]) {
    const { difference } = compareEngines(scenarioOf(text), '1');
    if (difference !== undefined)
      throw new Error('The engines differ', { cause: new Error(difference + text) });
  }
}
