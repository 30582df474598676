/** The parameters of `clocks/stamps`. */
import { change, choice, duration, withChanges } from '../../../src/model/index.js';
import type { ClockName } from './clocks.js';

const NAMES = ['wall', 'lamport', 'hybrid', 'vector', 'true-time'] as const satisfies readonly ClockName[];

const definitions = {
  clock: choice(NAMES, 'hybrid', 'Kind of clock that generates timestamps'),
  uncertainty: duration('7ms', 'Assumed maximum difference between a clock and true time'),
};

export const params = withChanges(definitions, {
  clock: [
    change.to('hybrid', 'safety', { from: ['wall'] }),
    change.to('true-time', 'safety', { from: ['wall', 'lamport', 'hybrid'] }),
  ],
  uncertainty: [change.more('safety'), change.less('latency', { givesUp: 'tolerance of clock skew' })],
});
