/** Proposes changes to the way in which a service admits and orders its requests. */

import type { Proposer } from '../../../src/plugin.js';
import { allSteps, reachedFrom, stepsOf, withoutWindow } from '../../../src/plugin-private.js';
import { service } from '../service.js';

const LATENCIES = ['mean', 'quantile', 'max'];

/** Lets the operations that have a bound on their latency overtake the others in the queue for threads. */
export const urgentFirst: Proposer = ({ nodes, clients, expect }) => {
  const bounds = expect
    .map(withoutWindow)
    .flatMap((each) => (each.kind === 'bound' && LATENCIES.includes(each.metric.kind) ? each : []));
  return nodes.flatMap(({ name, model, params }) => {
    if (model !== service.name || params.threads === Infinity || params.discipline !== 'fifo') return [];
    const sent = clients
      .filter(({ target }) => reachedFrom(nodes, target).has(name))
      .flatMap(({ name: of, operations }) => operations.map(({ f }) => ({ of, f })));
    const bounded = sent.filter(({ of, f }) => bounds.some((b) => b.of === of && (b.operation ?? f) === f));
    const urgent = [...new Set(bounded.map(({ f }) => f))];
    if (urgent.length === 0 || sent.every(({ f }) => urgent.includes(f))) return [];
    return {
      group: name,
      role: 'setting',
      against: ['latency'],
      subject: `the order in which ${name} serves its requests`,
      label: `let ${name} serve ${urgent.join(', then ')} before its other operations, which then wait longer`,
      set: {
        [`nodes.${name}.params.discipline`]: 'priority',
        [`nodes.${name}.params.priorities`]: `[${urgent.join(', ')}]`,
      },
    };
  });
};

/** Admission control for a service that crashes when it holds too many requests. */
export const admissionControl: Proposer = ({ nodes }) =>
  nodes.flatMap((group) =>
    [...allSteps(stepsOf(group).flatMap(({ steps }) => steps))].flatMap((step) => {
      const crashes = [...allSteps([step])].some(({ kind }) => kind === 'crash for');
      if (step.kind !== 'if concurrency above' || !crashes) return [];
      const { name, params } = group;
      const { limit } = step as typeof step & { readonly limit: number };
      const threads = Math.min(Number(params.threads), limit);
      return {
        group: name,
        role: 'setting',
        against: ['errors', 'overload'],
        subject: `the number of requests that ${name} admits`,
        label: `admit at most ${limit} requests to each node of ${name}`,
        givesUp: 'requests that find the queue full',
        set: {
          [`nodes.${name}.params.threads`]: `${threads}`,
          [`nodes.${name}.params.queueLimit`]: `${limit - threads}`,
        },
      };
    }),
  );
