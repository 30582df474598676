/** Proposes idempotency keys for the services at which a message has its effects. */

import type { Proposer, Scenario } from '../../../src/plugin.js';
import { groupsCalledBy, reachedFrom } from '../../../src/plugin-private.js';
import { brokerTrait, pullerTrait } from '../contract.js';
import { forbidsDuplicates } from './observer.js';

export const honouredKeys: Proposer = (scenario) => {
  if (!scenario.expect.some((each) => each.kind === 'own' && forbidsDuplicates(each.of))) return [];
  const receivers = receiversIn(scenario);
  // A service that calls others can fail between such a call and the storing of its key.
  const services = receivers
    .filter((group) => group.params.idempotencyKeyTtl === 0 && groupsCalledBy(group).length === 0)
    .map(({ name }) => name);
  if (services.length === 0) return [];
  const names = services.join(' and ');
  const keys = {
    group: services[0]!,
    role: 'setting',
    against: ['safety'],
    subject: `the handling of idempotency keys at ${names}`,
    label: `let ${names} honour idempotency keys`,
    set: paramOf(services, 'idempotencyKeyTtl', '24h'),
  } as const;
  const stores = receivers.filter(({ params }) => params.inbox === false).map(({ name }) => name);
  if (stores.length === 0) return [keys];
  // A crash repeats every effect of a message, so neither change may suffice alone.
  const subject = `the handling of duplicates at ${[...services, ...stores].join(' and ')}`;
  const label = `${keys.label}, and give ${stores.join(' and ')} an inbox`;
  return [keys, { ...keys, subject, label, set: { ...keys.set, ...paramOf(stores, 'inbox', 'true') } }];
};

const paramOf = (groups: readonly string[], param: string, value: string) =>
  Object.fromEntries(groups.map((name) => [`nodes.${name}.params.${param}`, value]));

/** The groups that the work on a message can reach. */
function receiversIn({ nodes, families }: Scenario) {
  const sources = families
    .flatMap(({ models }) => models)
    .filter((model) => (brokerTrait.of(model) ?? pullerTrait.of(model)) !== undefined);
  const starts = nodes.filter(({ model }) => sources.some(({ name }) => name === model));
  return nodes.filter(({ name }) => starts.some((start) => reachedFrom(nodes, start.name).has(name)));
}
