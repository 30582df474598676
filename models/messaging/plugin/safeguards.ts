/** The delivery guarantees that a remedy must not give up unnoticed. */
import type { Scenario } from '../../../src/plugin.js';
import { brokerTrait, pullerTrait } from '../contract.js';
import { queue } from '../queue.js';

/** A consumer can also lose a message on its way to a later stage, so each stage is checked from each broker. */
export function deliveryGuarantees({ nodes, families }: Scenario): string[] {
  const models = families.flatMap((family) => family.models);
  const typed = nodes.map(({ name, model }) => ({ name, model: models.find((each) => each.name === model) }));
  const brokers = typed.filter(({ model }) => brokerTrait.of(model) !== undefined);
  const stages = typed.filter(({ model }) => model === queue || pullerTrait.of(model) !== undefined);
  return stages.flatMap(({ name }) => [
    `at-least-once(${name})`,
    ...(stages.length > 1 ? brokers : [])
      .filter((broker) => broker.name !== name)
      .map((broker) => `at-least-once(${name}) from ${broker.name}`),
    `no-duplicates(${name})`,
  ]);
}
