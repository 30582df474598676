/** A record in front of two services, and a way to see the answers of a name. */
import { expect } from 'vitest';
import { type AnyModel, defineModel, SECOND } from '../../../src/model/index.js';
import { run } from '../../sim/places/support.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** The tolerance of the measurements, in seconds. */
export const TOLERANCE = 1.5;

export const NAMES = `
duration: 60s
nodes:
  www: { model: regions/dns, params: { upstream: [old, new], check: none, ttl: 5s, negativeTtl: 20s } }
  unbound: { model: regions/resolver, params: { like: unbound@1.17, upstream: www } }
  dnsmasq: { model: regions/resolver, params: { upstream: unbound } }
  old: { model: service }
  new: { model: service, params: { operations: [wait 50ms] } }
clients:
  users: { target: unbound, arrivals: constant(2/s), timeout: 2s }
`;

export const moveAt = (seconds: number) => `{ at: ${seconds}s, request: www, f: set-record, value: new }`;
export const GONE_FOR_7S =
  '[{ at: 12s, request: www, f: remove-record }, { at: 19s, request: www, f: restore-record }]';

export const seeds = (count: number) => Array.from({ length: count }, (_, i) => String(i + 1));

export const expectNear = (seconds: number, measured: number) =>
  expect(Math.abs(seconds - measured), `${seconds} s instead of ${measured} s`).toBeLessThanOrEqual(
    TOLERANCE,
  );

/** Asks the group `name` once a second. Times are in seconds. */
export function dig(name: string, set: Settings, seed = '1') {
  const answers: { at: number; group: string | undefined; ttl: number }[] = [];
  const model = defineModel({
    name: 'dig',
    about: '',
    source: '',
    leavesOut: '',
    params: {},
    init: () => null,
    on: {
      request(_state, request, ctx) {
        const control = ctx.controlPlane();
        const { group, ttl = 0 } = control.lookUp(name, { caller: ctx.self, key: undefined }) ?? {};
        answers.push({ at: control.now() / SECOND, group, ttl: ttl / SECOND });
        ctx.ok(request, null);
      },
    },
  });
  run(
    NAMES.replace('clients:', '  dig: { model: dig }\nclients:'),
    { 'clients.users.target': 'dig', 'clients.users.arrivals': 'constant(1/s)', ...set },
    new Map<string, AnyModel>([...models, ['dig', model]]),
    seed,
  );
  return answers;
}
