/**
 * Reads the key `nodes`, and the outlines of the client groups.
 *
 * Reads all names first, so that parameters, clients, links and faults can refer to any group.
 */

import type { Currency } from '../../analysis/cost.js';
import { isOwnKeys } from '../../analysis/history/own-keys.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import type { Entry, Node } from '../../language/document.js';
import { readSettings, type Section, withoutUndefined } from '../../language/read-settings.js';
import { createParseContext, entriesOf, isNull, join, quoted } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import { resizes } from '../../model/control-plane.js';
import { type DeliveryLimit, delivers, limitsDeliveries, startsOperations } from '../../model/extensions.js';
import type { AnyModel } from '../../model/model.js';
import type { OperationKinds } from '../../model/operations.js';
import type { ParamSpec } from '../../model/params.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { regionsOf } from '../../sim/places/placement.js';
import type { Operation } from '../../sim/steps/call-graph.js';
import { checkSteps, OTHER } from '../../sim/steps/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { keyClassesOf } from '../../sim/workload/key-classes.js';
import { batchProblems } from '../batches.js';
import { groupsCalledBy, groupsNamed } from '../called-groups.js';
import type { ScenarioContext } from '../context.js';
import type { Describe } from '../defaults/operations.js';
import { CLIENT } from '../keys/client.js';
import { NODE } from '../keys/node.js';
import { TOTAL_MAX } from '../keys/shared.js';
import { stepsOf } from '../node-group.js';
import { checkPlacement, readClientPlacement, readPlacement } from '../places/placement.js';
import { checkFit } from '../pods/machines.js';
import { readPod } from '../pods/read.js';
import { sketchMemory } from '../pods/read-memory.js';
import { resourceHints } from '../pods/resource-hints.js';
import { billedAmountsOf } from '../price.js';
import type { NodeGroup } from '../scenario.js';
import { fieldsFor, MISPLACED, readCalls } from './calls.js';
import { readConnections } from './connections.js';
import { readFiles } from './files.js';
import { checkForwardingLoops, deliveriesIn, forwardersIn, serversBehind } from './forwarding.js';
import { readClientKeys } from './key-classes.js';
import { completeGroups, readLifecycle } from './lifecycle.js';
import { checkDriver, type KnownModels, readEnv, readModel, readProtocol } from './model.js';
import { reportInapplicable } from './no-effect.js';
import { readParams, visible } from './params.js';
import { readPrice, type TrafficPrices } from './price.js';
import { withScript } from './script.js';
import { withSessions } from './sessions.js';
import { readNodeSizes } from './sizes.js';
import { readWorkload, sentAs, summaryOf, type Workload } from './transactions.js';
import { readVersions, versionNames } from './versions.js';
import { withWorkload } from './workload.js';

/** Hints for client keys that earlier versions accepted. */
const FORMER = {
  route: 'route has been renamed to balance',
  retryAfter:
    'replace { timeout: 1s, retryAfter: 100ms } with { timeout: 100ms, attempts: unlimited, deadline: 1s }',
};

/** Names with a special meaning in selectors. */
const TAKEN: readonly string[] = ['all'];

type NodeSection = Section<typeof NODE>;
export type ClientSection = Section<typeof CLIENT>;

/** Groups as in the file, before references to other groups are resolved. */
export interface Sketch {
  readonly groups: Groups;
  readonly kinds: OperationKinds;
  readonly nodes: readonly { readonly entry: Entry; readonly section: NodeSection; readonly path: string }[];
  readonly clients: readonly {
    readonly entry: Entry;
    readonly section: ClientSection;
    readonly path: string;
    readonly operations: ClientGroup['operations'] | undefined;
    readonly transactions: Workload['transactions'];
    readonly keys: ClientGroup['keys'] | undefined;
  }[];
}

