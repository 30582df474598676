/** The measures through which a store reports lost writes to the expectation `rpo`. */
import { defineTrait } from './extensions.js';
import { count, duration } from './params.js';

/**
 * A store records `data-loss` at the end of a run, if an expectation refers to it (`isBounded`) and the loss is known.
 * The value is the time from the acknowledgement of the first lost write to the loss. It is 0 only if no write was
 * lost.
 */
export const dataLossMeasures = {
  'lost-writes': count('acknowledged writes that were lost'),
  'data-loss': duration('time from the first lost write to the loss (RPO)'),
};

/** Declares when the model acknowledges a write before its store has it. The store then cannot count all lost writes. */
export const writesBehind =
  defineTrait<(params: Readonly<Record<string, unknown>>) => boolean>('writes behind');

export const DATA_LOSS: keyof typeof dataLossMeasures = 'data-loss';
export const LOST_WRITES: keyof typeof dataLossMeasures = 'lost-writes';
