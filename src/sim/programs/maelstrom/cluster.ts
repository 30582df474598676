/** The names of the nodes that speak Maelstrom's protocol, and the requests of clients that wait for their responses. */
import type { Json } from '../../../kernel/json.js';
import { type Body, DEFINITE_ERRORS } from '../../../model/maelstrom.js';
import type { NodeId, Request } from '../../../model/message.js';
import type { Node } from '../../world/node.js';
import type { World } from '../../world/world.js';
import type { Line } from './lines.js';

const DEFINITE: readonly unknown[] = Object.values(DEFINITE_ERRORS);

/** All such nodes of a scenario form one cluster, also if their groups run different programs. */
export class Cluster {
  /** `n0`, `n1` and so on. */
  readonly ids: readonly string[];
  private readonly nodes: ReadonlyMap<string, NodeId>;
  private readonly members: readonly NodeId[];
  /** By session. `c0` initialises the nodes. */
  private readonly clients = new Map<number, string>();
  /** By the client's name and the `msg_id`. Any node may respond, and each copy of a request gets one response. */
  private readonly pending = new Map<string, Request[]>();

  constructor(
    readonly world: World,
    groups: readonly string[],
  ) {
    this.members = groups.flatMap((name) => world.groups.get(name)!.members);
    this.ids = this.members.map((_, index) => `n${index}`);
    this.nodes = new Map(this.members.map((node, index) => [this.ids[index]!, node]));
  }

  /** Any other node is a service, which has the name of its group. */
  idOf(node: NodeId): string {
    return this.ids[this.members.indexOf(node)] ?? this.world.nodes[node]!.group.name;
  }

  nodeOf(id: string): NodeId | undefined {
    return this.nodes.get(id);
  }

  /** Returns the request as a client's message. */
  lineOf(request: Request, dest: string): Line {
    const { f: type, key, value, session, sequence } = request;
    const src = this.clients.getOrInsert(session, `c${this.clients.size + 1}`);
    this.pending.getOrInsert(`${src} ${sequence}`, []).push(request);
    const isFields = typeof value === 'object' && !Array.isArray(value);
    const fields = isFields ? (value as Body | null) : { value };
    return { src, dest, body: { key: key ?? undefined, ...fields, type, msg_id: sequence } };
  }

  /** A client ignores a message that it does not wait for. */
  respond(node: Node, client: string, { msg_id: _, in_reply_to: id, ...body }: Body): void {
    const key = `${client} ${id}`;
    const waiting = this.pending.get(key);
    const request = waiting?.pop();
    if (request === undefined) return;
    if (waiting!.length === 0) this.pending.delete(key);
    const { callers } = this.world;
    const { type, code, text } = body;
    if (type !== 'error') callers.respond(node, request, 'ok', body as Json);
    else {
      const error = `error ${code}${typeof text === 'string' && text !== '' ? `: ${text}` : ''}`;
      callers.respond(node, request, DEFINITE.includes(code) ? 'fail' : 'unknown', body as Json, error);
    }
  }
}
