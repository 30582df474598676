/** Parses `foretell check --guarantee`, and tells which object types each guarantee supports. */
import type { Guarantee } from '../../../analysis/check/check-history.js';
import {
  CONSISTENCY_NAMES,
  GUARANTEE_NAMES,
  GUARANTEE_OBJECTS,
} from '../../../analysis/history/guarantee-names.js';
import { NOTHING_OUTSIDE } from '../../../language/outside.js';
import { parseExpectation } from '../../../scenario/expectations/index.js';
import { UsageError } from '../exit.js';
import { known } from '../option-values.js';

/** The default guarantee; its name selects it together with others. */
export const LINEARIZABLE = 'linearizable';
const BOUNDED = 'bounded-staleness';
const NAMES: readonly string[] = [LINEARIZABLE, ...GUARANTEE_NAMES, ...CONSISTENCY_NAMES, BOUNDED];

export function guaranteeOf(model: string, guarantee: string, bound: string | undefined): Guarantee {
  known('guarantee', guarantee, NAMES);
  const objects: readonly string[] = GUARANTEE_OBJECTS;
  if (guarantee !== 'sequential' && !objects.includes(model))
    throw new UsageError(`${guarantee} is judged of --model ${objects.join(', ')}, not of ${model}`);
  const session = GUARANTEE_NAMES.find((each) => each === guarantee);
  if (session !== undefined) return { kind: 'session', name: session };
  const consistency = CONSISTENCY_NAMES.find((each) => each === guarantee);
  if (consistency !== undefined) return { kind: 'consistency', name: consistency };
  return staleness(bound);
}

/** Parses a staleness bound like an expectation, but the bound itself is allowed. */
function staleness(bound: string | undefined): Guarantee {
  const example = `as in --bound 500ms or --bound "3 versions"`;
  if (bound === undefined) throw new UsageError(`${BOUNDED} needs a bound, ${example}`);
  const parsed = parseExpectation(`staleness(all) <= ${bound}`, NOTHING_OUTSIDE);
  if (!parsed.ok || parsed.value.kind !== 'staleness') {
    const why = parsed.ok ? '' : `: expected ${parsed.problem.expected}, received ${parsed.problem.received}`;
    throw new UsageError(`--bound ${bound} is no bound${why}; ${example}`);
  }
  return { kind: 'staleness', bound: parsed.value.bound };
}
