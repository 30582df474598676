/**
 * A router that detects hot keys and applies a mitigation to them until their load has dropped.
 *
 * Requests are counted in a Count-Min sketch and a Space-Saving sketch. A key becomes hot when its share of requests
 * exceeds one threshold, and stays hot until the share falls below a lower threshold. The parameter `mitigation`
 * selects how hot keys are served. A copied key is not linearizable, because a read may see a write that has not yet
 * reached the copy that the next read uses. `cleanReads` prevents this, as in CRAQ.
 *
 * One node represents several router processes that agree on which keys are hot. Each process has its own cache and
 * coalesces its own reads.
 */

import type { Model, Monitor, MonitoredGroup } from '../../src/model/index.js';
import { defaultRules } from '../../src/model/index.js';
import { nodesIn, withinGroup } from '../kit/rule.js';
import { coolDown, merge } from './hot-keys/cool.js';
import { countRequest } from './hot-keys/detect.js';
import { params } from './hot-keys/params.js';
import { read } from './hot-keys/read.js';
import { type HotKeys, measures, RULES, type State, start } from './hot-keys/state.js';
import { write } from './hot-keys/write.js';

export const hotKeys: Model<HotKeys> = {
  name: 'partitioning/hot-keys',
  kind: 'proxy',
  about:
    'A router that detects hot keys with sketches, and mitigates them by splitting, copying, request coalescing or caching.',
  source:
    'Cormode & Muthukrishnan, Count-Min, 2005; Metwally et al., Space-Saving, 2005; Kleppmann, Designing ' +
    'Data-Intensive Applications, 2017, chapter 6, on skewed workloads; Nishtala et al., Scaling Memcache at ' +
    'Facebook, NSDI 2013; clean reads: Terrace & Freedman, Object Storage on CRAQ, USENIX ATC 2009',
  leavesOut:
    'Router processes always agree on which keys are hot. Shard failures are not handled: a write without' +
    ' a response may have taken effect. Versions come from the router’s clock.',
  params,
  traits: [defaultRules({ needsKeys: () => ({ result: 'the detection of hot keys' }) })],
  callees: ['named'],
  measures,
  rules: RULES,
  appliesWhen: {
    virtualNodes: { partitioner: ['ring'] },
    copies: { mitigation: ['split', 'copy'] },
    waitForCopies: { mitigation: ['copy'] },
    cleanReads: { mitigation: ['copy'] },
    ttl: { mitigation: ['near-cache'] },
    processes: { mitigation: ['coalesce', 'near-cache'] },
  },
  checkParams: ({ upstream, cleanReads, waitForCopies, copies }, groupsOf) => [
    withinGroup('copies', copies, nodesIn(groupsOf('upstream')), 'the number of shards'),
    upstream.length === 0 && {
      param: 'upstream',
      problem: 'a node group that uses the model partitioning/shard',
    },
    cleanReads &&
      !waitForCopies && {
        param: 'cleanReads',
        problem: 'false, unless waitForCopies is true (the router must know which copies are up to date)',
      },
  ],
  // After a restart, the router would not know which keys were hot or where their parts are.
  assumes: () => ({ never: ['crash', 'message-lost', 'message-altered', 'record-lost', 'clock-jump'] }),
  sometimes: ({ coldBelow, mitigation }) => [
    'a key is detected as hot',
    coldBelow > 0 && 'a key cools down',
    coldBelow > 0 && mitigation === 'split' && 'the parts of a key are merged',
  ],
  init: (_durable, ctx) => start(ctx),
  on: {
    *request(state, request, ctx) {
      // The first node represents all router processes.
      if (ctx.self !== ctx.members[0]) {
        ctx.redirect(request, ctx.members[0]);
        return;
      }
      const key = String(request.key);
      countRequest(state, key, ctx);
      if (ctx.kinds.kindOf(request.f) === 'write') yield* write(state, request, key, ctx);
      else yield* read(state, request, key, ctx);
    },
    fade(state, message, ctx) {
      coolDown(state, ctx);
      state.fade();
      ctx.setTimer(message, ctx.params.window);
    },
    *merge(state, { key }, ctx) {
      yield* merge(state, key, ctx);
    },
  },
  monitor,
};

/**
 * Measures the load of the shards behind a router, and checks that no read misses an acknowledged write. The check does
 * not apply to caches, coalesced reads and asynchronous copies.
 */
function monitor({ name, check, measure }: MonitoredGroup<HotKeys>): Monitor<HotKeys> {
  const states = new Set<State>();
  const before = { strict: 0, missed: 0 };
  return {
    after(node, state) {
      states.add(state);
      const { strict, missed } = state.reads;
      if (strict === before.strict) return undefined;
      const holds = missed === before.missed;
      Object.assign(before, { strict, missed });
      return check(
        RULES[0],
        holds,
        () =>
          `${name(node)} served a read that missed an acknowledged write (hot keys: ${[...state.hot.keys()].join(', ') || 'none'})`,
      );
    },
    ended() {
      for (const { requests, sent } of states) {
        if (requests === 0) continue;
        const loads = [...sent.values()];
        const total = loads.reduce((sum, load) => sum + load, 0);
        if (total > 0) measure('busiest', (Math.max(...loads) * loads.length) / total);
        measure('work', total / requests);
      }
    },
  };
}
