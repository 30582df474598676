/** Proposes admission control for a service that crashes when it holds too many requests. */
import { allSteps, type Proposer, stepsOf } from '../../../src/plugin.js';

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
