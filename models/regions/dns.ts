/** A DNS record with health checks. See docs/components/regions.md. */
import {
  type Context,
  change,
  type Duration,
  duration,
  forwards,
  type Model,
  nameService,
  withChanges,
} from '../../src/model/index.js';
import { shared } from '../kit/params.js';
import { routedDemand } from './routing/demand.js';
import { appliesWhen, checkParams, routingParams } from './routing/params.js';
import { createState, handlers, type Routing, route, type State, type Target } from './routing/record.js';

const GDNSD = 'gdnsd@3.8';
/** gdnsd forgets failed checks only after this many consecutive successful checks (`ok_thresh`). */
const GDNSD_OK_THRESHOLD = 10;

const definitions = {
  like: shared.like(['none', GDNSD], 'none'),
  ...routingParams('failover'),
  ttl: shared.ttl('60s', 'It applies to an address in a DNS cache'),
  negativeTtl: duration(
    '60s',
    'Time to live of a negative response. It applies to the answer that the name has no address (the SOA minimum)',
  ),
};

const params = withChanges(definitions, {
  ttl: [
    change.less('faults'),
    change.more(['latency', 'overload'], { ifStated: true, givesUp: 'a fast failover' }),
  ],
  negativeTtl: change.less('faults'),
});

interface Dns extends Omit<Routing, 'params'> {
  params: typeof params;
}

export const dns: Model<Dns> = {
  name: 'regions/dns',
  kind: 'balancer',
  about: 'A DNS record with health checks. It routes by priority, latency, geography, weight or key.',
  source: 'RFC 1035 and RFC 2308; measurements and the manual of gdnsd 3.8.1',
  leavesOut:
    'the time of a look-up, several addresses in one answer, health checks from several places, the propagation of a change between name servers, nginx’s rule that a variable never follows a name that also appears in a plain proxy_pass (set resolve: once for that)',
  params,
  follows: ['upstream'],
  callees: ['named'],
  like: { [GDNSD]: { check: 'request', checkTimeout: '5s', fall: 10, rise: 20, allDown: 'first' } },
  appliesWhen,
  checkParams,
  traits: [
    forwards({ to: ['upstream'] }),
    nameService({
      kind: 'authority',
      lookUp(state: State, query, ctx: Context<Dns>) {
        const target = route(state, query, ctx);
        return {
          group: target?.group,
          ttl: ttlOf(state, target, ctx),
          isPerKey: ctx.params.routing === 'key',
        };
      },
    }),
  ],
  demand: { request: routedDemand },
  init: (_durable, ctx) => createState(ctx, ctx.params.like === GDNSD ? GDNSD_OK_THRESHOLD : 1),
  on: handlers,
};

function ttlOf({ targets }: State, target: Target | undefined, { params: p }: Context<Dns>): Duration {
  if (target === undefined) return p.negativeTtl;
  if (p.routing === 'key') return 0;
  if (p.like !== GDNSD) return p.ttl;
  // gdnsd lowers the TTL to the earliest time at which the answer could change, but not below half the configured TTL.
  const checks = targets
    .slice(0, targets.indexOf(target) + 1)
    .flatMap(({ probes }) => probes.map(({ passing, against }) => (passing ? p.fall : p.rise) - against));
  return Math.min(p.ttl, Math.max(Math.floor(p.ttl / 2), Math.min(...checks) * p.checkInterval));
}
