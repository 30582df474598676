/**
 * Degrades the latency, loss or bandwidth of links, either between some nodes and all others or between two sets of
 * nodes.
 */
import { chance, oneOf } from '../../kernel/choose.js';
import { put } from '../../kernel/collect.js';
import { drawFrom, hashOf, mix } from '../../kernel/hash.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { LINK_KEYS, LINK_OVERRIDES, type Link, printLink } from '../../language/links/link.js';
import { durationNotation, percentNotation } from '../../language/quantity-format.js';
import type { Partition as Shape } from '../../language/selectors/partition.js';
import type { Selector } from '../../language/selectors/selector.js';
import { selector } from '../../language/selectors/setting.js';
import { compilePartialLink, type Override } from '../world/network.js';
import { resolve } from '../world/selector.js';
import type { World } from '../world/world.js';
import type { Action } from './action.js';
import { type FaultKeyword, type FaultPreset, printNodes } from './fault.js';
import { generateLink, linkProperties } from './generate/links.js';
import { generateTargets, groupOf } from './generate/nodes.js';
import { hitsNodes, ids, type OnNodes } from './hits-nodes.js';
import { isNamed, messageName } from './message-names.js';
import { constantOf, weightOfDraw } from './shrink/constants.js';
import { weightOfSelector } from './shrink/selectors.js';

/** The fault applies only in a random `share` of the periods of each link, or of each kind of message on each link. */
interface Flapping {
  readonly period: Duration;
  readonly share: number;
  readonly perKind: boolean;
}

export interface Degrade extends OnNodes {
  readonly kind: 'degrade';
  /** The other end of the links; all other nodes if `undefined`. */
  readonly to?: Selector | undefined;
  readonly link: Partial<Link>;
  /** If set, only messages with this name are affected. */
  readonly message?: string | undefined;
  readonly flapping?: Flapping | undefined;
}

const statedIn = (link: Partial<Link>): readonly (keyof Link)[] =>
  LINK_KEYS.filter((key) => link[key] !== undefined);

const only = (link: Partial<Link>, keep: (key: keyof Link) => boolean): Partial<Link> =>
  Object.fromEntries(
    statedIn(link)
      .filter(keep)
      .map((key) => [key, link[key]]),
  );

/** The probability that a generated fault affects only the links between two groups that call each other. */
const ONE_EDGE = 0.5;

const preset = (label: string, link: Partial<Link>): FaultPreset<Degrade> => ({
  label,
  isOfLink: true,
  needs: 'messages',
  action: (nodes, to) => ({ kind: 'degrade', nodes, to, link }),
});

