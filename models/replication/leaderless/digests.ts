/**
 * Digest reads: one replica returns the data, and the others only a digest of theirs. A replica whose digest differs is
 * asked for its data too, which takes another round trip (Apache Cassandra documentation, "Read repair").
 */
import { ask } from './operation.js';
import type { Ctx, Found, Operation } from './types.js';
import { digestOf } from './versions.js';

/** Compares the waiting digests with the data received so far. Returns the responses for which the equal ones stand. */
export function resolveDigests(operation: Operation, ctx: Ctx): readonly Found[] {
  const { found, digests } = operation;
  if (found.length === 0) return [];
  return digests.splice(0).flatMap(({ node, digest }) => {
    const same = found.find(({ versions }) => digestOf(versions) === digest);
    if (same !== undefined) return { node, versions: same.versions };
    ctx.sometimes('a digest differs from the data');
    ask(operation, node, false, ctx);
    return [];
  });
}