export function sketchGroups(
  context: ScenarioContext,
  nodes: Node | undefined,
  clients: Node | undefined,
  { kinds, ...known }: KnownModels & { readonly kinds: OperationKinds },
  at: number,
): Sketch {
  const groups = new Map<string, Group>();
  const nodeEntries = nodes === undefined ? [] : entriesOf(context, nodes, 'nodes', 'node groups by name');
  const clientEntries =
    clients === undefined ? [] : entriesOf(context, clients, 'clients', 'client groups by name');
  if (nodes === undefined || isNull(nodes) || (nodes.kind === 'map' && nodes.entries.length === 0))
    context.reportAt(nodes?.offset ?? at, 'nodes', {
      expected: 'at least one node group',
      received: 'nothing',
      hint: 'such as nodes: { db: { model: consensus/raft, count: 5 } }',
    });
  const sketchedNodes = nodeEntries.map((entry) => {
    const path = join('nodes', entry.key);
    const hints = resourceHints(entry.value, known.models);
    const section = readSettings(context, entry.value, path, NODE, entry.keyOffset, hints);
    const model = readModel(context, section, path, known, entry.keyOffset);
    const accepted = namedOperations(section, model);
    addGroup(context, groups, entry, path, {
      kind: 'nodes',
      count: section.values.count,
      model,
      placement: readPlacement(
        context,
        { node: section.node('placement'), path, keyOffset: entry.keyOffset },
        model,
      ),
      versions: versionNames(section),
      memory: sketchMemory(section),
      operations: accepted && kinds.extend(accepted),
      target: undefined,
      object: undefined,
      history: undefined,
    });
    return { entry, section, path };
  });
  const describe = describerOf(context, sketchedNodes, clientEntries, groups, { kinds, ...known });
  const sketchedClients = clientEntries.map((entry) =>
    sketchClients(context, entry, groups, { kinds, ...known }, describe),
  );
  completeGroups(context, sketchedNodes, groups);
  checkTotal(context, 'nodes', sketchedNodes, groups);
  checkTotal(context, 'clients', sketchedClients, groups);
  return { groups, kinds, nodes: sketchedNodes, clients: sketchedClients };
}

/**
 * Gives access to the parameters of node groups while the clients are being read. Parameters may refer to any group, so
 * all groups are outlined once more for this purpose. Errors are reported later.
 */
function describerOf(
  context: ScenarioContext,
  nodes: Sketch['nodes'],
  clients: readonly Entry[],
  ofNodes: Groups,
  known: KnownModels & { readonly kinds: OperationKinds },
): Describe {
  const silent = { ...context, ...createParseContext(context, []), ignored: [] };
  const groups = new Map(ofNodes);
  let isOutlined = false;
  return (name) => {
    if (!isOutlined) {
      for (const entry of clients) sketchClients(silent, entry, groups, known, () => undefined);
      completeGroups(silent, nodes, groups);
      isOutlined = true;
    }
    const model = groups.get(name)?.model;
    const node = nodes.find(({ entry }) => entry.key === name)?.section.node('params');
    const params = model && readParams(silent, node, `nodes.${name}.params`, model, groups, name, 0);
    return params && { model, params };
  };
}

/** Reads the outline of a client group, and adds it to `groups`. */
function sketchClients(
  context: ScenarioContext,
  entry: Entry,
  groups: Map<string, Group>,
  { kinds, ...known }: KnownModels & { readonly kinds: OperationKinds },
  describe: Describe,
): Sketch['clients'][number] {
  const path = join('clients', entry.key);
  const fields = withSessions(entry.value, withScript(entry.value, fieldsFor(entry.value, CLIENT)));
  const section = readSettings(
    context,
    entry.value,
    path,
    withWorkload(entry.value, groups, fields),
    entry.keyOffset,
    {
      ...FORMER,
      ...MISPLACED,
    },
  );
  const { operations, transactions } = readWorkload(context, section, path, groups, describe);
  checkDriver(context, section, path, known);
  const names = operations?.map(({ f }) => f);
  const keys = readClientKeys(context, section, path);
  const placement = readClientPlacement(context, {
    node: section.node('placement'),
    path,
    keyOffset: entry.keyOffset,
  });
  const regions = placement && regionsOf(placement, context.regions!);
  addGroup(context, groups, entry, path, {
    kind: 'clients',
    count: section.node('count') === undefined && placement ? placement.places.length : section.values.count,
    placement,
    regions: regions && regions.length > 1 ? regions : undefined,
    model: undefined,
    operations: names,
    checkedAs: names?.map((f) => kinds.kindOf(f)),
    target: section.values.target,
    object: section.values.object,
    keyClasses: keyClassesOf(
      { keys, transactions, script: section.node('script'), schedule: section.node('schedule') },
      context.keyClasses,
    ),
    workload: section.values.workload,
    hasSessions: section.node('sessions') !== undefined,
    hasOwnKeys: isOwnKeys(section.values.keys),
    history: section.values.history,
    script: section.node('script') && (section.values.script ?? []),
    transactions: summaryOf(transactions),
  });
  return { entry, section, path, operations, transactions, keys };
}

