/**
 * The capacity of a store's node: connections, cores and service times.
 *
 * A request first takes a connection, which it holds until the node responds. It then occupies a core for its service
 * time, and only then reaches the store's protocol. Waiting for disks, locks or replicas holds the connection but no core.
 */

import {
  asFact,
  type Context,
  change,
  costsPerItem,
  count,
  type Handler,
  type Model,
  type ModelTypes,
  type ParamsOf,
  type Request,
  type Resource,
  withChanges,
} from '../../src/model/index.js';
import { itemsIn, readsFromDisk } from './engine/store.js';
import { KEY_VALUE_TIME } from './facts.js';
import { formerly } from './former.js';
import { SHORTER_QUEUE, shared } from './params.js';

/** The connection limit of a node, and the queue in front of it. */
export const connectionParams = (
  limit: number | 'unlimited',
  queueLimit: number | 'unlimited',
  idle = ', and idle connections do not count',
) =>
  withChanges(
    {
      maxConnections: count(
        limit,
        `Maximum number of concurrent requests to each server. A request holds its connection until the response${idle}`,
        { min: 1, unlimited: true },
      ),
      queueLimit: shared.queueLimit(
        queueLimit,
        'These requests wait for a connection. Requests that arrive at a full queue fail with "too many connections"',
      ),
    },
    {
      maxConnections: change.limit('connections'),
      queueLimit: [change.more('errors', { start: 100 }), SHORTER_QUEUE],
    },
  );

const definitions = {
  service: formerly(
    asFact(shared.serviceByOperation('100us', 'The request occupies one core for this time'), KEY_VALUE_TIME),
    '0ms',
    '0.5.0',
  ),
  servicePerItem: shared.servicePerItem(),
  cores: shared.cores('unlimited'),
  ...connectionParams('unlimited', 'unlimited'),
};

/** The parameters of a key-value store, whose cores and connections are unlimited by default. */
export const capacityParams = withChanges(definitions, {
  service: change.work(),
  servicePerItem: change.work(),
  cores: change.hardware('cores'),
});

type Params = ParamsOf<typeof capacityParams>;

export const CAPACITY_APPLIES = { queueLimit: { maxConnections: 'limited' } } as const;

export const capacityResources = ({ cores, maxConnections, queueLimit }: Params) =>
  ({
    cores: { servers: cores, queueLimit: Infinity, hasMetrics: cores < Infinity, isHeld: false },
    connections: { servers: maxConnections, queueLimit, hasMetrics: maxConnections < Infinity, isHeld: true },
  }) satisfies Record<string, Resource>;

/** The message that a waiting request has received a connection. */
export type Admitted = { readonly kind: 'admitted'; readonly request: Request };
/** The message that a core has finished the service time of a request. */
export type Served = { readonly kind: 'served'; readonly request: Request };

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has these parameters and resources
type Ctx = Context<any>;

/** The name under which the scenario sets the service time of a request. */
export const operationName = ({ name, f }: Request): string => name ?? f;

/**
 * Takes a connection for the request. Returns true if the request can proceed now. Otherwise it was rejected, or it waits
 * and the node will receive the message `admitted`.
 *
 * @param isForwarded whether another node passed the request on. A copy of it may then be executed elsewhere, so the
 * outcome of a rejected write is unknown.
 */
export function takeConnection(request: Request, ctx: Ctx, isForwarded = false): boolean {
  const { maxConnections }: Params = ctx.params;
  if (maxConnections === Infinity) return true;
  const isFree = ctx.occupancy('connections').inService < maxConnections;
  const started = isFree ? undefined : ({ kind: 'admitted', request } satisfies Admitted);
  if (ctx.holdUntilResponse('connections', request, started)) return isFree;
  if (isForwarded && request.f !== 'read') ctx.unknown(request, TOO_MANY);
  else ctx.fail(request, TOO_MANY);
  return false;
}

export const TOO_MANY = 'too many connections';

type ServiceParams = Pick<Params, 'service' | 'servicePerItem'>;

/** Draws the service time of an operation. The time per item is drawn once for each item. */
export function serviceTime({ service, servicePerItem }: ServiceParams, name: string, items = 1): number {
  let time = service(name);
  if (!servicePerItem.isZero) for (let left = items; left > 0; left--) time += servicePerItem(name);
  return time;
}

