/** The family has no part in the generator's chain of requests. */
import type { Parts } from '../../generator/part.js';

export const parts: Parts = {
  noneBecause:
    'Requests do not pass through a name. The generator puts a DNS name in front of its systems with zones.',
};
