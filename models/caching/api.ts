/** What a custom cache or HTTP origin reports. Published as `foretell/families/caching`. */
import { type Duration, defineChannel, type Json, type Request } from '../../src/model/index.js';

export { httpHead } from './http-head.js';

/** Reports that a cache served a value. For a `write`, it reports that the cache acknowledged the write before the store did. */
interface CacheHit {
  readonly request: Pick<Request, 'f' | 'key'>;
  readonly value: Json;
  /** Time since the value was stored. */
  readonly age: Duration;
  /** The duration of the fetch that obtained the value, or `null` if a write stored the value. */
  readonly took: Duration | null;
}

/** Cache models emit each hit on this channel, so that the explanation of a stale read can name the cache. */
export const cacheHits = defineChannel<CacheHit>('caching/hits', ({ request }) => request.key);
