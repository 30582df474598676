/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import type { Parts } from '../../generator/part.js';

export const parts: Parts = {
  noneBecause: 'only programs can use its services, which have no resource that limits a load',
};
