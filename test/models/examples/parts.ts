/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, stationPart } from '../../generator/part.js';

export const parts: Parts = [stationPart('examples/station')];
