/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import type { Parts } from '../../generator/part.js';

export const parts: Parts = {
  noneBecause: 'its model compares timestamps, and has no resource that limits a load',
};
