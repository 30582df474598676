/** Attributes the messages of programs to client operations, and represents a connection reset as a lost write. */

import { put } from '../../../kernel/collect.js';
import type { Message, NodeId, Reply, Request } from '../../../model/message.js';
import type { Origin } from '../../../model/program.js';
import { connectionOf } from '../../../sim/programs/sockets.js';
import type { World } from '../../../sim/world/world.js';
import { channelOf } from './match.js';
import type { Sent } from './steered-case.js';

/** Represents a program's write to a connection. If this message is lost, the connection is reset. */
export const WRITE: Message = { kind: 'tcp-write' };

export function writeOf({ nodes, kernel }: World, sender: NodeId, receiver: NodeId): Sent {
  const from = nodes[sender]!.name;
  const to = nodes[receiver]!.name;
  const fate = { until: undefined, copyUntil: undefined };
  return { from, to, message: WRITE, channel: channelOf(from, to, WRITE), at: kernel.now, ...fate };
}

/** Calls `watch` for each request that the call engine passes to a driver instead of the network. */
export function watchDrivers(
  { callers }: World,
  watch: (from: NodeId, to: NodeId, request: Request) => void,
): void {
  const { drivers } = callers;
  callers.drivers = drivers && {
    drives(from, to, message) {
      const isDriven = drivers.drives(from, to, message);
      if (isDriven && message.kind === 'request') watch(from, to, message as Request);
      return isDriven;
    },
  };
}

type Cause = Pick<Sent, 'operation' | 'attempt'> | undefined;
type Finder = (sender: NodeId, message: Message) => Cause;

/** `ofClients` finds the operation behind a client's request or reply. This extends it to the messages of programs. */
export function throughPrograms(world: World, ofClients: Finder): Finder {
  const { programs, nodes, callers } = world;
  if (programs === undefined) return ofClients;
  const bySession = new Map<number, Cause>();
  const byId = new Map<number, Cause>();
  /** The known causes, keyed by origin, by connection number, or by call (which covers all of its attempts). */
  const known = new Map<Origin | number | object | undefined, Cause>();
  const remembered = (key: Parameters<typeof known.has>[0], find: () => Cause) =>
    known.has(key) ? known.get(key) : put(known, key, find());
  const current = (): Cause => {
    const origin = programs.active?.origin;
    return origin && remembered(origin, () => bySession.get(origin.session));
  };
  const ofClient = (from: NodeId, request: Request) =>
    put(bySession, request.session, ofClients(from, request));
  watchDrivers(world, (from, _, request) => ofClient(from, request));
  return (sender, message) => {
    if (message === WRITE) return current();
    const connection = connectionOf(message);
    if (connection !== undefined) return remembered(connection, current);
    if (message.kind === 'reply') return byId.get((message as Reply).id) ?? ofClients(sender, message);
    if (message.kind !== 'request') return undefined;
    const request = message as Request;
    const { model } = nodes[sender]!.group;
    const call = callers.calls.attemptOf(sender, request.id)?.operation;
    if (model === undefined && call?.outgoing.ordinal !== undefined) return ofClient(sender, request);
    const isOfProgram = model === undefined || model.program !== undefined;
    return call && isOfProgram ? put(byId, request.id, remembered(call, current)) : undefined;
  };
}
