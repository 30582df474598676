/** The measures through which a store reports lost writes to the expectation `rpo`. */
import { count, duration } from './params.js';

/**
 * A store records `data-loss` at the end of a run, if `isBounded` asks for it and the loss is known. It is the time
 * from the acknowledgement of the first lost write to the loss, and is 0 only if no write was lost.
 */
export const dataLossMeasures = {
  'lost-writes': count('acknowledged writes that were lost'),
  'data-loss': duration('time from the first lost write to the loss (RPO)'),
};

export const DATA_LOSS: keyof typeof dataLossMeasures = 'data-loss';
export const LOST_WRITES: keyof typeof dataLossMeasures = 'lost-writes';
