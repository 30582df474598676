/**
 * Read repair: sends newer versions found by a read to the replicas that lack them.
 *
 * DeCandia et al., SOSP 2007, §5. Background repair does not delay reads. Blocking repair is the second read phase
 * in Attiya, Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems", JACM 1995: no later read returns
 * an older version.
 */
import type { NodeId } from '../../../src/model/index.js';
import { enter, putNodes, respond } from './operation.js';
import type { Ctx, Operation, State } from './types.js';
import { mergeAll, sameVersions } from './versions.js';

/** Repairs stale replicas, once all queried replicas have responded or timed out. */
export function repairStaleReplicas(state: State, operation: Operation, ctx: Ctx): void {
  state.operations.delete(operation.id);
  const { found, owners } = operation;
  operation.versions = mergeAll(
    state.rule,
    found.map(({ versions }) => versions),
  );
  const behind = found.filter(({ versions }) => !sameVersions(versions, operation.versions));
  if (behind.length === 0) return;
  ctx.sometimes('a read repairs a replica');
  const nodes = behind.map(({ node }) => node).filter((node) => owners.includes(node));
  putNodes(operation, nodes, ctx);
}

/** Blocking read repair: responds once w replicas have stored the version that was read. */
export function repairBeforeResponding(state: State, operation: Operation, ctx: Ctx): void {
  const { found, versions, owners } = operation;
  const holders = found.filter((each) => sameVersions(each.versions, versions)).map(({ node }) => node);
  operation.stored = holders;
  if (versions.length === 0 || holders.length >= ctx.params.w) {
    respond(state, operation, ctx);
    state.operations.delete(operation.id);
    return;
  }
  ctx.sometimes('a read repairs a replica');
  enter(operation, 'repair', ctx);
  const behind = (node: NodeId) => !holders.includes(node);
  putNodes(operation, owners.filter(behind), ctx);
}
