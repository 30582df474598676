/** A balancer in front of servers a, b, c, … on a network without latency, with requests at given times. */
import { expect } from 'vitest';
import type { CallResult, Policy, Request } from '../../../src/model/index.js';
import { run } from '../../sim/calls/running.js';
import { type Ctx, modelOf } from '../../support/world.js';

const S = 1e9;
const LETTERS = 'abcdefghij';

/** Times are in seconds. */
export interface Sent {
  readonly at: number;
  /** The service time of the request. The default is 0. */
  readonly takes?: number;
  /** The time until which the server holds the request. */
  readonly until?: number;
  readonly f?: string;
  readonly key?: number;
  readonly client?: number;
  readonly priority?: number;
  readonly policy?: Partial<Policy>;
}

export interface Setup {
  readonly servers?: number;
  /** Further servers, in the group `spare`. */
  readonly spare?: number;
  /** The number of balancers, which the client calls in turn. */
  readonly workers?: number;
  readonly faults?: readonly string[];
  readonly latency?: string;
  /** How a server treats a request or check, if it does not simply respond. */
  readonly behave?: (server: string, now: number) => 'error' | 'hang' | 'no' | number | false;
}

export interface Seen {
  /** The servers that got the request, and `!` if the client got an error. */
  path: string;
  at: number;
  took?: number;
  status?: string;
  error?: string;
}

export function balance(params: string, requests: readonly Sent[], setup: Setup = {}) {
  const { servers = 3, spare = 1, workers = 1, faults = [], latency = '0ms', behave } = setup;
  const seen = requests.map(({ at }): Seen => ({ path: '', at }));
  const checks: string[] = [];
  const server = modelOf({
    *request(_: unknown, request: Request, ctx: Ctx) {
      const letter = LETTERS[ctx.self]!;
      const now = ctx.wallClock() / S;
      const { takes = 0, until = 0 } = requests[request.value as number] ?? {};
      if (request.f === 'health') checks.push(`${letter} ${now.toFixed(1)}`);
      else seen[request.value as number]!.path += letter;
      const how = behave?.(letter, now);
      // Simulates a service whose database is down.
      if (how === 'error') return ctx.fail(request, 'connection refused');
      if (how === 'no') return ctx.no(request, 'sold out');
      const time = how === 'hang' ? Infinity : Math.max(takes, until - now, how || 0);
      if (time === Infinity) return;
      yield* ctx.sleep(Math.round(time * S));
      ctx.ok(request, null);
    },
  });
  const balancers = Array.from({ length: workers }, (_, i) => servers + spare + i);
  const user = modelOf(
    {
      *send(_: unknown, { n }: { n: number }, ctx: Ctx) {
        const { at, f = 'get', key = 0, policy } = requests[n]!;
        const result: CallResult = yield* ctx.call(
          balancers,
          { f, key, value: n },
          { timeout: Infinity, ...policy },
        );
        Object.assign(seen[n]!, { took: Number((ctx.wallClock() / S - at).toFixed(4)), status: 'ok' });
        if (!result.ok)
          Object.assign(seen[n]!, {
            path: `${seen[n]!.path}!`,
            status: result.status,
            error: String(result.error),
          });
      },
    },
    {
      init(_: unknown, ctx: Ctx) {
        // A call inherits its priority from the request in the message.
        for (const [n, { at, client = 0, priority }] of requests.entries())
          if (ctx.members[client] === ctx.self)
            ctx.after(Math.round(at * S), {
              kind: 'send',
              n,
              request: { id: -n, session: n, sequence: 1, operationSeed: n, priority },
            });
      },
    },
  );
  const record = run(
    `
duration: ${Math.ceil(Math.max(...requests.map(({ at }) => at))) + 25}s
nodes:
  s: { model: server, count: ${servers} }
  spare: { model: server, count: ${spare} }
  lb: { model: traffic/load-balancer, count: ${workers}, params: { ${params.includes('upstream:') ? '' : 'upstream: s,'} ${params} } }
  user: { model: user, count: ${Math.max(...requests.map(({ client = 0 }) => client)) + 1} }
  aside: { model: service }
clients: { nobody: { target: aside, arrivals: constant(1/s), maxOperations: 1 } }
network: { latency: ${latency} }
faults: [${faults.map((fault) => `{ ${fault} }`).join(', ')}]`,
    { server, user },
  );
  const paths = seen.map(({ path }) => path || '.');
  return {
    seen,
    checks,
    imbalance: record.measures[0]!.values,
    paths: paths.join(' '),
    order: paths.join(''),
    times: seen.map(({ took }) => took),
    /** Pairs of a time and the new number of servers in rotation. */
    rotation: record.series.slice(1).map(({ at, value }) => [Number((at / S).toFixed(2)), value] as const),
    /** The fraction of the requests sent between `from` and `to` that reached the given server. */
    share(letter: string, from = 0, to = Infinity) {
      const within = seen.filter(({ at }) => at >= from && at < to);
      return within.filter(({ path }) => path.includes(letter)).length / within.length;
    },
  };
}

