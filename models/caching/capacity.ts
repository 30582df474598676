/** The capacity of a cache server. It follows from the memory of its machine, whereas that of a cache within a service is a design choice. */

import { asFact } from '../../src/model/index.js';
import { cacheParams } from '../kit/cache.js';

export const capacity = asFact(cacheParams.capacity, {
  range: [10_000, 10_000_000],
  source: 'An estimate, from 10 MB to 10 GB of memory for values of 1 kB',
  noun: 'entries',
});
