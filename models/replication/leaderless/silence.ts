/**
 * Handles unresponsive replicas. After `replicaTimeout`, the coordinator contacts other replicas, uses fallback nodes, or
 * keeps a hint.
 *
 * DeCandia et al., SOSP 2007, §4.6. A fallback node stores versions for the owner and delivers them later (`hints.ts`).
 * The coordinator cannot distinguish a replica that is down from one that is partitioned or slow.
 */
import type { NodeId } from '../../../src/model/index.js';
import { putNodes, sendToNodes } from './operation.js';
import { repairStaleReplicas } from './repair.js';
import { keep } from './store.js';
import type { Ctx, Operation, Phase, State } from './types.js';

export function onTimeoutExpired(state: State, id: number, phase: Phase, ctx: Ctx): void {
  const operation = state.operations.get(id);
  if (operation === undefined) return;
  if (phase === 'read' && operation.phase === 'settle') repairStaleReplicas(state, operation, ctx);
  if (operation.phase !== phase) return;
  if (phase === 'read' || phase === 'context') sendToOthers(operation, ctx);
  else if (phase === 'write' || phase === 'repair') storeElsewhere(state, operation, ctx);
}

/** A speculative retry asks one more replica for the data. */
export function onSpeculate(state: State, id: number, ctx: Ctx): void {
  const operation = state.operations.get(id);
  if (operation?.phase !== 'read' && operation?.phase !== 'context') return;
  const spare = operation.owners.find((node) => !operation.contacted.includes(node));
  if (spare === undefined) return;
  ctx.count('speculative-retries');
  sendToNodes(operation, [spare], ctx);
}

function sendToOthers(operation: Operation, ctx: Ctx): void {
  const { contacted, owners, found, digests } = operation;
  const silent = contacted.filter(
    (node) => ![...found, ...digests].some((each) => each.node === node),
  ).length;
  const uncontacted = owners.filter((node) => !contacted.includes(node)).slice(0, silent);
  if (uncontacted.length > 0) sendToNodes(operation, uncontacted, ctx);
  if (ctx.params.sloppy) sendToNodes(operation, fallbackNodes(operation, silent - uncontacted.length), ctx);
}

export function storeElsewhere(state: State, operation: Operation, ctx: Ctx): void {
  const { owners, stored, contacted, slot, versions, hasResponded, id } = operation;
  const uncontacted = owners.filter((node) => !contacted.includes(node) && !stored.includes(node));
  const silent = owners.filter((node) => contacted.includes(node) && !stored.includes(node));
  if (uncontacted.length > 0 && !hasResponded) putNodes(operation, uncontacted.slice(0, silent.length), ctx);
  const { sloppy, hintedHandoff } = ctx.params;
  if (sloppy) {
    const substitutes = fallbackNodes(operation, silent.length);
    const ownerOf = new Map<NodeId, NodeId>(substitutes.map((node, i) => [node, silent[i]!]));
    if (substitutes.length > 0) ctx.sometimes('a fallback node replaces a replica');
    putNodes(operation, substitutes, ctx, (node) => ownerOf.get(node)!);
  } else if (hintedHandoff && operation.phase === 'write') {
    // A hint does not count for w, because no replica has stored the version.
    for (const owner of silent)
      if (owner !== ctx.self) keep(state, { slot, owner }, versions, ctx.self, undefined, ctx);
  }
  if (hasResponded) state.operations.delete(id);
}

/** The next nodes on the ring that were not contacted yet. */
const fallbackNodes = ({ others, contacted }: Operation, count: number): readonly NodeId[] =>
  others.filter((node) => !contacted.includes(node)).slice(0, Math.max(0, count));