/** Requests `gap` seconds apart, from 0.5 s unless `at` is given. */
export const every = (gap: number, count: number, each: Partial<Sent> = {}): Sent[] =>
  Array.from({ length: count }, (_, i) => ({ ...each, at: (each.at ?? 0.5) + i * gap }));

export const atOnce = (count: number, each: Partial<Sent> = {}): Sent[] => every(0, count, each);

/** One request for each of the keys from 0. */
export const keys = (count: number, at = 0.5): Sent[] =>
  atOnce(count, { at }).map((sent, key) => ({ ...sent, key }));

/** Requests of which `inFlight` are in progress at a time. */
export const overlapping = (inFlight: number, count: number): Sent[] =>
  every(0.01, count, { takes: 0.01 * inFlight - 0.005 });

export const countOf = (letter: string, text: string): number => text.split(letter).length - 1;

export function expectWithin(value: number | undefined, least: number, most: number): void {
  expect(value).toBeGreaterThanOrEqual(least);
  expect(value).toBeLessThanOrEqual(most);
}

/** Asserts that an observed fraction matches its probability, at a significance level of 0.001. */
export function expectShare(share: number, probability: number, draws: number): void {
  const margin = 3.3 * Math.sqrt((probability * (1 - probability)) / draws);
  expectWithin(share, probability - margin, probability + margin);
}

export const command = (at: number, verb: string, server: number): string =>
  `at: ${at}s, request: lb, f: ${verb}-server, nodes: s/${server}`;

/**
 * Plays a script, one step every 10 ms, and returns the paths of its requests.
 *
 * - `r` sends a request, `h` sends a request that the server holds, and `f3` finishes request 3.
 * - `xb` crashes server b, and `ob` restarts it.
 * - `-b` disables server b, `+b` enables it, and `b=4` sets its weight.
 */
export function play(params: string, weights: readonly number[], script: string): string {
  const steps = script.split(' ').flatMap((word) => (/^[rh]+$/.test(word) ? [...word] : [word]));
  const requests: Sent[] = [];
  const faults: string[] = [];
  for (const [i, step] of steps.entries()) {
    const at = (i + 1) / 100;
    const server = LETTERS.indexOf(step[step[1] === '=' ? 0 : 1]!) + 1;
    if (step === 'r') requests.push({ at });
    else if (step === 'h')
      requests.push({ at, until: (steps.indexOf(`f${requests.length}`) + 1) / 100 || Infinity });
    else if (step[1] === '=')
      faults.push(`at: ${at}s, request: lb, f: set-weight, value: { s/${server}: ${step.slice(2)} }`);
    else if (/^[+-]/.test(step)) faults.push(command(at, step[0] === '+' ? 'enable' : 'disable', server));
    else if (/^[xo]/.test(step))
      faults.push(`at: ${at}s, ${step[0] === 'x' ? 'crash' : 'restart'}: s/${server}`);
  }
  const hasQueue = params.includes('haproxy') && params.includes('maxConnections');
  const timeouts = hasQueue ? 'queueTimeout: 1h, timeout: 1h' : 'timeout: 1h';
  return balance(`${params}, weights: [${weights}], ${timeouts}`, requests, {
    servers: weights.length,
    faults,
  }).paths;
}
