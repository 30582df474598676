/** Parts of random systems; see `test/generator/`. */
import { type Parts, stationPart } from '../../generator/part.js';

export const parts: Parts = [stationPart('partitioning/shard', 'threads')];
