/** Reads `network`: the defaults of all links, and overrides. */

import type { Node } from '../../language/document.js';
import { LINK_KEYS, type Link } from '../../language/links/link.js';
import { readSettings, type Section, withoutUndefined } from '../../language/read-settings.js';
import { itemsOf, join } from '../../language/section.js';
import { checkSelector, type Groups } from '../../sim/declared-groups.js';
import type { ScenarioContext } from '../context.js';
import { LINK_RULE, type NETWORK } from '../keys/network.js';
import type { Network } from '../scenario.js';
import { reportInapplicable, reportNoEffect } from './no-effect.js';

/** Maximum number of overrides, because each message may have to check all of them. */
export const MOST_RULES = 1000;

/** Reads the network; `undefined` after an error. */
export function readNetwork(
  context: ScenarioContext,
  section: Section<typeof NETWORK>,
  groups: Groups,
): Network | undefined {
  const { node: at, complete } = section;
  reportInapplicable(context, section);
  const links = at('links');
  const items = itemsOf(context, links, 'network.links', '- { from: db/1, to: db/2, latency: 80ms }');
  if (items.length > MOST_RULES && links !== undefined)
    context.report(links, 'network.links', {
      expected: `at most ${MOST_RULES} links`,
      received: String(items.length),
      hint: undefined,
    });
  if (context.regions?.length === 0)
    for (const key of ['zoneLatency', 'zoneBandwidth', 'regionBandwidth', 'price'] as const)
      reportNoEffect(context, at(key), join('network', key), {
        needs: 'a scenario with regions',
        hint: `add regions at the top level of the file, or remove ${key}`,
        causes: ['regions'],
      });
  const link =
    complete && (Object.fromEntries(LINK_KEYS.map((key) => [key, complete[key]])) as unknown as Link);
  const rules = items
    .slice(0, MOST_RULES)
    .flatMap((item, index) => readRule(context, item, index, groups, link) ?? []);
  if (complete === undefined) return undefined;
  const { price: _, ...network } = complete;
  return { ...withoutUndefined(network), links: rules, ...(context.hasFormerNetwork && { isFormer: true }) };
}

function readRule(
  context: ScenarioContext,
  item: Node,
  index: number,
  groups: Groups,
  network: Link | undefined,
) {
  const path = join('network.links', index);
  const { values, node } = readSettings(context, item, path, LINK_RULE, item.offset);
  const { from, to, both, ...own } = values;
  for (const [key, selector] of [['from', from] as const, ['to', to] as const])
    if (selector !== undefined)
      checkSelector(
        context,
        selector,
        groups,
        { clients: true, roles: false },
        node(key) ?? item,
        join(path, key),
      );
  if (network === undefined || from === undefined || to === undefined || both === undefined) return undefined;
  return { ...network, ...(withoutUndefined(own) as Partial<Link>), from, to, both };
}
