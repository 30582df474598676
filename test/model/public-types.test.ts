/** Tests the public types of models: `npm run check` fails if a line that is marked as an error compiles. */
import { expect, test } from 'vitest';
import {
  type Context,
  choice,
  count,
  defineModel,
  duration,
  type Model,
  messages,
  nodes,
  type Request,
  share,
} from '../../src/model/index.js';

const params = { keep: duration('1s', 'how long an answer is kept'), mode: choice(['a', 'b'], 'a', 'which') };

interface Cache {
  params: typeof params;
  state: { answers: number };
  messages: Request | { readonly kind: 'expired'; readonly key: string };
  measures: 'hit' | 'age';
  resources: 'server';
  conditions: 'an answer expires';
  rules: 'fresh';
}

const cache: Model<Cache> = {
  name: 'cache',
  about: '',
  source: '',
  leavesOut: '',
  params,
  measures: { hit: share('reads answered from the cache'), age: duration('age of an answer') },
  resources: () => ({ server: { servers: 1, queueLimit: 1 } }),
  sometimes: ['an answer expires'],
  rules: ['fresh'],
  checkParams: ({ keep }) => (keep > 0 ? [] : [{ param: 'keep', problem: 'more than 0' }]),
  assumes: ({ mode }) => (mode === 'a' ? { goneMax: 0 } : {}),
  init: () => ({ answers: 0 }),
  on: {
    request(state, request, ctx) {
      state.answers += 1;
      ctx.measure('hit', state.answers > 1);
      ctx.setTimer({ kind: 'expired', key: String(request.key) }, ctx.params.keep);
      ctx.serve('server', 1, undefined);
      ctx.ok(request, null);
    },
    expired: (_state, _message, ctx) => ctx.sometimes('an answer expires'),
  },
  monitor: ({ check }) => ({
    after: (_, { answers }) => check('fresh', answers >= 0, () => 'less than none'),
  }),
};

/** Never called: its lines are only compiled. */
const misspelt = (ctx: Context<Cache>): readonly unknown[] => [
  // @ts-expect-error: a misspelt parameter
  ctx.params.kept,
  // @ts-expect-error: a misspelt measure
  ctx.measure('hits', true),
  // @ts-expect-error: a misspelt resource
  ctx.serve('sever', 1, undefined),
  // @ts-expect-error: a misspelt resource, in a process
  ctx.work('sever', 1),
  // @ts-expect-error: a misspelt condition
  ctx.sometimes('an answer expired'),
  // @ts-expect-error: a misspelt message kind
  ctx.setTimer({ kind: 'expires', key: 'k' }, 1),
];

const declaredWrongly: Partial<Model<Cache>>[] = [
  // @ts-expect-error: a measure without a declaration
  { measures: { hit: share('…') } },
  // @ts-expect-error: a misspelt resource
  { resources: () => ({ sever: { servers: 1, queueLimit: 1 } }) },
  // @ts-expect-error: a misspelt condition
  { sometimes: ['an answer expired'] },
  // @ts-expect-error: a misspelt rule
  { monitor: ({ check }) => ({ after: () => check('fish', true, () => '') }) },
  // @ts-expect-error: a misspelt parameter in checkParams
  { checkParams: () => [{ param: 'kept', problem: '' }] },
  // @ts-expect-error: a misspelt parameter in assumes
  { assumes: ({ kept }) => ({ goneMax: Number(kept) }) },
  // @ts-expect-error: a value that the parameter does not have
  { assumes: ({ mode }) => ({ goneMax: mode === 'c' ? 1 : 0 }) },
  // @ts-expect-error: a message without a handler
  { on: { request: () => undefined } },
];

/** Without explicit types, all names are inferred from the declarations. */
const inferred = defineModel({
  name: 'desk',
  about: '',
  source: '',
  leavesOut: '',
  params: { servers: count(1, 'how many serve') },
  measures: { hit: share('hits'), length: count('length of the queue') },
  resources: ({ servers }) => ({ desk: { servers, queueLimit: 1 } }),
  sometimes: ['somebody waits'],
  init: () => ({ seen: 0 }),
  on: {
    request(state, request, ctx) {
      state.seen += ctx.params.servers;
      ctx.measure('hit', true);
      ctx.serve('desk', 1, undefined);
      ctx.sometimes('somebody waits');
      // @ts-expect-error: a misspelt parameter
      state.seen += ctx.params.server;
      // @ts-expect-error: a misspelt measure
      ctx.measure('hits', true);
      // @ts-expect-error: a misspelt resource
      ctx.serve('disk', 1, undefined);
      // @ts-expect-error: a misspelt condition
      ctx.sometimes('somebody waited');
      ctx.ok(request, request.f);
    },
  },
});

/** An unknown outcome cannot be reported as a definite failure. */
defineModel({
  name: 'proxy',
  about: '',
  source: '',
  leavesOut: '',
  params: { next: nodes('the callee') },
  init: () => ({}),
  on: {
    *request(_state, request, ctx) {
      const result = yield* ctx.call(ctx.params.next, request);
      if (result.ok) ctx.ok(request, result.value);
      // @ts-expect-error: the call may have taken effect
      else ctx.fail(request, result.error);
    },
  },
});

test('a measure is a parameter without a default', () => {
  expect(cache.measures).toEqual({
    hit: { kind: 'share', doc: 'reads answered from the cache' },
    age: { kind: 'duration', doc: 'age of an answer' },
  });
  expect(inferred.measures?.length).toEqual({ kind: 'count', doc: 'length of the queue' });
  expect(params.keep.default).toBe('1s');
  expect([misspelt.length, declaredWrongly.length]).toEqual([1, 8]);
});

test('messages and conditions are written once', () => {
  const voter = defineModel({
    name: 'voter',
    about: '',
    source: '',
    leavesOut: '',
    params: {},
    messages: messages<{ kind: 'vote'; term: number }>(),
    sometimes: ['a vote arrives'],
    init: () => ({ term: 0 }),
    on: {
      request(state, _request, ctx) {
        ctx.broadcast({ kind: 'vote', term: state.term });
        // @ts-expect-error: a message without its field
        ctx.broadcast({ kind: 'vote' });
      },
      vote(state, { term }, ctx) {
        state.term = term;
        ctx.sometimes('a vote arrives');
      },
    },
  });
  const declared: Partial<Model<{ params: typeof params; state: null }>> = {
    sometimes: ['any'],
    rules: ['any'],
  };
  expect([voter.sometimes, declared.sometimes]).toEqual([['a vote arrives'], ['any']]);
});