const ofNodes = hitsNodes<Degrade>({
  name: 'degrade',
  isScaleFree: true,
  about:
    'Degrades the network links of these nodes. If `to` is set, only their links to the nodes in `to` are affected.',
  example: 'degrade: db/1, loss: 10%',
  hits: 'Nodes whose links are degraded.',
  hitsClients: true,
  fields: {
    to: {
      ...selector('The nodes at the other end of these links. Defaults to all other nodes.'),
      optional: true,
    },
    message: {
      kind: 'text',
      expected: 'the name of an operation or a message',
      optional: true,
      doc: 'Affects only these messages: an operation, `reply`, or a message kind of the model. By default all messages are affected.',
    },
    ...LINK_OVERRIDES,
    flapping: {
      kind: 'duration',
      positive: true,
      optional: true,
      doc: 'Divides time into periods of this length, and degrades each direction of each link in a random share of them.',
    },
    share: {
      kind: 'ratio',
      max: 1,
      optional: true,
      doc: 'With `flapping`, the share of the periods in which a link is degraded. The default is 50%.',
    },
    perKind: {
      kind: 'flag',
      optional: true,
      doc: 'With `flapping`, whether each kind of message has its own periods.',
    },
  },
  oneOf: LINK_KEYS,
  read: ({ to, message, flapping, share = 0.5, perKind = false, ...values }, nodes) => ({
    kind: 'degrade',
    nodes,
    link: only(values as Partial<Link>, () => true),
    ...(to !== undefined && { to: to as Selector }),
    ...(typeof message === 'string' && { message }),
    ...(flapping !== undefined && { flapping: { period: flapping, share, perKind } as Flapping }),
  }),
  print: ({ to, message, link, flapping }) => ({
    to: to && printNodes(to),
    message,
    ...printLink(link),
    ...(flapping && {
      flapping: durationNotation(flapping.period),
      share: percentNotation(flapping.share),
      perKind: flapping.perKind || undefined,
    }),
  }),
  canHit: () => true,
  hit(world, nodes, { to, message: name, link, flapping }, draw) {
    const hit = new Set(ids(nodes));
    const far = to && new Set(resolve(world, to, draw));
    const applies: Override['applies'] = (a, b, message) =>
      (name === undefined || isNamed(message, name)) &&
      ((hit.has(a) && (far?.has(b) ?? true)) || (hit.has(b) && (far?.has(a) ?? true)));
    const override: Override = {
      applies: flapping === undefined ? applies : inPeriods(world, applies, flapping, draw),
      link: compilePartialLink(link),
      affected: 0,
      arrives: 0,
      transferring: 0,
    };
    const { overrides } = world.network;
    overrides.push(override);
    return {
      nodes: ids(nodes),
      unit: 'messages on degraded links',
      affected: () => override.affected,
      settledAt: () => Math.max(override.arrives, override.transferring > 0 ? world.kernel.now : 0),
      end: () => {
        overrides.splice(overrides.indexOf(override), 1);
      },
    };
  },
  presets: [
    preset('Cut link', { loss: 1 }),
    preset('Lossy link', { loss: 0.1 }),
    preset('Slow link', { latency: { kind: 'constant', value: 100 * MILLISECOND } }),
  ],
  weight: 2,
  canDraw: (cluster, { isOffline }) => !isOffline && linkProperties(cluster).length > 0,
  draw(choose, cluster, group, moment) {
    const drawn: Degrade = {
      kind: 'degrade',
      nodes: generateTargets(choose, group, moment, 0.15),
      link: generateLink(choose, cluster),
    };
    const { edges } = group;
    return edges.length > 0 && chance(choose, ONE_EDGE)
      ? { ...drawn, to: groupOf({ name: oneOf(choose, edges) }) }
      : drawn;
  },
  *shrink(action) {
    const { link, nodes, to } = action;
    yield cut({ kind: 'isolate', of: nodes });
    if (to !== undefined) {
      yield cut({ kind: 'split', left: nodes, right: to });
      yield cut({ kind: 'one-way', from: nodes, to });
      yield cut({ kind: 'one-way', from: to, to: nodes });
      yield { ...action, to: undefined } as Degrade;
    }
    if (action.flapping !== undefined) yield { ...action, flapping: undefined };
    const stated = statedIn(link);
    if (stated.length > 1) {
      for (const key of stated) yield { ...action, link: only(link, (other) => other === key) };
      for (const key of stated) yield { ...action, link: only(link, (other) => other !== key) };
    }
    if (link.latency !== undefined) yield { ...action, link: { ...link, latency: constantOf(link.latency) } };
  },
  complexity: ({ link, flapping }) =>
    (flapping === undefined ? 100 : 101) +
    2 * statedIn(link).length +
    (link.latency === undefined ? 0 : weightOfDraw(link.latency)),
});

/** Restricts an override to a random share of the periods. The periods of different links are not aligned. */
function inPeriods(
  { kernel }: World,
  applies: Override['applies'],
  { period, share, perKind }: Flapping,
  draw: Stream,
): Override['applies'] {
  const seed = Math.floor(draw() * 0x7fffffff);
  const kinds = new Map<string, number>();
  return (from, to, message) => {
    if (!applies(from, to, message)) return false;
    const name = messageName(message);
    const kind = perKind ? (kinds.get(name) ?? put(kinds, name, mix(seed, hashOf(name)))) : seed;
    const link = mix(kind, from * 0x10000 + to);
    return drawFrom(link, Math.floor(kernel.now / period + drawFrom(link, -1))) < share;
  };
}

const cut = (shape: Shape): Action => ({ kind: 'partition', shape }) as Action;

export const degrade: FaultKeyword<Degrade> = {
  ...ofNodes,
  selectors: ({ nodes, to }) => (to === undefined ? [nodes] : [nodes, to]),
  withSelectors: (action, other) => ({
    ...ofNodes.withSelectors(action, other),
    ...(action.to && { to: other(action.to) }),
  }),
  complexity: (action) => ofNodes.complexity(action) + (action.to ? weightOfSelector(action.to) : 0),
};
