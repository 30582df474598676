/** The ways in which a version of a node group can be bad: the keys of an entry under `versions`. */
import * as z from 'zod';
import type { Duration } from '../../kernel/time.js';
import { distribution } from '../../language/distributions/field.js';
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { byDefault, field } from '../../language/field.js';
import type { Outside } from '../../language/outside.js';
import { durationNotation, notation } from '../../language/quantity-format.js';
import { type Leak, leakField, printLeak } from '../pods/memory-use.js';

export interface Defects {
  readonly errors: number;
  readonly slowdown: number;
  readonly after: Duration;
  readonly rampUp: Duration;
  /** In requests per second. */
  readonly above: number | undefined;
  readonly crashAfter: Distribution | undefined;
  readonly leak: Leak | undefined;
  readonly neverReady: boolean;
}

const time = (about: string) => byDefault(field({ is: 'duration', about }), '0s');

export const versionFields = (outside: Outside) => ({
  params: z.unknown().optional(),
  errors: byDefault(
    field({
      is: 'ratio',
      about: 'The share of requests that fail without being executed. Each fails independently at random.',
    }),
    '0%',
  ),
  slowdown: byDefault(
    field({
      is: 'number',
      min: 1,
      max: 1e6,
      expected: 'a factor from 1 to 1000000, such as 3 or 1.5',
      about: 'The factor by which work takes longer.',
    }),
    1,
  ),
  after: time('The errors and the slowdown begin when a process has run this version for this long.'),
  rampUp: time('The errors and the slowdown grow linearly for this long.'),
  above: field({
    is: 'rate',
    about: 'The errors and the slowdown occur only while a node receives more requests than this.',
  }).optional(),
  crashAfter: distribution(
    'duration',
    'A process crashes when it has run this version for this long. The first restart is immediate, and further ones wait for 10s, 20s, 40s and so on, up to 5min.',
    outside,
  ).optional(),
  leak: leakField(
    'Memory that a process of this version never frees. It adds to `runtime.memory` of the group.',
  ),
  neverReady: byDefault(field({ is: 'flag', about: 'Whether the readiness check always fails.' }), false),
});

/** Returns the keys that differ from their defaults, as a scenario file writes them. */
export const printDefects = ({
  errors,
  slowdown,
  after,
  rampUp,
  above,
  crashAfter,
  leak,
  neverReady,
}: Defects) => ({
  errors: errors === 0 ? undefined : notation('ratio', errors),
  slowdown: slowdown === 1 ? undefined : slowdown,
  after: after === 0 ? undefined : durationNotation(after),
  rampUp: rampUp === 0 ? undefined : durationNotation(rampUp),
  above: above === undefined ? undefined : notation('rate', above),
  crashAfter: crashAfter && printDistribution(crashAfter),
  leak: printLeak(leak),
  neverReady: neverReady || undefined,
});
