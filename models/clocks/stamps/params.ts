/** The parameters of `clocks/stamps`. */
import { choice, duration } from '../../../src/model/index.js';
import type { ClockName } from './clocks.js';

const NAMES = ['wall', 'lamport', 'hybrid', 'vector', 'true-time'] as const satisfies readonly ClockName[];

export const params = {
  clock: choice(NAMES, 'hybrid', 'Kind of clock that generates timestamps'),
  uncertainty: duration('7ms', 'Assumed maximum difference between a clock and true time'),
};
