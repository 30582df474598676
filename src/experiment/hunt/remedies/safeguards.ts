/** Finds what a change costs in guarantees that the design has, although its file does not expect them. */

import type { Scenario } from '../../../scenario/scenario.js';
import type { Bench } from '../../explain/interventions/bench.js';
import type { Effect } from '../../explain/interventions/remedies.js';
import { caseOf, type Hunter, runSeries } from './cases.js';

/** Compares the failing case with the same case after a change. Both scenarios must have the same seed. */
export function safeguardsOf(
  hunter: Hunter,
  bench: Bench,
  failing: Scenario,
): (changed: Scenario) => Promise<Pick<Effect, 'breaks'>> {
  const check = async (scenario: Scenario, expect: Scenario['expect']) =>
    expect.length === 0
      ? undefined
      : (await runSeries(hunter, [caseOf({ ...scenario, expect }, hunter)], 1)).outcomes[0];
  const findKept = async () => {
    const unstated = failing.families
      .flatMap(({ safeguards }) => safeguards.flatMap((list) => list(failing)))
      .filter((text) => !failing.expect.some((each) => each.text === text))
      .flatMap(
        (text) => bench.load([{ path: 'expect', value: JSON.stringify([text]) }])?.scenario.expect ?? [],
      );
    const before = await check(failing, unstated);
    return unstated.filter(
      ({ text }) =>
        before?.expectations.some(({ expectation, checked }) => expectation === text && checked > 0) &&
        !before.failures.some(({ signature }) => signature === text),
    );
  };
  let found: Promise<Scenario['expect']> | undefined;
  return async (changed) => {
    found ??= findKept();
    const kept = await found;
    const broken = (await check(changed, kept))?.failures.find(({ signature }) =>
      kept.some(({ text }) => text === signature),
    );
    return broken ? { breaks: { expectation: broken.signature, explanation: broken.explanation } } : {};
  };
}
