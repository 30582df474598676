/** A model of the broadcast in Maelstrom's chapter on performance. It passes each new message to all neighbours but its sender. */
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { loadScenario } from '../../../../src/host/testing/load.js';
import { defineModel } from '../../../../src/model/index.js';
import { SERVER_MESSAGES } from '../../../../src/model/maelstrom.js';
import { statisticsOf } from '../../../../src/scenario/expectations/workload-statistics.js';
import { type TopologyName, topologyOf } from '../../../../src/sim/programs/maelstrom/topology.js';

function modelOf(topology: TopologyName, count: number) {
  const neighbours = topologyOf(
    topology,
    Array.from({ length: count }, (_, id) => String(id)),
  );
  const add = ({ seen }, { message, from }, ctx) => {
    if (seen.has(message)) return;
    seen.add(message);
    for (const to of neighbours[ctx.self].map(Number).filter((id) => id !== from)) {
      ctx.count(SERVER_MESSAGES);
      ctx.send(to, { kind: 'pass', message });
    }
  };
  return defineModel({
    name: 'flood',
    about: 'A broadcast without acknowledgements.',
    source: 'doc/03-broadcast/02-performance.md of jepsen-io/maelstrom',
    leavesOut: 'retries',
    params: {},
    init: () => ({ seen: new Set() }),
    on: {
      pass: add,
      request(state, request, ctx) {
        if (request.f === 'read') return ctx.ok(request, { type: 'read_ok', messages: [...state.seen] });
        add(state, request.value, ctx);
        ctx.ok(request, { type: 'broadcast_ok' });
      },
    },
  });
}

/** `rest` has the keys `duration`, `clients` and `expect`. */
export const flood = (topology: TopologyName, count: number, rest: string) =>
  loadScenario(
    `nodes: { n: { model: ./flood.js, count: ${count} } }
network: { latency: 100ms, links: [{ from: app, to: n, latency: 0ms }] }
${rest}`,
    { models: { './flood.js': modelOf(topology, count) } },
  );

export function statisticsIn({ scenario, models }: ReturnType<typeof flood>): Record<string, number> {
  const { record } = simulate(scenario, models, { seed: '1' });
  return Object.fromEntries(
    statisticsOf(scenario.clients[0], record).map(({ name, value }) => [name, value]),
  );
}
