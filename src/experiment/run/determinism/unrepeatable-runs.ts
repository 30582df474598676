/**
 * Builds the error for a seed that produced two different runs. The error names the first event that differs.
 *
 * If the scenario uses only built-in models, the difference is reported as a bug in Foretell.
 */

import { formatCount, formatInstant } from '../../../analysis/format.js';
import type { Difference } from '../../../analysis/results/determinism.js';
import { InvariantViolation } from '../../../kernel/invariant.js';
import { ModelMistake } from '../../../kernel/thrown.js';
import { tcpServer } from '../../../model/tcp-server.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { compareRuns } from '../determinism.js';
import type { Models } from '../simulate.js';

/** A run with a real server did not repeat. That is no mistake of a model, and a failure of the first run stands. */
export class RealServerDiffers extends ModelMistake {}

export const hasRealServer = ({ nodes }: Scenario, models: Models): boolean =>
  nodes.some(({ model }) => tcpServer.of(models.get(model))?.isReal);

/** Creates the error. It runs the seed twice more to find the first event that differs. */
export function unrepeatable(scenario: Scenario, models: Models, seed: string): Error {
  if (hasRealServer(scenario, models))
    return new RealServerDiffers(
      `seed ${seed} gave two different runs, because its SQL uses something that the seed does not determine`,
    );
  const own = [...new Set(scenario.nodes.map(({ model }) => model))].filter((name) => name.startsWith('.'));
  if (own.length === 0) return new InvariantViolation(`seed ${seed} gave two different runs`);
  const { comparisons } = compareRuns(scenario, models, seed, { against: ['again'] });
  const who = own.length === 1 ? `the model ${own[0]}` : `a model (${own.join(' or ')})`;
  return new ModelMistake(
    `${who} is not deterministic: seed ${seed} gave two different runs.${whereOf(comparisons[0]?.difference ?? null)}`,
  );
}

function whereOf(difference: Difference | null): string {
  if (difference?.kind !== 'event') return '';
  const { number, first, second, before } = difference;
  const seen = [first, second].map((event) => event?.text ?? 'no further event');
  const at = first?.at ?? second?.at ?? before?.at;
  const when = at === undefined ? '' : ` at ${formatInstant(at)}`;
  if (seen[0] === seen[1]) return ` They diverge at event ${formatCount(number)}${when}, ${seen[0]}.`;
  return ` They diverge at event ${formatCount(number)}${when}: ${seen[0]} in one run, ${seen[1]} in the other.`;
}