/** Reports the largest group if the groups together would not fit in memory. */
function checkTotal(
  context: ScenarioContext,
  kind: keyof typeof TOTAL_MAX,
  sketched: readonly { readonly entry: Entry; readonly path: string }[],
  groups: Groups,
): void {
  const sizeOf = ({ entry }: (typeof sketched)[number]) => groups.get(entry.key)?.count ?? 0;
  const total = sumOf(sketched, sizeOf);
  if (total <= TOTAL_MAX[kind]) return;
  const { entry, path } = greatest(sketched, sizeOf)!;
  context.reportAt(entry.keyOffset, path, {
    expected: `at most ${TOTAL_MAX[kind]} ${kind} in all groups together`,
    received: String(total),
    hint: 'simulate one cell or shard of the system, with its share of the load',
  });
}

/** Returns the operations that a group accepts, according to its model or its steps. `undefined` means any operation. */
function namedOperations(section: NodeSection, model: AnyModel | undefined): readonly string[] | undefined {
  const params = section.node('params');
  if (model?.operations !== undefined) return Object.keys(model.operations);
  if (model === undefined || params?.kind !== 'map') return undefined;
  const specs: Readonly<Record<string, ParamSpec>> = model.params;
  const steps = params.entries.find(({ key }) => specs[key]?.kind === 'steps')?.value;
  const names = steps?.kind === 'map' ? steps.entries.map(({ key }) => key) : [OTHER];
  return names.includes(OTHER) ? undefined : names;
}

function addGroup(
  context: ScenarioContext,
  groups: Map<string, Group>,
  entry: Entry,
  path: string,
  group: Omit<Group, 'name'>,
): void {
  const name = entry.key;
  const report = (expected: string, hint: string | undefined): void =>
    context.reportAt(entry.keyOffset, path, { expected, received: quoted(name), hint });
  if (!NAME.test(name))
    report('a name that starts with a letter and has only letters, digits, - and _', undefined);
  else if (TAKEN.includes(name)) report('another name', `${name} is reserved for selecting every node`);
  else if (groups.has(name)) report('a unique name', `${name} is already a node group`);
  else groups.set(name, { name, ...group });
}

/** Reads the node groups, and returns the groups that have no errors. */
export function readNodes(
  context: ScenarioContext,
  sketch: Sketch,
  traffic: TrafficPrices,
): readonly NodeGroup[] {
  let currency: Currency | undefined;
  const nodes = sketch.nodes.flatMap(({ entry, section, path }) => {
    const at = entry.keyOffset;
    reportInapplicable(context, section);
    const model = sketch.groups.get(entry.key)?.model;
    if (model === undefined) return [];
    const params = readParams(
      context,
      section.node('params'),
      join(path, 'params'),
      model,
      sketch.groups,
      entry.key,
      at,
    );
    const { code, model: name = code } = section.values;
    const count = sketch.groups.get(entry.key)!.initialCount ?? section.values.count;
    const env = readEnv(context, section, path, sketch.groups);
    const lifecycle = readLifecycle(context, { entry, section, path }, sketch.groups);
    const pod = params && readPod(context, section, path, { model, params });
    const price = readPrice(context, section.part('price'), {
      model,
      billed: params && billedAmountsOf({ ...pod, params }),
      currency,
      traffic,
    });
    currency ??= price?.currency;
    const caller = { name: entry.key, model: name ?? '', params };
    const calls = readCalls(context, section.node('calls'), join(path, 'calls'), sketch.groups, caller);
    const { clock, disk } = section.values;
    if (!params || !clock || !disk || name === undefined || count === undefined) return [];
    if (count > (model.countMax ?? Infinity)) {
      const problem = { expected: `at most ${model.countMax} for ${model.name}`, received: String(count) };
      // Without a `count`, the number comes from the group that resizes this one.
      context.reportAt(section.node('count')?.offset ?? at, join(path, 'count'), {
        ...problem,
        hint: 'split the nodes into several groups',
      });
    }
    const declared = sketch.groups.get(entry.key)!;
    const { placement, sizeMax = count } = declared;
    const machines = sketch.groups.get(lifecycle?.machines ?? '');
    checkPlacement(context, { node: section.node('placement'), path, keyOffset: at }, declared, {
      sizeMax,
      machines,
    });
    checkFit(context, section, path, { ...pod, model, machines });
    const versions = readVersions(context, { name: entry.key, params, section, path }, sketch.groups);
    const connections = readConnections(context, section, model);
    const group = {
      ...section.values,
      name: entry.key,
      model: name,
      code: undefined,
      count,
      params,
      env,
      protocol: readProtocol(context, section, path, model),
      calls,
      connections,
      ...readFiles(context, section, path),
      ...pod,
      placement,
      versions: versions.length > 0 ? versions : undefined,
      lifecycle,
      price,
      ...readNodeSizes({ context, path, kinds: sketch.kinds, operations: declared.operations }, section),
    };
    return [withoutUndefined(group) as unknown as NodeGroup];
  });
  checkTraffic(context, sketch, nodes);
  return nodes;
}

