/** Performs the operations of a client group as exchanges of Maelstrom's messages, and validates the replies. */
import { showJson } from '../../../analysis/check/objects/value.js';
import type { ClientRecord } from '../../../analysis/run-record.js';
import { put, sumOf } from '../../../kernel/collect.js';
import { SERVER_MESSAGES } from '../../../model/maelstrom.js';
import type { RequestSpec } from '../../../model/message.js';
import type { Edge, Operation } from '../../calls/edge.js';
import type { OutgoingRequest, Response } from '../../calls/outgoing.js';
import type { World } from '../../world/world.js';
import { type Body, flawOf } from './bodies.js';
import type { Behaviour, Rpc, Source, Workload } from './workload.js';

export type Ended = Pick<Operation, 'outgoing' | 'unknownOutcome' | 'edge'>;

export class Speaker {
  readonly behaviour: Behaviour;
  private exchanged = 0;
  /** The last `msg_id` of each session. An operation may use several. */
  private readonly sequences = new Map<number, number>();

  constructor(
    private readonly world: World,
    private readonly workload: Workload,
    source: Source,
  ) {
    this.behaviour = workload.start(source);
  }

  /** The operation as the history has it. */
  operationOf(request: RequestSpec, session: number, isScheduled: boolean): RequestSpec {
    const own = (!isScheduled && this.behaviour.adapt?.(request, session)) || request;
    return this.workload.isKeyed ? own : { ...own, key: undefined };
  }

  /** Takes the place of the call engine. `done` receives the result of the whole operation. */
  call(edge: Edge, outgoing: OutgoingRequest, done: (response: Response, ended: Ended) => void): void {
    const { world } = this;
    const exchange = this.behaviour.perform(outgoing.request, outgoing.session);
    const send = (rpc: Rpc, identity: OutgoingRequest): void => {
      const request = { f: rpc.type, value: rpc.body };
      const sequence = put(this.sequences, identity.session, (this.sequences.get(identity.session) ?? 0) + 1);
      world.callers.calls.call(
        edge,
        { ...identity, request, sequence },
        (response, { tries, lastTarget, unknownOutcome }) => {
          this.exchanged += tries + Number(response.from !== undefined);
          const ended = { outgoing, unknownOutcome, edge };
          const read = interpreted(response, rpc, world.nodes[lastTarget]?.name ?? edge.group);
          const next = read.status === 'ok' ? exchange.next(read.value as Body) : undefined;
          if (next === undefined) done(read, ended);
          else if (next.done) done({ ...read, value: next.value }, ended);
          else {
            // A further request goes to the same node, and is no entry of a schedule.
            const { ordinal: _, ...same } = identity;
            send(next.value, { ...same, receivers: [lastTarget] });
          }
        },
      );
    };
    send(exchange.next().value as Rpc, outgoing);
  }

  record(): Pick<ClientRecord, 'messages' | 'readsNodes'> {
    const servers = sumOf(this.world.nodes, ({ counters }) => counters.get(SERVER_MESSAGES)?.sum ?? 0);
    const messages = { clients: this.exchanged, servers };
    return { messages, ...(this.behaviour.finalReads && { readsNodes: true }) };
  }
}

/** Turns the errors that are answers into such, and a malformed reply into an unknown outcome. */
function interpreted(response: Response, { type, body, reply, answers }: Rpc, node: string): Response {
  const { status, value, from } = response;
  const answer = status === 'fail' ? answers?.[(value as Body | null)?.code as number] : undefined;
  if (answer === 'no') return { ...response, status: 'no', value: null };
  if (answer !== undefined) return { status: 'ok', value: answer, from };
  const flaw = status === 'ok' ? flawOf(value, type, reply) : undefined;
  if (flaw === undefined) return response;
  const error = `${node} answered ${showJson({ type, ...body })} with ${showJson(value)}: ${flaw}`;
  return { status: 'unknown', value: null, code: 'malformed', error, from };
}
