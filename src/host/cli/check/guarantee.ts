/** The guarantees that `foretell check` can check on single operations, and the data types that they support. */
import type { Guarantee } from '../../../analysis/check/check-history.js';
import {
  CONSISTENCY_NAMES,
  GUARANTEE_NAMES,
  GUARANTEE_OBJECTS,
} from '../../../analysis/history/guarantee-names.js';
import { NOTHING_OUTSIDE } from '../../../language/outside.js';
import { parseExpectation } from '../../../scenario/expectations/index.js';
import { UsageError } from '../exit.js';

/** The default guarantee. */
export const LINEARIZABLE = 'linearizable';
export const BOUNDED = 'bounded-staleness';
export const GUARANTEES: readonly string[] = [
  LINEARIZABLE,
  ...GUARANTEE_NAMES,
  ...CONSISTENCY_NAMES,
  BOUNDED,
];

/** A guarantee or checker. `bound` includes the comparison, as in `< 500ms`. */
export interface Named<Name extends string = string> {
  readonly name: Name;
  readonly bound?: string | undefined;
}

export function guaranteeOf(model: string, guarantee: string, bound: string | undefined): Guarantee {
  const objects: readonly string[] = GUARANTEE_OBJECTS;
  if (guarantee !== 'sequential' && !objects.includes(model))
    throw new UsageError(`${guarantee} applies to --object ${objects.join(', ')}, not to ${model}`);
  const session = GUARANTEE_NAMES.find((each) => each === guarantee);
  if (session !== undefined) return { kind: 'session', name: session };
  const consistency = CONSISTENCY_NAMES.find((each) => each === guarantee);
  if (consistency !== undefined) return { kind: 'consistency', name: consistency };
  return staleness(bound);
}

function staleness(bound: string | undefined): Guarantee {
  const example = `as in --expect "staleness < 500ms" or --expect "staleness <= 3 versions"`;
  if (bound === undefined) throw new UsageError(`staleness needs a bound, ${example}`);
  const parsed = parseExpectation(`staleness(all) ${bound}`, NOTHING_OUTSIDE);
  if (!parsed.ok || parsed.value.kind !== 'staleness') {
    const why = parsed.ok
      ? ''
      : ` (expected ${parsed.problem.expected}, received ${parsed.problem.received})`;
    throw new UsageError(`cannot parse staleness ${bound}${why}; write it ${example}`);
  }
  return { kind: 'staleness', bound: parsed.value.bound };
}
