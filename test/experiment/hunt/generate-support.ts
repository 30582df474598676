/** Helpers for tests of generated scenarios: models with different fault tolerance, their scenarios, and fault effects. */

import { type Cases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import type { Selector } from '../../../src/language/selectors/selector.js';
import { type AnyModel, type Assumptions, defineModel } from '../../../src/model/index.js';
import type { AdminRequest, FaultKind } from '../../../src/model/model.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Hunting, Network, Scenario } from '../../../src/scenario/scenario.js';
import type { Fault } from '../../../src/sim/faults/index.js';
import { clientGroup, MS, nodeGroup, retrying, S, scenario } from '../../support/scenario.js';

const admin: readonly AdminRequest[] = [
  { f: 'transfer', of: 'leader' },
  { f: 'compact' },
  { f: 'change-membership', of: 'leader', nodesMin: 2 },
];

/** A minimal model in which the first node leads and every node responds. */
export const modelThat = (name: string, assumes: Assumptions | undefined, adminRequests = admin): AnyModel =>
  defineModel({
    name,
    about: 'Responds to every request.',
    source: 'none',
    leavesOut: 'everything',
    params: {},
    init: () => ({ requests: 0 }),
    on: {
      request(state, request, ctx) {
        state.requests += 1;
        ctx.ok(request, null);
      },
    },
    selectors: {
      leader: (nodes) =>
        nodes
          .filter(({ state }) => state !== undefined)
          .map(({ id }) => id)
          .slice(0, 1),
      follower: (nodes) =>
        nodes
          .filter(({ state }) => state !== undefined)
          .map(({ id }) => id)
          .slice(1),
    },
    admin: adminRequests,
    ...(assumes && { assumes: () => assumes }),
  }) as AnyModel;

/** A model that tolerates every fault, including the faults that are excluded by default. */
export const sturdy = modelThat('test/sturdy', { never: [] });
/** A model that declares no assumptions. */
export const silent = modelThat('test/silent', undefined);
/** A model that tolerates a clock drift of up to 0.1 %. */
export const punctual = modelThat('test/punctual', { never: ['clock-jump'], clockDriftMax: 1e-3 });

const FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'message-lost',
  'message-duplicated',
  'message-reordered',
  'message-altered',
  'clock-jump',
  'record-lost',
];

/** A model that tolerates no faults. */
export const frail = modelThat('test/frail', { never: FAULTS, clockDriftMax: 0 }, []);

/** For each kind of fault, a model that tolerates all kinds but that one. */
export const without = FAULTS.map(
  (faultKind) => [faultKind, modelThat(`test/without-${faultKind}`, { never: [faultKind] })] as const,
);

export const models: ReadonlyMap<string, AnyModel> = new Map(
  [sturdy, silent, punctual, frail, ...without.map(([, model]) => model)].map((model) => [model.name, model]),
);

/** The probability that the base network duplicates a message. */
export const TWICE = 1e-4;
const duplicating: Network = { ...scenario({}).network, duplicate: TWICE };

/** Five nodes of a model, and clients that call them. */
export const file = (model: AnyModel, parts: Partial<Scenario> = {}): Scenario =>
  scenario({
    duration: 4 * S,
    network: duplicating,
    nodes: [nodeGroup({ name: 'db', model: model.name, count: 5 })],
    clients: [
      clientGroup({
        name: 'app',
        target: 'db',
        count: 5,
        arrivals: { kind: 'poisson', rate: 40 },
        operations: [
          { f: 'read', weight: 0.5 },
          { f: 'write', weight: 0.3 },
          { f: 'cas', weight: 0.2 },
        ],
        keys: { kind: 'uniform', count: 5 },
        ...retrying(150 * MS, 500 * MS),
        until: 4 * S,
        maxOperations: 100,
      }),
    ],
    ...parts,
  });

export const casesOf = (of: Scenario, hunting: Partial<Hunting> = {}): Cases => ({
  variants: [of],
  hunting: { ...huntingOf(of), ...hunting },
});

/** Generates one scenario for each of the given number of seeds. */
export const generated = (cases: Cases, seeds: number, of = models): readonly Scenario[] =>
  Array.from({ length: seeds }, (_, i) => generateScenario(cases, of, `draw/${i}`));

/** The possible effects of a fault on nodes or messages, derived from its definition. */
export function faultsOf({ action }: Fault, { order, links }: Network): readonly FaultKind[] {
  switch (action.kind) {
    case 'partition':
      return ['message-lost'];
    case 'crash':
    case 'restart':
      return ['crash'];
    case 'pause':
    case 'slow':
    case 'delay':
      return ['pause'];
    case 'degrade': {
      const { loss = 0, duplicate = 0, corrupt = 0, checksum = true } = action.link;
      const { latency, bandwidth, order: own } = action.link;
      const inOrder = order === 'fifo' && links.every((link) => link.order === 'fifo') && own !== 'any';
      const moves = latency !== undefined || bandwidth !== undefined || own === 'any';
      return [
        ...(loss > 0 || (corrupt > 0 && checksum) ? ['message-lost' as const] : []),
        ...(corrupt > 0 && !checksum ? ['message-altered' as const] : []),
        ...(duplicate > 0 ? ['message-duplicated' as const] : []),
        ...(moves && !inOrder ? ['message-reordered' as const] : []),
      ];
    }
    case 'clock':
      return action.jump === 0 ? [] : ['clock-jump'];
    case 'disk':
      return action.corrupt > 0 ? ['record-lost'] : [];
    default:
      return [];
  }
}

/** Every selector in a fault, including nested ones. */
export function selectorsOf({ action }: Fault): readonly Selector[] {
  const of: (Selector | undefined)[] = [];
  if (action.kind === 'partition' || action.kind === 'hold') {
    const { shape } = action;
    if (shape.kind === 'split') of.push(shape.left, shape.right);
    else if (shape.kind === 'one-way') of.push(shape.from, shape.to);
    else of.push(shape.of);
  } else if (action.kind === 'request') of.push(action.node, action.nodes);
  else if (action.kind !== 'own') of.push(action.nodes);
  return of.flatMap((one) => (one === undefined ? [] : inside(one)));
}

function inside(selector: Selector): readonly Selector[] {
  switch (selector.kind) {
    case 'random':
    case 'majority':
    case 'minority':
      return [selector, ...inside(selector.of)];
    case 'others':
      return [selector, ...inside(selector.of), ...inside(selector.but)];
    case 'union':
      return [selector, ...selector.of.flatMap(inside)];
    default:
      return [selector];
  }
}
