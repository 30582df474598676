/** Reads `network`: the defaults of all links, and overrides. */

import type { Node } from '../../language/document.js';
import type { Link } from '../../language/links/link.js';
import { itemsOf, join, readFields } from '../../language/section.js';
import { checkSelector, type Groups } from '../../sim/declared-groups.js';
import type { ScenarioContext } from '../fields.js';
import type { Network } from '../scenario.js';
import { reportNoEffect } from './no-effect.js';

/** Maximum number of overrides, because each message may have to check all of them. */
const MOST_RULES = 1000;

/** Reads the network; `undefined` after an error. */
export function readNetwork(
  context: ScenarioContext,
  node: Node | undefined,
  groups: Groups,
): Network | undefined {
  const section = node ?? ({ kind: 'map', entries: [], offset: 0 } as const);
  const { values, node: at } = readFields(
    context,
    section,
    'network',
    context.fields.network,
    section.offset,
  );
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
  const { zoneLatency, zoneBandwidth, regionBandwidth } = values;
  const network = asLink(values);
  const rules = items
    .slice(0, MOST_RULES)
    .map((item, index) => readRule(context, item, index, groups, network));
  return network === undefined
    ? undefined
    : {
        ...network,
        ...(zoneLatency !== undefined && { zoneLatency }),
        ...(zoneBandwidth !== undefined && { zoneBandwidth }),
        ...(regionBandwidth !== undefined && { regionBandwidth }),
        links: rules.filter((rule) => rule !== undefined),
      };
}

function readRule(
  context: ScenarioContext,
  item: Node,
  index: number,
  groups: Groups,
  network: Link | undefined,
) {
  const path = join('network.links', index);
  const { values, node } = readFields(context, item, path, context.fields.linkRule, item.offset);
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
  const link = asLink({
    ...network,
    ...Object.fromEntries(Object.entries(own).filter(([, v]) => v !== undefined)),
  });
  return link === undefined ? undefined : { ...link, from, to, both };
}

/**
 * Builds a link with its keys in a fixed order. Returns `undefined` if a key is missing, which has already been
 * reported.
 */
function asLink(values: { readonly [K in keyof Link]?: Link[K] | undefined }): Link | undefined {
  const { latency, loss, duplicate, corrupt, checksum, order, bandwidth } = values;
  if (latency === undefined || loss === undefined || duplicate === undefined || corrupt === undefined)
    return undefined;
  if (checksum === undefined || order === undefined || bandwidth === undefined) return undefined;
  return { latency, loss, duplicate, corrupt, checksum, order, bandwidth };
}
