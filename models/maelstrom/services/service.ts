/** What Maelstrom's services have in common: one node that never fails, and that responds to each message at once. */
import type { AnyModel, Context, ModelTypes, Received } from '../../../src/model/index.js';
import { type Body, type Envelope, maelstromService } from '../../../src/plugin-private.js';

interface Service<State, Request extends Envelope> extends Pick<AnyModel, 'name' | 'about' | 'leavesOut'> {
  readonly kinds: readonly Request['kind'][];
  init(): State;
  respond(state: State, request: Received<Request>, random: () => number): Body;
}

interface ServiceTypes extends ModelTypes {
  readonly sends: Envelope;
}

export function defineService<State, Request extends Envelope>({
  kinds,
  init,
  respond,
  ...description
}: Service<State, Request>): AnyModel {
  const handle = (state: State, request: Received<Request>, ctx: Context<ServiceTypes>) => {
    const body = respond(state, request, () => ctx.random());
    const json = { ...body, in_reply_to: request.json.msg_id };
    const response: Envelope = { kind: String(body.type), json, src: undefined, dest: request.src };
    ctx.send(request.from, response);
  };
  return {
    ...description,
    source: 'doc/services.md of jepsen-io/maelstrom',
    params: {},
    traits: [maelstromService(true)],
    callees: [],
    countMax: 1,
    assumes: () => ({ never: ['crash', 'pause', 'message-duplicated', 'message-altered', 'record-lost'] }),
    init,
    on: Object.fromEntries(kinds.map((kind) => [kind, handle])),
  };
}
