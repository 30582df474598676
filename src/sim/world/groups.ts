/**
 * Creates the nodes of a group: names, clocks, disks and parameters, each with its own random streams.
 *
 * Nodes with a model are down until the world starts them.
 */

import { objectList } from '../../kernel/collect.js';
import type { Stream } from '../../kernel/random.js';
import { isZero, quantile } from '../../language/distributions/index.js';
import { FIRST_VERSION } from '../../model/control-plane.js';
import { enqueues } from '../../model/extensions.js';
import type { NodeId } from '../../model/message.js';
import type { AnyModel } from '../../model/model.js';
import type { OperationKinds } from '../../model/operations.js';
import type { MeasuresSpec } from '../../model/params.js';
import type { Policy } from '../../model/policy.js';
import { type Placement, placesOfNodes } from '../places/placement.js';
import { type Clock, createClock } from './clock.js';
import { type ContextPort, NodeContext } from './context.js';
import type { WorldCore } from './core.js';
import { createDisk, NO_DISK } from './disk.js';
import { compileDraw } from './draw.js';
import { handlersOf } from './handlers.js';
import type { ClockSettings, DiskSettings } from './hardware.js';
import { createInbox } from './inbox.js';
import { copyName, type Group, type Node, nodeName, type Receiver } from './node.js';
import { SERVER_DEFAULTS } from './server-connections.js';
import { withPersisted } from './snapshot.js';

export interface GroupOptions {
  readonly name: string;
  readonly count: number;
  readonly model?: AnyModel | undefined;
  readonly placement?: Placement | undefined;
  /** Creates the parameters of one node. Called after the nodes of all groups have their ids. */
  readonly params?: (node: NodeId, name: string) => unknown;
  readonly prepared?: Group['prepared'];
  readonly preparedLater?: unknown;
  readonly isWarm?: boolean;
  readonly copiesRecords?: boolean;
  readonly leader?: Group['leader'];
  /** Measures in addition to those of the model. */
  readonly measures?: MeasuresSpec | undefined;
  /** The model's measures that an expectation refers to. */
  readonly bounded?: readonly string[];
  /** The model's `sometimes` conditions for these parameters. */
  readonly conditions?: readonly string[];
  readonly clock?: ClockSettings;
  readonly disk?: Partial<DiskSettings>;
  readonly requested?: Group['requested'];
  readonly connections?: Group['connections'] | undefined;

  /** Call policies of its nodes, by callee. */
  readonly calls?: Readonly<Record<string, Partial<Policy>>>;
  /** The message handler for nodes without a model. */
  readonly receive?: Receiver;
}

export function createGroup(
  { name, model, ...options }: GroupOptions,
  members: readonly NodeId[],
  { monitor, checked }: Pick<Group, 'monitor' | 'checked'>,
  world: { readonly kinds: OperationKinds; readonly byOperation: boolean },
): Group {
  return {
    name,
    members,
    model,
    handlers: model === undefined ? objectList() : handlersOf(model, world.kinds),
    hasClasses: world.byOperation && model?.resources !== undefined,
    enqueues: enqueues.of(model) === true,
    monitor,
    checked,
    requested: options.requested ?? { cpu: undefined, memory: undefined },

    calls: options.calls ?? {},
    prepared: options.prepared,
    preparedLater: options.preparedLater,
    isWarm: options.isWarm ?? false,
    copiesRecords: options.copiesRecords ?? false,
    leader: options.leader,
    onRead: undefined,
    peerMessages: 0,
    promotions: [],
    connections: options.connections ?? SERVER_DEFAULTS,
    changes: undefined,
    restarts: undefined,
    responses: undefined,
    addCopy: undefined,
  };
}

/** Adds the nodes of a group to the world, in the order of their numbers. */
export function addNodes(
  world: ContextPort & Pick<WorldCore, 'topology' | 'network'>,
  group: Group,
  options: GroupOptions,
): void {
  const { topology, nodes } = world;
  const places = options.placement && placesOfNodes(options.placement, topology!.regions, options.count);
  const add = nodeFactory(world, group, options);
  group.members.forEach((id, i) => {
    add(id, nodeName(group.name, i + 1), places && topology!.sites.get(places[i]!));
  });
  const addCopy = ({ id, name, site }: Node) => {
    add(id, copyName(name), site);
    return nodes.at(-1)!;
  };
  group.addCopy = addCopy;
}

/** Returns a function that adds one node, with the next free id. */
function nodeFactory(world: ContextPort, group: Group, options: GroupOptions) {
  const disk = { ...NO_DISK, ...options.disk };
  const sync = compileDraw(disk.sync);
  const clock = compileClock(options.clock);
  const hasModel = group.model !== undefined;
  return (identity: NodeId, name: string, site: Node['site']): void => {
    const id = world.nodes.length;
    if (world.topology !== undefined) world.network.sites.push(site?.index ?? 0);
    const ctx = new NodeContext(world, id, group.members, identity);
    const syncTime = sync.bind(() => world.stream(`disk/${name}`));
    const node: Omit<Node, 'persisted'> = {
      // Every request reads the first fields, so they share a line of the processor's cache.
      plain: !hasModel,
      fullSpeed: true,
      incarnation: 0,
      listener: undefined,
      requests: 0,
      state: undefined,
      ctx,
      id,
      name,
      group,
      receive: options.receive,
      site,
      mode: hasModel ? 'down' : 'up',
      isHonest: true,
      outages: 0,
      silence: undefined,
      exists: true,
      isListed: true,
      version: FIRST_VERSION,
      startedAt: -0,
      clock: clock(() => world.stream(`clock/${name}`)),
      disk: createDisk(syncTime, disk),
      cpu: undefined,
      memory: undefined,
      gc: undefined,
      processes: undefined,
      edges: new Map(),
      lastEdge: undefined,
      stations: undefined,
      held: undefined,
      inbox: createInbox(),
      delay: undefined,
      failing: [],
      pauses: 0,
      pausedAt: -0,
      slowBy: [],
      slowness: 1,
      // Initialise with -0, so that V8 stores these fields as doubles from the start (see `clock.ts`).
      worked: -0,
      workedAt: -0,
      frozen: [],
      counters: new Map(),
      tracked: new Map(),
      taken: { sessions: 0 },
    };
    world.nodes.push(withPersisted(node));
    ctx.attach();
    if (hasModel && options.params !== undefined) ctx.params = options.params(id, name);
  };
}

/** Returns a function that creates a node's clock with a random offset and drift, each with a random sign. */
function compileClock(spec: ClockSettings | undefined): (stream: () => Stream) => Clock {
  if (spec === undefined || (isZero(spec.offset) && isZero(spec.drift))) return () => createClock(0, 0);
  const offset = compileDraw(spec.offset);
  const drift = quantile(spec.drift);
  return (stream) => {
    const draw = stream();
    const sign = () => (draw() < 0.5 ? -1 : 1);
    const ahead = sign() * offset.of(draw());
    return createClock(ahead, sign() * drift(draw()));
  };
}
