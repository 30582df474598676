/** Turns a case in the notation of recorded.txt into an ordinary scenario, and runs it. */
import { httpOrigin } from '../../../../models/caching/http-origin.js';
import type { AnyModel } from '../../../../src/model/index.js';
import { run } from '../../../sim/calls/running.js';

const S = 1e9;
const stepsOf = (line: string) =>
  line.split('; ').map((step) => step.split(/:? /) as [string, string, ...string[]]);

const counted = (texts: readonly string[]) =>
  [...new Set(texts)]
    .map((text) => `${texts.filter((each) => each === text).length}*${text}`.replace(/^1\*/, ''))
    .join(' ');

function scenarioOf(tiers: string, responses: string, requests: string): string {
  const proxies = tiers.split(' > ').map((params, i, all) => {
    const origin = i === all.length - 1 ? 'origin' : `tier${i + 1}`;
    return `tier${i}: { model: caching/http-proxy, params: { upstream: ${origin}, ${params} } }`;
  });
  const faults = stepsOf(responses).map(([at, status, service, ...headers]) => {
    const how = status === 'close' ? 'close: true' : `status: ${status}, headers: [${headers}]`;
    return `{ at: ${at}s, respond: origin, service: ${service}, ${how} }`;
  });
  const clients = stepsOf(requests).map(([at, what], i) => {
    const count = Number.parseInt(what, 10);
    return `batch${i}: { target: tier${Number(what.endsWith('^'))}, operations: { ${count ? 'read' : what}: 100% },
      keys: uniform(1), timeout: 1min, arrivals: "trace([${Array(count || 1).fill(`${at}s`)}])" }`;
  });
  return `
duration: ${Number(stepsOf(requests).at(-1)![0]) + 30}s
network: { latency: 0.2ms }
nodes: { ${proxies}, origin: { model: caching/http-origin } }
clients: { ${clients} }
faults: [${faults}]`;
}

/** The times of the fetches, and the responses to each batch of requests. */
export function play(tiers: string, responses: string, requests: string): [string, string] {
  const fetches: string[] = [];
  const request: typeof httpOrigin.on.request = (state, message, ctx) => {
    if (message.f === 'read') fetches.push((ctx.wallClock() / S).toFixed(1));
    return httpOrigin.on.request(state, message, ctx);
  };
  const instrumented = { ...httpOrigin, on: { request } } as AnyModel;
  const { clients } = run(scenarioOf(tiers, responses, requests), { [httpOrigin.name]: instrumented });
  const results = clients.map(({ operations }) =>
    operations
      .toSorted((a, b) => a.completedAt! - b.completedAt!)
      .map(({ f, output, error, completedAt }) => {
        const what = error?.toString().replace('HTTP ', '') ?? `v${(Number(output) / 1000).toFixed(1)}`;
        return f === 'read' ? `${what}@${(completedAt! / S).toFixed(1)}` : '-';
      }),
  );
  return [counted(fetches), results.map(counted).join('; ')];
}

/** Whether two lines of results have the same counts and statuses, and times that differ by at most 0.1 s. */
export function agree(one: string, other: string): boolean {
  const [ours, theirs] = [one, other].map((line) => line.split('; ').map(expanded));
  const isNear = (a: number[], b: number[]) => a.every((metric, i) => Math.abs(metric - b[i]!) < 0.15);
  return (
    ours!.length === theirs!.length &&
    ours!.every(
      (batch, i) =>
        batch.length === theirs![i]!.length && batch.every((each, j) => isNear(each, theirs![i]![j]!)),
    )
  );
}

const expanded = (batch: string): number[][] =>
  batch
    .split(' ')
    .flatMap((word) => {
      const [text, count = 1] = word.split('*').reverse();
      return Array<number[]>(Number(count)).fill((text!.match(/[\d.]+/g) ?? []).map(Number));
    })
    .sort((a, b) => a[0]! - b[0]! || a[1]! - b[1]!);
