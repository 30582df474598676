/** What the declarations of several parts of a file have in common. */
import { ruled, type Schema } from '../../language/setting.js';
import { change } from '../../model/change.js';

/** The maximum size of all groups of a kind together. A node takes about 40 kB of memory, and a client about 4 kB. */
export const TOTAL_MAX = { nodes: 20_000, clients: 400_000 } as const;

export const GROUP_NAME = '^[A-Za-z][A-Za-z0-9_-]*$';

/** A user-defined model or plugin is a file path relative to the scenario. */
export const MODULE_PATH = '^\\.\\.?/';

/** Refers to one of the definitions of the JSON Schema. */
export const ref = (name: string): Schema => ({ $ref: `#/$defs/${name}` });

/** The schema of a mapping whose keys are names that the file chooses. */
export const byName = (of: Schema): Schema => ({
  type: 'object',
  propertyNames: { pattern: GROUP_NAME },
  additionalProperties: of,
});

export const listOf = (items: Schema): Schema => ({ type: 'array', items });

export const sizes = (doc: string) => ({
  ...ruled(`${doc} Write a size, a distribution, or one of them for each operation.`, {
    title: 'a size or a distribution, or a mapping from operations to them',
    type: ['string', 'number', 'object'],
    additionalProperties: { type: ['string', 'number'] },
    examples: ['20kB', 'exponential(1MB)'],
  }),
  changes: [change.work(['latency', 'overload', 'cost'])],
  estimable: true as const,
});

/** Declares a key that a rule reads, and whose parts the compiled tier and the estimate check separately or do not need. */
export const supported = (...declared: Parameters<typeof ruled>) =>
  ({ ...ruled(...declared), compiles: true, estimable: true }) as const;