/** The trait of a model that spends {@link serviceTime} at this resource. */
export const servesItemsAt = (resource: string) =>
  costsPerItem({ resource, fixed: 'service', perItem: 'servicePerItem' });

export const hasNoServiceTime = ({ service, servicePerItem }: ServiceParams): boolean =>
  service.isZero === true && servicePerItem.isZero === true;

/** The field that passes the size of a bulk call on to another node. It is absent if it would have no effect. */
export const itemsField = ({ items }: Request, params: ServiceParams & { readonly engine?: unknown }) =>
  items === undefined || (params.servicePerItem.isZero && params.engine === undefined)
    ? undefined
    : { items };

/** Spends the request's disk reads and service time. Returns true if there are none. Otherwise the node will receive the message `served`. */
export function spendServiceTime(request: Request, ctx: Ctx): boolean {
  const time = serviceTime(ctx.params, operationName(request), request.items);
  if (time === 0 && ctx.params.engine === undefined) return true;
  const served = { kind: 'served', request, from: ctx.self };
  if (request.f === 'read' && readsFromDisk(ctx, itemsIn(request), time, served)) return false;
  if (time > 0) ctx.serve('cores', time, served);
  return time === 0;
}

/** A model that declares its resources except for cores and connections. */
type Store<T extends ModelTypes> = Omit<Model<T>, 'resources'> & {
  readonly resources?: (params: ParamsOf<T['params']>) => Readonly<Record<string, Resource>>;
};

/** Adds the parameters {@link capacityParams} and their resources to a store that spends the service time itself. */
export const withCapacityParams = <T extends ModelTypes>(store: Store<T>): Model<T> =>
  ({
    ...store,
    // The store's own parameters come first, and its defaults take precedence.
    params: { ...store.params, ...capacityParams, ...store.params },
    traits: [...(store.traits ?? []), servesItemsAt('cores')],
    appliesWhen: { ...CAPACITY_APPLIES, ...store.appliesWhen },
    checkParams: (params, ...rest) => [
      ...(store.checkParams?.(params, ...rest) ?? []),
      !('cores' in store.params) && coresProblem(params as unknown as Params),
    ],
    resources: (params) => ({
      ...capacityResources(params as unknown as Params),
      ...store.resources?.(params),
    }),
  }) as Model<T>;

const coresProblem = (params: Params) =>
  params.cores < Infinity &&
  hasNoServiceTime(params) && {
    param: 'cores',
    problem: 'unlimited, unless requests use the cores: set a service time too, as in service: 2ms',
    causes: ['service', 'servicePerItem'],
  };

/**
 * Wraps a store so that requests use connections and cores, as configured by {@link capacityParams}.
 *
 * @param executes whether this node would execute the request. A request that it only redirects costs nothing.
 */
export function withCapacity<T extends ModelTypes>(
  store: Model<T>,
  executes: (state: T['state'], request: Request, ctx: Context<T>) => boolean = () => true,
): Model<T> {
  const onRequest = (store.on as unknown as { request: Handler<T, Request> }).request;
  const request: Handler<T, Request> = (state, request, ctx) =>
    hasNoLimits(ctx) ||
    !executes(state, request, ctx) ||
    (takeConnection(request, ctx) && spendServiceTime(request, ctx))
      ? onRequest(state, request, ctx)
      : undefined;
  const admitted: Handler<T, Admitted> = (state, { request }, ctx) =>
    spendServiceTime(request, ctx) ? onRequest(state, request, ctx) : undefined;
  const served: Handler<T, Served> = (state, { request }, ctx) => onRequest(state, request, ctx);
  return { ...withCapacityParams(store), on: { ...store.on, request, admitted, served } } as Model<T>;
}

/** Whether requests need no connection, processor time or storage engine. */
export const hasNoLimits = ({ params }: Ctx): boolean =>
  params.maxConnections === Infinity && hasNoServiceTime(params) && params.engine === undefined;

/** Whether the node has a connection limit. It has none if its model lacks the parameter. */
export const limitsConnections = ({ params }: Ctx): boolean => params.maxConnections < Infinity;
