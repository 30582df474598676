/** The phases of a coordinator's operation: query nodes, store at nodes, respond to the client. */
import type { NodeId } from '../../../src/model/index.js';
import { hasNoServiceTime, itemsField, operationName } from '../../kit/capacity.js';
import type { Ctx, Operation, Phase, Slot, State } from './types.js';
import { liveValues, winningValue } from './versions.js';

/** Starts a phase: clears the list of contacted nodes and restarts the replica timeout. */
export function enter(operation: Operation, phase: Phase, ctx: Ctx): void {
  operation.phase = phase;
  operation.contacted = [];
  if (phase === 'write' && hintsAtTimeout(ctx)) return;
  ctx.after(ctx.params.replicaTimeout, { kind: 'replica-timeout', id: operation.id, phase });
}

/** As in Cassandra, a replica that is merely slow gets no hint, which would add to its load. */
export const hintsAtTimeout = ({ params }: Ctx): boolean => params.sendTo === 'quorum' && !params.sloppy;

export function sendToNodes(operation: Operation, nodes: readonly NodeId[], ctx: Ctx): void {
  operation.contacted.push(...nodes);
  for (const node of nodes) ask(operation, node, false, ctx);
}

/** Asks a node for its versions, or for their digest. */
export function ask(operation: Operation, node: NodeId, wantsDigest: boolean, ctx: Ctx): void {
  const { id, slot, request } = operation;
  const wanted = wantsDigest ? { wantsDigest } : request?.f === 'read' && { read: request.id };
  ctx.send(node, { kind: 'get', id, slot, ...named(operation, 'read', ctx), ...wanted });
}

/**
 * Sends the operation's versions to the given nodes, which store them either as their own copy or as a hint for another
 * replica.
 */
export function putNodes(
  operation: Operation,
  nodes: readonly NodeId[],
  ctx: Ctx,
  ownerOf: (node: NodeId) => NodeId = (node) => node,
): void {
  const { id, slot, versions } = operation;
  operation.contacted.push(...nodes);
  for (const node of nodes)
    ctx.send(node, {
      kind: 'put',
      id,
      slot,
      versions,
      owner: ownerOf(node),
      ...named(operation, 'write', ctx),
    });
}

/**
 * Names the client's operation in the messages of its main phase, so that replicas spend that operation's service time.
 * The size of a bulk call is passed on in every phase, because the storage engine handles each item.
 */
function named({ request, phase }: Operation, main: Phase, { params }: Ctx) {
  if (!request) return undefined;
  const items = itemsField(request, params);
  return phase === main && !hasNoServiceTime(params) ? { name: operationName(request), ...items } : items;
}

/** Responds to the client; the operation may continue to repair replicas. */
export function respond(state: State, operation: Operation, ctx: Ctx): void {
  const { request, probedAfter, slot, versions, id } = operation;
  operation.hasResponded = true;
  if (operation.phase === 'write') {
    const { w } = ctx.params;
    state.notes.push({ kind: 'acknowledged', slot, version: versions[0]!, need: w });
    ctx.ok(request!, null);
    armProbe(state, slot, ctx);
    return;
  }
  state.notes.push({ kind: 'read', id, slot, versions, probedAfter });
  if (request === undefined) return;
  ctx.ok(request, ctx.params.readResult === 'one' ? winningValue(versions) : liveValues(versions));
}

/** Schedules a probe: a read of the key by the coordinator itself. Probes use the times in `probeAfter` in rotation. */
function armProbe(state: State, slot: Slot, ctx: Ctx): void {
  const { probeAfter } = ctx.params;
  const delay = probeAfter[state.probes++ % probeAfter.length];
  if (delay !== undefined) ctx.after(delay, { kind: 'probe', slot, after: delay });
}
