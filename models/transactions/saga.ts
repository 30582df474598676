/** Sagas: each request runs local transactions at several participants, and compensates them if one is refused. */
import {
  defaultRules,
  duration,
  elapsed,
  type Model,
  type NamedGroup,
  type NodeId,
  type Request,
  share,
} from '../../src/model/index.js';
import { emptyJournal, sync, synced, whenDurable } from '../kit/journal.js';
import { sagaEvents, sagaRole } from './api.js';
import { drive, GIVEN_UP, recover, save } from './saga/drive.js';
import { EVENT, passOn, sagaIn, takesEvents } from './saga/events.js';
import { memberFor, type Saga } from './saga/flow.js';
import { CONDITIONS, type Coordinator, type Ctx, type Entry, params, type State } from './saga/types.js';

/** Whether the saga's first step has been acknowledged and its outcome is still open. */
const isUndecided = ({ saga: { version, action, hasEnded } }: Entry): boolean =>
  !hasEnded && (version > 0 || action === 'none');

/**
 * Whether a group can be a step of the saga. An orchestrator can call any service, but in a choreography each step must
 * be able to send the next event.
 */
function isParticipant({ model, operations }: NamedGroup, style: string): boolean {
  if (model === undefined || takesEvents.of(model)) return true;
  return style === 'orchestrated'
    ? (operations?.includes('do') ?? true)
    : model.operations?.[EVENT] !== undefined;
}

// Handles client requests, and starts one saga per idempotency key (IETF draft "The Idempotency-Key HTTP Header
// Field", §2).

const AMOUNT_MAX = 100;

const orderOf = (request: Request, ctx: Ctx) => ({
  key: request.key ?? 0,
  amount: 1 + Math.floor(ctx.draw(request, 'amount') * AMOUNT_MAX),
});

const groupOf = (node: NodeId, ctx: Ctx): string => ctx.groupName(node);

function order(state: State, request: Request, ctx: Ctx): void {
  const { reusedKeys, onKeyConflict } = ctx.params;
  const owner = memberFor(ctx.members, request.session);
  if (owner !== ctx.self) {
    ctx.forward(request, owner);
    return;
  }
  const isReused = reusedKeys > 0 && ctx.draw(request, 'reused key') < reusedKeys;
  const id = `${request.session}.${request.sequence - (isReused ? 1 : 0)}`;
  const { key, amount } = orderOf(request, ctx);
  const known = state.sagas.get(id)?.saga;
  if (known !== undefined && onKeyConflict === 'reject' && (known.amount !== amount || known.key !== key)) {
    ctx.fail(request, 'the idempotency key was used for another order', { kind: 'permanent' });
    return;
  }
  state.waiting.set(id, [...(state.waiting.get(id) ?? []), request]);
  if (known === undefined)
    save(state, ctx, begin(state, ctx, { id, key, amount, operationSeed: request.operationSeed }));
  else if (known.hasEnded) whenDurable(state.journal, ctx, { kind: 'answer', id });
}

function begin(
  { groups }: State,
  ctx: Ctx,
  { id, key, amount, operationSeed }: Pick<Saga, 'operationSeed' | 'id' | 'key' | 'amount'>,
): Saga {
  const steps = [...groups.values()].map((members) => memberFor(members, key));
  const pivot = steps.findIndex((node) => ctx.params.pivot.includes(node));
  return {
    id,
    key,
    amount,
    operationSeed,
    coordinator: ctx.self,
    steps,
    pivot: pivot < 0 ? steps.length : pivot,
    queue: ctx.params.events,
    version: 0,
    action: 'do',
    step: 0,
    reserved: [],
    held: [],
    failure: null,
    hasEnded: false,
  };
}

function respond({ sagas, waiting }: State, { id }: { readonly id: string }, ctx: Ctx): void {
  const { failure } = sagas.get(id)!.saga;
  for (const request of waiting.get(id) ?? []) {
    if (failure === null) {
      ctx.emit(sagaEvents, { kind: 'completed', saga: id, ...orderOf(request, ctx) });
      ctx.ok(request, id);
    } else if (failure.kind === 'refused') ctx.no(request, failure.why);
    else ctx.fail(request, failure.why, { kind: 'permanent' });
  }
  waiting.delete(id);
}

export const saga: Model<Coordinator> = {
  name: 'transactions/saga',
  about:
    'Runs an orchestrated or choreographed saga for each request. Each request is an order for one item, with an amount from 1 to 100.',
  source: 'Garcia-Molina and Salem, Sagas, SIGMOD 1987; Richardson, Microservices Patterns, 2018, chapter 4',
  leavesOut:
    'parallel steps, branches, failover (the sagas of a crashed node wait for its restart), truncation of the log',
  params,
  callees: ['named', 'peers'],
  appliesWhen: {
    events: { style: ['choreographed'] },
    stepDeadline: { style: ['orchestrated'] },
    onKeyConflict: { reusedKeys: { above: 0 } },
  },
  checkParams: ({ steps, pivot, style }, groupsOf) => [
    steps.length === 0 && {
      param: 'steps',
      problem: 'at least one node group, as in steps: [stock, ledger]',
    },
    new Set(steps).size < steps.length && {
      param: 'steps',
      problem: 'a list in which no node group appears twice',
    },
    !pivot.every((node) => steps.includes(node)) && {
      param: 'pivot',
      problem: 'one of the node groups listed in steps',
    },
    ...groupsOf('steps').map(
      (group) =>
        !isParticipant(group, style) && {
          param: 'steps' as const,
          problem: `saga participants, such as transactions/task (${group.name} does not support the operation "${style === 'orchestrated' ? 'do' : EVENT}")`,
        },
    ),
    groupsOf('events').some(({ model, isQueue }) => model !== undefined && !isQueue) && {
      param: 'events',
      problem: 'a node group with a queue model, such as messaging/queue',
    },
  ],
  measures: {
    compensated: share('sagas that were compensated'),
    duration: elapsed(duration('duration of a saga')),
  },
  selectors: {
    deciding: (nodes) =>
      nodes.filter(({ state }) => [...(state?.sagas.values() ?? [])].some(isUndecided)).map(({ id }) => id),
  },
  sometimes: CONDITIONS,
  traits: [
    defaultRules({ drives: ['steps'], events: () => ({ stepDeadline: GIVEN_UP }) }),
    sagaRole('coordinator'),
  ],
  assumes: () => ({ goneMax: 0 }),
  init(_, ctx) {
    const groups = new Map<string, readonly NodeId[]>();
    for (const node of ctx.params.steps)
      groups.set(groupOf(node, ctx), [...(groups.get(groupOf(node, ctx)) ?? []), node]);
    return { groups, sagas: recover(ctx), waiting: new Map(), journal: emptyJournal() };
  },
  on: {
    request(state, request, ctx) {
      const event = sagaIn(request);
      if (event === undefined) return order(state, request, ctx);
      if (passOn(request, event, ctx)) return;
      if (event.action !== 'end') return ctx.no(request, 'a saga cannot be a step of a saga');
      if (!state.sagas.get(event.id)?.saga.hasEnded) save(state, ctx, event);
      whenDurable(state.journal, ctx, { kind: 'acknowledge', request });
    },
    synced: ({ journal }, { writes }, ctx) => synced(journal, writes, ctx),
    resync: ({ journal }, _, ctx) => sync(journal, ctx),
    saved: drive,
    answer: respond,
    acknowledge: (_, { request }, ctx) => ctx.ok(request, null),
  },
};
