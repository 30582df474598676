/** Runs a small consumer group, and counts what it processed. */
import { deliveries } from '../../../models/messaging/plugin/observer.js';
import { resultOf } from '../../../src/analysis/observed.js';
import { evaluated } from '../../support/evaluated.js';
import type { Settings } from '../../support/small-scenario.js';

export const P = 'nodes.billing.params';

export const GROUP = `
name: consumers
question: What is processed?
duration: 30s
nodes:
  billing:
    model: streaming/consumer
    count: 2
    params: { log: kafka, sessionTimeout: 6s, operations: [ wait 25ms ] }
  kafka: { model: streaming/log, params: { topics: { orders: 4, retries: 1, dead: 1 } } }
network: { latency: 1ms }
clients:
  shop: { target: kafka, arrivals: constant(20/s), operations: { publish: 100% }, keys: uniform(20), until: 20s }
expect: [ at-least-once(billing), no-duplicates(billing), in-order(billing) ]
`;

/** `node` is a further node group, as in `db: { model: service }`. */
export function consumed(settings: Settings, node = '') {
  const text = GROUP.replace('network:', `  ${node}\nnetwork:`);
  const { record, verdicts, evaluations } = evaluated(text, settings);
  const { messages } = resultOf(record, deliveries).find(({ consumers }) => consumers.includes('billing'))!;
  const times = messages.map(({ deliveries }) => deliveries.filter(({ status }) => status === 'ok').length);
  return {
    record,
    verdicts,
    evaluations,
    messages,
    twice: times.filter((each) => each > 1).length,
    never: times.filter((each) => each === 0).length,
    count: (name: string) =>
      record.counters.reduce((sum, each) => sum + (each.name === name ? each.value : 0), 0),
    values: (key: string) =>
      record.measures.find((each) => each.group === 'billing' && each.key === key)!.values,
  };
}
