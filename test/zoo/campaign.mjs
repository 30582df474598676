/** Runs a campaign: hunts one mutant seed by seed until a run fails, then shrinks that failure. It uses one thread. */
import { signatureOf } from './catalogue.mjs';

/**
 * Hunts from the seed `first`. Shrinking may take at most `triesMax` runs. The verdict is `found`, `missed`, or
 * `wrong` if the first failure came from a checker that the mutant does not list.
 */
export function campaign(
  mutant,
  { models, runCase, generateScenario, minimise },
  cases,
  { first, triesMax },
) {
  const startedAt = performance.now();
  const expected = mutant.foundBy.map(signatureOf);
  for (let done = 1; done <= mutant.seeds; done++) {
    const seed = String(first + done - 1);
    const [failure] = runCase(generateScenario(cases, models, seed), models).failures;
    if (failure === undefined) continue;
    const { signature, explanation } = failure;
    const ms = performance.now() - startedAt;
    const found = { signature, seeds: [seed] };
    const { minimal } = minimise(cases, models, found, { goOn: (tried) => tried < triesMax });
    return {
      verdict: expected.includes(signature) ? 'found' : 'wrong',
      signature,
      explanation,
      seed,
      seeds: done,
      ms,
      shrinkMs: performance.now() - startedAt - ms,
      tried: minimal.tried,
      faults: minimal.after.faults,
      operations: minimal.after.operations,
      plan: minimal.faults,
    };
  }
  return { verdict: 'missed', seeds: mutant.seeds, ms: performance.now() - startedAt };
}
