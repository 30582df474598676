/**
 * The API for user-defined words: distributions, arrival processes, ways to choose keys, expectations and faults that a
 * scenario lists under `words:`.
 *
 *     import { defineWord, plainWord } from 'foretell/plugin';
 *
 *     export default defineWord('distribution', plainWord({ name: 'rising', …, law: ({ high }) => … }));
 */
import type { AnyProcess } from './language/arrivals/index.js';
import type { AnyWord } from './language/distributions/index.js';
import type { AnyKeyChoice } from './language/keys/index.js';
import type { OwnWord, WordKind } from './language/outside.js';
import type { AnyClaim } from './scenario/expectations/index.js';
import type { AnyFault } from './sim/faults/index.js';

export { judgedNothing, judgement } from './analysis/check/judgement.js';
export { numberOf, quantityOf, wholeOf } from './language/arguments.js';
export type { ArrivalProcess } from './language/arrivals/process.js';
export type { DistributionWord } from './language/distributions/types.js';
export { plainWord } from './language/distributions/word.js';
export { fail, ok } from './language/expression.js';
export { field } from './language/field.js';
export type { KeyChoice } from './language/keys/key-choice.js';
export { type ClaimData, type ClaimWord, type Evidence, wholeGroup } from './scenario/expectations/claim.js';
export { readWithin } from './scenario/expectations/within.js';
export { drawTargets } from './sim/faults/drawing/nodes.js';
export type { Active, FaultWord } from './sim/faults/fault.js';
export { hitsNodes, ids, type OnNodes } from './sim/faults/hits-nodes.js';

interface Definitions {
  readonly distribution: AnyWord;
  readonly arrivals: AnyProcess;
  readonly keys: AnyKeyChoice;
  readonly expectation: AnyClaim;
  readonly fault: AnyFault;
}

/** Defines a word. The module must export it by default. */
export const defineWord = <K extends WordKind>(word: K, definition: Definitions[K]): OwnWord => ({
  ...definition,
  word,
});
