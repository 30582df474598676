/** Replays a measurement: one node makes scripted calls under a policy, and the servers respond as scripted. */
import { expect } from 'vitest';
import type { Policy, Request } from '../../../../src/model/index.js';
import type { Failure } from '../../../../src/model/message.js';
import { type Ctx, modelOf } from '../../../support/world.js';
import { run } from '../running.js';

const MS = 1e6;

type Kind = 'ok' | 'silence' | Failure['kind'];
/** The scripted response of a server to one attempt. All times in this folder are in ms. */
export type ScriptedResponse =
  Kind | { readonly is: Kind; readonly after?: number; readonly retryAfter?: number };

export interface Call {
  /** The start time. If absent, the call starts when the previous call has ended. */
  readonly at?: number;
  readonly f?: string;
  readonly given?: Partial<Policy>;
  /** One response per attempt. The last one repeats. */
  readonly responses: readonly ScriptedResponse[] | ((server: number) => ScriptedResponse);
}

interface Setup {
  readonly servers?: number;
  readonly faults?: string;
  readonly seed?: number;
  /** The policy in the caller's code. */
  readonly given?: Partial<Policy>;
}

/**
 * Runs the calls. Returns, for each call, when its attempts arrived, at which servers (numbered from 1), the gaps
 * between attempts, and how and when the call ended.
 */
export function replay(
  policy: string,
  calls: readonly Call[],
  { servers = 1, faults = '', seed = 1, given }: Setup = {},
) {
  const seen = calls.map(() => ({
    sent: [] as number[],
    to: [] as number[],
    left: undefined as number | undefined,
    end: 'waiting',
    endedAt: Infinity,
  }));
  const nowOf = (ctx: Ctx) => Math.round(ctx.monotonicClock() / 1000) / 1000;
  const caller = modelOf(
    {
      request(_: unknown, request: Request, ctx: Ctx) {
        ctx.ok(request, null);
        for (const [i, { at }] of calls.entries())
          if (at !== undefined || i === 0) ctx.after(Math.round((at ?? 0) * MS), { kind: 'call', i });
      },
      *call(_: unknown, { i }: { i: number }, ctx: Ctx) {
        const result = yield* ctx.call(
          ctx.params.next,
          { f: calls[i]!.f ?? 'get', key: i },
          calls[i]!.given ?? given,
        );
        Object.assign(seen[i]!, { end: result.ok ? 'ok' : String(result.error), endedAt: nowOf(ctx) });
        if (i + 1 < calls.length && calls[i + 1]!.at === undefined) ctx.after(0, { kind: 'call', i: i + 1 });
      },
    },
    { params: { next: { kind: 'nodes', default: '', doc: 'The callee' } } },
  );
  const server = modelOf({
    *request(_: unknown, request: Request, ctx: Ctx) {
      const { responses } = calls[request.key as number]!;
      const { sent, to } = seen[request.key as number]!;
      const response =
        typeof responses === 'function' ? responses(ctx.self) : (responses[sent.length] ?? responses.at(-1)!);
      sent.push(nowOf(ctx));
      to.push(ctx.self);
      seen[request.key as number]!.left = request.left && request.left / MS;
      const { is, after = 0, retryAfter } = typeof response === 'string' ? { is: response } : response;
      if (after > 0) yield* ctx.sleep(after * MS);
      if (is === 'ok') ctx.ok(request, null);
      else if (is === 'reset') ctx.unknown(request, is, { kind: is });
      else if (is !== 'silence')
        ctx.fail(request, is, { kind: is, retryAfter: retryAfter && retryAfter * MS });
    },
  });
  run(
    `name: replay
duration: 3h
nodes:
  app: { model: caller, params: { next: api }, calls: { api: { ${policy} } } }
  api: { model: server, count: ${servers} }
network: { latency: 0s }
clients:
  start: { target: app, arrivals: closed(think=1ns), maxOperations: 1, operations: { go: 100% } }
faults: [ ${faults} ]`,
    { caller, server },
    String(seed),
  );
  return seen.map((call) => ({
    ...call,
    gaps: call.sent.slice(1).map((at, i) => Math.round(1000 * (at - call.sent[i]!)) / 1000),
  }));
}

/** Builds calls that each start when the previous one has ended. */
export const times = (count: number, ...responses: ScriptedResponse[]): Call[] =>
  Array(count).fill({ responses });

/** Schedules the calls at fixed intervals. */
export const every = (gap: number, calls: readonly Call[], from = 0): Call[] =>
  calls.map((call, i) => ({ ...call, at: from + i * gap }));

export const once = (policy: string, ...responses: ScriptedResponse[]) => replay(policy, [{ responses }])[0]!;

export const attempts = (policy: string, calls: readonly Call[]) =>
  replay(policy, calls).map(({ sent }) => sent.length);

/**
 * Expects the pauses of 300 failing calls to lie within the ranges, and to come within 5 % of both ends. A correct
 * policy misses a given end with probability 2e-7.
 */
export function expectPauses(
  policy: string,
  response: ScriptedResponse,
  ...ranges: (readonly [number, number])[]
): void {
  const calls = replay(policy, every(1, times(300, response)));
  expect(new Set(calls.map(({ gaps }) => gaps.length))).toEqual(new Set([ranges.length]));
  for (const [i, [least, most]] of ranges.entries()) {
    const pauses = calls.map(({ gaps }) => gaps[i]!);
    const margin = 0.05 * (most - least);
    expectWithin(Math.min(...pauses), least, least + margin);
    expectWithin(Math.max(...pauses), most - margin, most);
  }
}

export function expectWithin(value: number, least: number, most: number): void {
  expect(value).toBeGreaterThanOrEqual(least);
  expect(value).toBeLessThanOrEqual(most);
}
