/**
 * Interrupt: a fault that an event triggers. It hits a node right after the node has sent a message or taken a role.
 *
 * Many bugs need a fault within one step of a protocol, which a random time almost never hits.
 */
import type { Isolation } from '../../analysis/run-record.js';
import { chance, oneOf, spread, weighted } from '../../kernel/choose.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { distribution } from '../../language/distributions/setting.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Selector } from '../../language/selectors/selector.js';
import { selector } from '../../language/selectors/setting.js';
import { didYouMean, oneOf as listOf } from '../../language/suggest.js';
import type { Message, NodeId } from '../../model/message.js';
import { compileDraw } from '../world/draw.js';
import type { Rule } from '../world/network.js';
import type { Node } from '../world/node.js';
import { resolve, sample } from '../world/selector.js';
import type { World } from '../world/world.js';
import type { Active } from './action.js';
import type { Administrator } from './administrator.js';
import { crash, limitOf } from './crash.js';
import { downMaxField, isDown, withinLimit } from './down-limit.js';
import { type FaultKeyword, printNodes } from './fault.js';
import type { Cluster, Target } from './generate/cluster.js';
import { generateMessage, groupOf, nodeOf, union } from './generate/nodes.js';
import { generateTimeout, rounded } from './generate/times.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';
import { isNamed, messageName } from './message-names.js';
import { partition } from './partition.js';
import { pause } from './pause.js';
import { constantOf, weightOfDraw } from './shrink/constants.js';

const EFFECTS = ['crash', 'pause', 'isolate'] as const;
/** The interval at which held messages check whether their sender has recovered. */
const POLL: Duration = 5 * MILLISECOND;

export interface Interrupt extends OnNodes {
  readonly kind: 'interrupt';
  readonly sends: string | undefined;
  readonly becomes: Selector | undefined;
  readonly unsynced: boolean;
  readonly with: (typeof EFFECTS)[number];
  readonly lasting: Duration;
  readonly holding: Distribution | undefined;
  readonly reaching: number | undefined;
  readonly apart: Selector | undefined;
  readonly downMax: number | undefined;
}

/** An interrupt after a message, without any of the optional effects. */
export const interruptAt = (
  nodes: Selector,
  sends: string | undefined,
  effect: Interrupt['with'],
  lasting: Duration,
): Interrupt => ({
  kind: 'interrupt',
  nodes,
  sends,
  becomes: undefined,
  unsynced: false,
  with: effect,
  lasting,
  holding: undefined,
  reaching: undefined,
  apart: undefined,
  downMax: undefined,
});