/** Checks what the groups send to each other: forwarding loops, the steps of services, and the sizes of batches. */
function checkTraffic(context: ScenarioContext, sketch: Sketch, nodes: readonly NodeGroup[]): void {
  const requested = sketch.clients.flatMap(({ section, operations = [], transactions }) =>
    operations.map(({ f }) => ({ group: section.values.target ?? '', f: sentAs(f, transactions) })),
  );
  for (const { name, params } of nodes)
    for (const f of startsOperations.of(sketch.groups.get(name)!.model)?.(visible(params)) ?? [])
      requested.push({ group: name, f });
  const services = new Map(nodes.map((group) => [group.name, stepsOf(group)]));
  const forwarders = forwardersIn(nodes, sketch.groups);
  checkForwardingLoops(context, forwarders, (name) =>
    sketch.nodes.find(({ entry }) => entry.key === name)?.section.node('params'),
  );
  const unhandled = checkSteps(context, sketch.groups, services, requested, sketch.kinds, {
    serversOf: serversBehind(forwarders),
    deliveriesOf: deliveriesIn(nodes, sketch.groups, sketch.kinds),
  });
  reportUnhandled(context, sketch, unhandled);
  const targets = sketch.clients.flatMap(({ section }) => section.values.target ?? []);
  const limitOf = (group: NodeGroup) =>
    deliveryLimitOf(group, nodes, ({ name }) => sketch.groups.get(name)!.model, targets);
  if (nodes.length === sketch.nodes.length)
    for (const { step, ...problem } of batchProblems(nodes, limitOf)) context.reportOn(step, problem);
}

/** Reports the consumers that have no steps for their messages. */
function reportUnhandled(
  context: ScenarioContext,
  { nodes, groups }: Sketch,
  messages: readonly Operation[],
): void {
  for (const { group, f } of messages) {
    const { entry, path } = nodes.find((each) => each.entry.key === group)!;
    context.reportAt(entry.keyOffset, join(path, 'params'), {
      expected: `steps for the messages that ${group} receives, which have the operation ${f}`,
      received: `steps only for ${groups.get(group)!.operations?.join(', ')}`,
      hint: `rename the operation that handles them, as in ${f}: [ … ]`,
    });
  }
}

/**
 * The most work that one node of a group is given at a time, if all its senders limit that.
 * @param targets the groups that clients call
 */
export function deliveryLimitOf(
  group: NodeGroup,
  nodes: readonly NodeGroup[],
  modelOf: (group: NodeGroup) => AnyModel | undefined,
  targets: readonly string[],
): DeliveryLimit | undefined {
  if (targets.includes(group.name)) return undefined;
  const limits: DeliveryLimit[] = [];
  for (const sender of nodes) {
    const model = modelOf(sender);
    const groupsIn = (param: string) =>
      groupsNamed(sender.params[param]!).flatMap((name) =>
        nodes.filter((each) => each.name === name).map((each) => ({ ...each, params: visible(each.params) })),
      );
    const declared = limitsDeliveries.of(model)?.(visible(sender.params), groupsIn) ?? [];
    const own = declared.filter((each) => (each.group ?? sender.name) === group.name);
    limits.push(...own);
    // A controller, such as an autoscaler or monitoring, names the group but sends it no requests.
    const onlyWatches = model?.callees?.length === 0 && !model.resources && delivers.of(model) === undefined;
    const isController =
      onlyWatches || (resizes.of(model) !== undefined && !model?.callees?.includes('named'));
    if (own.length === 0 && !isController && groupsCalledBy(sender).includes(group.name)) return undefined;
  }
  const [first] = limits;
  const what = limits.length > 1 ? 'the sum of the limits of its senders' : first?.what;
  return first && { ...first, count: sumOf(limits, ({ count }) => count), what: what! };
}
