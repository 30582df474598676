/** `compute`: occupies one of the node's cores. */
import { workStep } from './work.js';

export const compute = workStep('compute', 'cores', {
  about:
    'Uses one of the node’s CPU cores for the given service time. If all cores are busy, the step first waits for one. In a batch, or in a service that a batch calls, the time can grow with the batch: compute 10ms + 0.5ms per item.',
  example: 'compute 3ms',
});
