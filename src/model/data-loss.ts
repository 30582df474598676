/** The measures through which a store reports lost writes to the expectation `rpo`. */
import { count, duration } from './params.js';

/**
 * A store records `data-loss` at the end of a run, if `isBounded` asks for it and the loss is known. It is the time
 * between the acknowledgements of the first and the last write that one failover lost, and is 0 only if none was lost.
 */
export const dataLossMeasures = {
  'lost-writes': count('acknowledged writes lost in a failover'),
  'data-loss': duration('span of the acknowledged writes that were lost (RPO)'),
};

export const DATA_LOSS: keyof typeof dataLossMeasures = 'data-loss';
export const LOST_WRITES: keyof typeof dataLossMeasures = 'lost-writes';