const ofNodes = hitsNodes<Interrupt>({
  name: 'interrupt',
  about:
    'A node crashes, pauses or is isolated right after it has sent a given message or taken a given role.',
  example: 'interrupt: db, becomes: leader(db), with: crash, lasting: 1s',
  hits: 'The nodes to watch while the fault lasts. Only the first node that triggers the fault is hit, and only once.',
  fields: {
    sends: {
      kind: 'text',
      expected: 'the name of an operation or a message',
      optional: true,
      doc: 'Triggers the fault when a node sends this message: an operation, `reply`, or a message kind of the model.',
    },
    becomes: {
      ...selector(
        'Triggers the fault when a node sends its first message after it has begun to match this selector.',
      ),
      optional: true,
    },
    unsynced: {
      kind: 'flag',
      optional: true,
      doc: 'Whether a message triggers the fault only if the disk of its sender has unsynced writes.',
    },
    with: { kind: 'choice', options: EFFECTS, doc: 'What happens to the node.' },
    lasting: {
      kind: 'duration',
      positive: true,
      doc: 'How long the node stays down, paused or isolated. The node recovers earlier if the fault ends first.',
    },
    holding: {
      ...distribution(
        'duration',
        'Holds back the triggering message and the other messages of the same step. They are sent this long after the trigger. If the node crashed, the time counts from its recovery instead. Each receiver has its own random time.',
      ),
      optional: true,
    },
    reaching: {
      kind: 'count',
      min: 0,
      optional: true,
      doc: 'The number of random receivers that get the messages of that step. For the others they are lost, as if the node had failed while sending.',
    },
    apart: {
      ...selector(
        'Nodes that are cut off from the watched nodes until the trigger, so that they miss what led to it. From then until the fault ends, the other watched nodes are cut off instead, except the node that was hit. The returning nodes thus depend on what that node still knows. Callers in other groups reach both sides.',
      ),
      optional: true,
    },
    downMax: downMaxField,
  },
  oneOf: ['sends', 'becomes'],
  read: (
    { sends, becomes, unsynced = false, with: effect, lasting, holding, reaching, apart, downMax },
    nodes,
  ) =>
    effect === undefined || lasting === undefined
      ? undefined
      : ({
          kind: 'interrupt',
          nodes,
          sends,
          becomes,
          unsynced,
          with: effect,
          lasting,
          holding,
          reaching,
          apart,
          downMax,
        } as Interrupt),
  print: ({ sends, becomes, unsynced, with: effect, lasting, holding, reaching, apart, downMax }) => ({
    sends,
    becomes: becomes && printNodes(becomes),
    unsynced: unsynced || undefined,
    with: effect,
    lasting: durationNotation(lasting),
    holding: holding && printDistribution(holding),
    reaching,
    apart: apart && printNodes(apart),
    downMax,
  }),
  canHit: hasModel,
  hit: (world, nodes, action, draw, administrator) =>
    action.apart === undefined
      ? watch(world, ids(nodes), action, draw, administrator)
      : watchApart(world, ids(nodes), action, draw, administrator),
  isMarked: true,
  weight: 2,
  canDraw: (cluster, group) => effectsFor(cluster, group).length > 0,
  draw(choose, cluster, group) {
    const effect = weighted(choose, effectsFor(cluster, group));
    const { name, roles, sends } = group;
    const isByRole = roles.length > 0 && chance(choose, 0.15);
    const mayHold = !cluster.inOrder && !cluster.never.has('message-reordered');
    const isBrief = effect === 'crash' && chance(choose, 0.85);
    const lasting = isBrief
      ? spread(choose, MILLISECOND, 10 * MILLISECOND)
      : generateTimeout(choose, cluster, 0.3, 3);
    const high = rounded(generateTimeout(choose, cluster, isBrief && group.showsRecovery ? 0.02 : 0.3, 3));
    return {
      ...interruptAt(
        groupOf(group),
        isByRole ? undefined : generateMessage(choose, sends).name,
        effect,
        rounded(lasting),
      ),
      becomes: isByRole ? { kind: 'role', role: oneOf(choose, roles), group: name } : undefined,
      holding: mayHold && chance(choose, isBrief ? 0.9 : 0.6) ? { kind: 'uniform', low: 0, high } : undefined,
      reaching:
        !cluster.never.has('message-lost') && chance(choose, 0.7)
          ? Math.max(1, Math.floor(group.count / 2))
          : undefined,
      downMax: effect === 'crash' ? limitOf(group).downMax : undefined,
    };
  },
  *shrink(action) {
    yield { ...action, apart: undefined };
    yield { ...action, holding: undefined };
    yield { ...action, reaching: undefined };
    if (action.holding !== undefined) yield { ...action, holding: constantOf(action.holding) };
  },
  complexity: ({ holding, reaching, apart }) =>
    (reaching === undefined ? 200 : 201) +
    (apart === undefined ? 0 : 10) +
    (holding === undefined ? 0 : 1 + weightOfDraw(holding)),
});

export const interrupt: FaultKeyword<Interrupt> = {
  ...ofNodes,
  selectors: ({ nodes, becomes, apart }) => [nodes, becomes, apart].filter((each) => each !== undefined),
  withSelectors: (action, other) => ({
    ...ofNodes.withSelectors(action, other),
    becomes: action.becomes && other(action.becomes),
    apart: action.apart && other(action.apart),
  }),
};

const OF_EFFECT = { crash, pause, isolate: partition };
const WEIGHTS = { crash: 6, pause: 1, isolate: 2 };

/**
 * Whether a hunt may interrupt the group with this effect. An interrupt only chooses the time of a crash, a pause or a
 * partition, so `kinds` allows it by naming that fault. If `kinds` names none of the three, `interrupt` allows them all.
 */
