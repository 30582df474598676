/** Message handlers and model fields that `caching/cache` and `caching/service` share. */
import type {
  CallResult,
  Handled,
  Model,
  NodeId,
  Process,
  Request,
  RequestSpec,
} from '../../../src/model/index.js';
import { cacheTraits, hasPlainRatio } from '../plain-ratio.js';
import { applyChange, fill } from './entries.js';
import { measures } from './params.js';
import { fetch, readThrough, shared } from './read.js';
import { type Caching, type Ctx, entryNameOf, isRead, type State } from './state.js';
import { flush, invalidate, write } from './write.js';

/** Sends a request to the store through the cache. */
export const requestThrough = (
  state: State,
  spec: RequestSpec,
  request: Request,
  ctx: Ctx,
): Process<CallResult> =>
  isRead(spec, ctx) ? readThrough(state, spec, request, ctx) : write(state, spec, request, ctx);

/** Handles the operation `invalidate`, which a caller sends after it has written to the store directly. */
export function* serveInvalidate(state: State, request: Request, ctx: Ctx): Process {
  const { key = null } = request;
  ctx.respond(request, yield* invalidate(state, key, { name: entryNameOf(key) }, false, ctx));
}

type Handlers = {
  readonly [M in Exclude<Caching['messages'], Request> as M['kind']]: (
    state: State,
    message: M,
    ctx: Ctx,
  ) => Handled;
};

export const handlers: Handlers = {
  'event-due': (_state, { to, change }, ctx) => ctx.send(to, { kind: 'event', change }),
  event: (state, { change }, ctx) => applyChange(state, change, ctx),
  copy: (state, { name, item, lease }, ctx) => fill(state, name, item, lease, ctx),
  flush: (state, { name }, ctx) => flush(state, name, ctx),
  *refresh(state, { request, name }, ctx) {
    yield* shared(state, name, () => fetch(state, request, name, ctx), ctx);
  },
};

export const commonCacheFields: Pick<
  Model<Caching>,
  'source' | 'measures' | 'sometimes' | 'monitor' | 'traits' | 'entries'
> = {
  source:
    'Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, §2 to §4; Vattani, Chierichetti and Lowenstein, ' +
    'Optimal Probabilistic Cache Stampede Prevention, VLDB 2015',
  measures,
  traits: cacheTraits(),
  entries: {
    get({ entries, unflushed }, key) {
      const name = entryNameOf(key);
      const buffered = unflushed?.get(name);
      if (buffered !== undefined) return { value: buffered.request.value ?? null };
      const entry = entries.inspect(name);
      return entry?.value.result.ok
        ? { value: entry.value.result.value, expiresIn: entry.expiresIn }
        : undefined;
    },
    // With versioned keys, another group knows which entry is current.
    isReadable: (params) => !hasPlainRatio(params) && params.invalidation !== 'versioned-keys',
    count: ({ entries }) => entries.count(),
  },
  sometimes: ({ leases }) => ['a read hits', leases && 'a fill has lost its lease'],
  monitor(group) {
    const buffers = new Map<NodeId, State['unflushed']>();
    return {
      after(node, { unflushed }) {
        if (unflushed !== undefined) buffers.set(node, unflushed);
        return undefined;
      },
      crashed(node) {
        const unflushed = [...(buffers.get(node)?.values() ?? [])];
        group.measure(
          'lost',
          unflushed.reduce((sum, { writes }) => sum + writes, 0),
        );
      },
    };
  },
};
