/**
 * Simplifies the network: removes features one by one and exceptions, then makes latencies constant. The measure
 * selects those proposals that are simpler.
 */

import type { Link } from '../../../language/links/link.js';
import type { Network, Scenario } from '../../../scenario/scenario.js';
import { constantOf } from '../../../sim/faults/shrink/constants.js';
import type { ShrinkCandidate } from './step.js';

/** Each feature switched off. `any` order counts as off if all latencies are equal. */
const OFF: readonly (readonly [Partial<Link>, string])[] = [
  [{ loss: 0, duplicate: 0, corrupt: 0, checksum: true, bandwidth: Infinity }, 'no message is harmed'],
  [{ loss: 0 }, 'nothing is lost'],
  [{ duplicate: 0 }, 'nothing arrives twice'],
  [{ corrupt: 0 }, 'nothing is altered'],
  [{ checksum: true }, 'checksums'],
  [{ bandwidth: Infinity }, 'unlimited bandwidth'],
  [{ order: 'fifo' }, 'messages in order'],
  [{ order: 'any' }, 'messages in any order'],
];

export function* betterNetwork(scenario: Scenario): Iterable<ShrinkCandidate> {
  const { links } = scenario.network;
  const step = (network: Network, what: string): ShrinkCandidate => ({
    scenario: { ...scenario, network },
    what,
  });
  if (links.length > 1) yield step({ ...scenario.network, links: [] }, 'all links alike');
  for (const i of links.keys())
    yield step(
      { ...scenario.network, links: links.filter((_, at) => at !== i) },
      `without exception ${i + 1} of links`,
    );
  const latency = constantOf(scenario.network.latency);
  yield step({ ...scenario.network, latency, order: 'any' }, 'messages all take as long, in any order');
  for (const [off, what] of OFF) yield step({ ...scenario.network, ...off }, what);
  for (const [i, rule] of links.entries())
    for (const [off, what] of OFF)
      yield step(
        { ...scenario.network, links: links.with(i, { ...rule, ...off }) },
        `link ${i + 1}: ${what}`,
      );
}

export function* constantLatencies(scenario: Scenario): Iterable<ShrinkCandidate> {
  const { network, nodes, clients } = scenario;
  const latency = constantOf(network.latency);
  yield { scenario: { ...scenario, network: { ...network, latency } }, what: 'messages all take as long' };
  for (const [i, rule] of network.links.entries()) {
    const links = network.links.with(i, { ...rule, latency: constantOf(rule.latency) });
    yield { scenario: { ...scenario, network: { ...network, links } }, what: `link ${i + 1}: one latency` };
  }
  for (const [i, group] of nodes.entries()) {
    const disk = { ...group.disk, sync: constantOf(group.disk.sync) };
    const what = `${group.name}: syncs all take as long`;
    yield { scenario: { ...scenario, nodes: nodes.with(i, { ...group, disk }) }, what };
  }
  for (const [i, group] of clients.entries()) {
    if (group.arrivals.kind !== 'closed') continue;
    const arrivals = { ...group.arrivals, think: constantOf(group.arrivals.think) };
    const what = `${group.name}: always thinks as long`;
    yield { scenario: { ...scenario, clients: clients.with(i, { ...group, arrivals }) }, what };
  }
}