export function mayInterrupt(cluster: Cluster, group: Target, effect: Interrupt['with']): boolean {
  const isListed = ({ name }: { readonly name: string }) => cluster.allowed.includes(name);
  const kind = OF_EFFECT[effect];
  const isAllowed = Object.values(OF_EFFECT).some(isListed) ? isListed(kind) : isListed(ofNodes);
  return isAllowed && !group.never.has('interrupt') && group.sends.length > 0 && kind.canDraw(cluster, group);
}

const effectsFor = (cluster: Cluster, group: Target) =>
  EFFECTS.filter((effect) => mayInterrupt(cluster, group, effect)).map(
    (effect) => [WEIGHTS[effect], effect] as const,
  );

/** Isolates the nodes of `apart` until the trigger, and then the other nodes except the one that was hit. */
function watchApart(
  world: World,
  nodes: readonly NodeId[],
  action: Interrupt,
  draw: Stream,
  administrator: Administrator,
): Active | undefined {
  const apart = resolve(world, action.apart!, draw);
  if (apart.length === 0) return undefined;
  const watched = nodes.filter((id) => !apart.includes(id));
  const all = [...watched, ...apart];
  const isolations: Isolation[] = [];
  let cut: Active | undefined;
  const rejoin = () => {
    cut?.end();
    isolations.push({ ...isolations.pop()!, to: world.kernel.now });
  };
  const isolate = (ids: readonly NodeId[]) => {
    const [side, peers] = [ids, all.filter((id) => !ids.includes(id))].map((each) =>
      each.map((id) => world.nodes[id]!),
    ) as [Node[], Node[]];
    const shape = {
      kind: 'split',
      left: union(side.map(selectorOf)),
      right: union(peers.map(selectorOf)),
    } as const;
    cut = partition.inject(world, { kind: 'partition', shape }, draw, administrator);
    isolations.push({
      nodes: side.map(({ name }) => name),
      peers: peers.map(({ name }) => name),
      from: world.kernel.now,
      to: undefined,
    });
  };
  isolate(apart);
  const active = watch(world, watched, action, draw, administrator, (hit) => {
    rejoin();
    isolate(watched.filter((id) => id !== hit));
  });
  // The node that was hit comes first. The fault has an effect from its beginning, even if it is never triggered.
  const affected = () => (active.nodes.length === 0 ? apart : [...new Set([...active.nodes, ...all])]);
  return {
    get nodes() {
      return affected();
    },
    unit: 'nodes interrupted or isolated',
    affected: () => affected().length,
    left: () => active.left?.(),
    isolations: () => isolations,
    end() {
      active.end();
      rejoin();
    },
  };
}

/** Watches the messages of the nodes. The node that triggers the fault finishes its current step before it is hit. */
function watch(
  world: World,
  watched: readonly NodeId[],
  action: Interrupt,
  draw: Stream,
  administrator: Administrator,
  onHit?: (node: NodeId) => void,
): Active {
  const { kernel, network } = world;
  const triggers = triggerOf(world, action, draw);
  const delay = action.holding && compileDraw(action.holding).bind(() => draw);
  const later = kernel.handler((_a, _b, run) => (run as () => void)());
  kernel.describe(later, { describe: () => 'fault: interrupt' });
  const holds: Rule[] = [];
  let candidate: Node | undefined;
  let effect: Active | undefined;
  let from: Instant | undefined;
  let to: Instant | undefined;
  let isOver = false;

  const endEffect = () => {
    if (effect === undefined || to !== undefined) return;
    to = kernel.now;
    effect.end();
    mark(`${action.with} ends`);
  };
  const mark = (text: string) =>
    action.with !== 'crash' && world.trace?.mark(candidate!.id, kernel.now, text);
  const hit = () => {
    if (isOver) return;
    const own = holdForSome(world, rule.held.splice(0), action.reaching ?? Infinity, draw);
    holds.push(...own);
    network.rules.push(...own);
    const node = candidate!;
    const release = () => {
      if (isOver) return;
      if (delay !== undefined && isDown(world, node))
        kernel.schedule(kernel.now + POLL, later, 0, 0, release);
      else
        for (const hold of own)
          kernel.schedule(kernel.now + (delay?.() ?? 0), later, 0, 0, () => network.lift(hold));
    };
    effect = inject(world, action, candidate!, draw, administrator);
    // Another fault may have hit the node first. This fault then waits for the next trigger.
    if (effect === undefined) candidate = undefined;
    else {
      from = kernel.now;
      mark(action.with);
      network.lift(rule);
      onHit?.(node.id);
      kernel.schedule(kernel.now + action.lasting, later, 0, 0, endEffect);
    }
    if (own.length > 0) release();
  };
  const rule: Rule = {
    action: 'hold',
    affected: 0,
    held: [],
    blocks(sender, _to, message) {
      // Messages that another fault had held back also reach this code, long after they were sent.
      if (message === undefined || !watched.includes(sender) || !world.isRunning(sender)) return false;
      const node = world.nodes[sender]!;
      if (candidate === undefined && triggers.matches(sender, message)) {
        if (withinLimit(world, [node], action.downMax).length === 0) return false;
        candidate = node;
        kernel.postNow(later, 0, 0, hit);
      }
      return (delay ?? action.reaching) !== undefined && candidate === node;
    },
  };
  network.rules.push(rule);
  return {
    get nodes() {
      return effect === undefined ? [] : [candidate!.id];
    },
    unit: 'nodes interrupted',
    affected: () => (effect === undefined ? 0 : 1),
    whyIdle: triggers.whyIdle,
    period: () => (from === undefined ? undefined : { from, to }),
    left: () => effect?.left?.(),
    end() {
      isOver = true;
      endEffect();
      for (const each of [rule, ...holds]) network.lift(each);
    },
  };
}

