/** `wait`: waits for something outside the scenario: a disk, a provider, another program. */
import { workStep } from './work.js';

export const wait = workStep('wait', 'waits', {
  about:
    'Waits (sleeps) for the given time, such as the latency of a remote system, while holding the request’s thread. The `slow` fault lengthens the wait. Like `compute`, it can have a time per item.',
  example: 'wait lognormal(p50=6ms, p99=40ms)',
});