/** Keeps holding the messages for `reaching` receivers, with one rule for each, and discards the other messages. */
function holdForSome({ network }: World, messages: Rule['held'], reaching: number, draw: Stream): Rule[] {
  const byReceiver = Map.groupBy(messages, ({ to }) => to);
  const reached = sample([...byReceiver.keys()], reaching, draw);
  return [...byReceiver].flatMap(([receiver, held]) => {
    const hold: Rule = { action: 'hold', blocks: () => false, affected: 0, held: [...held] };
    if (reached.includes(receiver)) return hold;
    network.discard(hold);
    return [];
  });
}

function triggerOf(world: World, { sends, becomes, unsynced }: Interrupt, draw: Stream) {
  const seen = new Set<string>();
  let hasMatched = false;
  const matching = new Set(becomes && resolve(world, becomes, draw));
  const isNew = (node: NodeId, role: Selector): boolean => {
    const did = matching.delete(node);
    if (resolve(world, role, draw).includes(node)) matching.add(node);
    return matching.has(node) && !did;
  };
  return {
    matches(node: NodeId, message: Message): boolean {
      seen.add(messageName(message));
      const isMatch =
        (becomes !== undefined && isNew(node, becomes)) || (sends !== undefined && isNamed(message, sends));
      hasMatched ||= isMatch;
      return isMatch && (!unsynced || world.nodes[node]!.disk.pendingWrites() > 0);
    },
    whyIdle(): string {
      if (seen.size === 0) return 'its nodes sent no message while it was active';
      if (hasMatched && unsynced) return 'its nodes had no unsynced writes when they sent the message';
      if (sends === undefined) return 'none of its nodes took the role while it was active';
      const hint = didYouMean(sends, seen);
      return `the messages that its nodes sent while it was active were named ${listOf([...seen].sort())}${hint ? `; ${hint}` : ''}`;
    },
  };
}

const selectorOf = ({ id, group }: Node): Selector => nodeOf(group, group.members.indexOf(id) + 1);

function inject(world: World, action: Interrupt, node: Node, draw: Stream, administrator: Administrator) {
  const nodes = selectorOf(node);
  const { downMax } = action;
  if (action.with === 'pause') return pause.inject(world, { kind: 'pause', nodes }, draw, administrator);
  return action.with === 'crash'
    ? crash.inject(
        world,
        { kind: 'crash', nodes, disk: undefined, ...(downMax && { downMax }) },
        draw,
        administrator,
      )
    : partition.inject(
        world,
        { kind: 'partition', shape: { kind: 'isolate', of: nodes } },
        draw,
        administrator,
      );
}
