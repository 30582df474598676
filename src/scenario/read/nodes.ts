/**
 * Reads the keys `nodes` and `clients`.
 *
 * Reads all names first, so that parameters, clients, links and faults can refer to any group.
 */

import type { Currency } from '../../analysis/cost.js';
import { isOwnKeys } from '../../analysis/history/own-keys.js';
import type { Entry, Node } from '../../language/document.js';
import { numberedTogether, type TraceKeys } from '../../language/keys/trace.js';
import { entriesOf, isNull, join, quoted, readFields, received } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { AnyModel } from '../../model/model.js';
import type { OperationKinds } from '../../model/operations.js';
import type { ParamSpec } from '../../model/params.js';
import type { Policy } from '../../model/policy.js';
import { TXN } from '../../model/transaction.js';
import { CLIENT_DEFAULTS, defaultsFor, policyOf, withTimeoutOfDeadline } from '../../sim/calls/defaults.js';
import { withProgram } from '../../sim/calls/programs.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { declarationHint, namesOf } from '../../sim/declared-groups.js';
import { checkSteps, type OperationSteps, OTHER } from '../../sim/steps/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { scheduled } from '../../sim/workload/schedule.js';
import type { AllFields, ScenarioContext } from '../fields.js';
import { usageByClients } from '../policy-usage.js';
import type { NodeGroup, ParamSetting } from '../scenario.js';
import { checkPolicy, fieldsFor, MISPLACED, readCalls, reportUnused } from './calls.js';
import { completeGroups, readLifecycle } from './lifecycle.js';
import { checkDriver, type KnownModels, readEnv, readModel } from './model.js';
import { readObject } from './operations.js';
import { readParams } from './params.js';
import { readPrice } from './price.js';
import { readSchedule } from './schedule.js';
import { checkScript, withScript } from './script.js';
import { readWorkload, sentAs, summaryOf, type Workload } from './transactions.js';
import { readVersions, versionNames } from './versions.js';

/** Hints for client keys that earlier versions accepted. */
const FORMER = {
  route: 'route has been renamed to balance',
  retryAfter:
    'replace { timeout: 1s, retryAfter: 100ms } with { timeout: 100ms, attempts: unlimited, deadline: 1s }',
};

/** Names with a special meaning in selectors. */
const TAKEN: readonly string[] = ['all'];

type NodeSection = ReturnType<typeof readFields<AllFields['node']>>;
type ClientSection = ReturnType<typeof readFields<AllFields['client']>>;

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
    const section = readFields(context, entry.value, path, context.fields.node, entry.keyOffset);
    const model = readModel(context, section, path, known, entry.keyOffset);
    const accepted = namedOperations(section, model);
    addGroup(context, groups, entry, path, {
      kind: 'nodes',
      count: section.values.count,
      model,
      versions: versionNames(section),
      operations: accepted && kinds.extend(accepted),
      target: undefined,
      object: undefined,
      history: undefined,
    });
    return { entry, section, path };
  });
  const sketchedClients = clientEntries.map((entry) => {
    const path = join('clients', entry.key);
    const fields = withScript(entry.value, fieldsFor(entry.value, context.fields.client));
    const section = readFields(context, entry.value, path, fields, entry.keyOffset, {
      ...FORMER,
      ...MISPLACED,
    });
    const { operations, transactions } = readWorkload(context, section, path, groups);
    checkDriver(context, section, path, known);
    const names = operations?.map(({ f }) => f);
    addGroup(context, groups, entry, path, {
      kind: 'clients',
      count: section.values.count,
      model: undefined,
      operations: names,
      checkedAs: names?.map((f) => kinds.kindOf(f)),
      target: section.values.target,
      object: section.values.object,
      hasOwnKeys: isOwnKeys(section.values.keys),
      history: section.values.history,
      script: section.node('script') && (section.values.script ?? []),
      transactions: summaryOf(transactions),
    });
    return { entry, section, path, operations, transactions };
  });
  completeGroups(context, sketchedNodes, groups);
  return { groups, kinds, nodes: sketchedNodes, clients: sketchedClients };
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
export function readNodes(context: ScenarioContext, sketch: Sketch): readonly NodeGroup[] {
  let currency: Currency | undefined;
  const nodes = sketch.nodes.flatMap(({ entry, section, path }) => {
    const at = entry.keyOffset;
    const clock = readPart(context, section, 'clock', path, context.fields.clock, at);
    const disk = readPart(context, section, 'disk', path, context.fields.disk, at);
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
    const price = readPrice(context, section.node('price'), join(path, 'price'), { model, params, currency });
    currency ??= price?.currency;
    const caller = { name: entry.key, model: name ?? '', params };
    const calls = readCalls(context, section.node('calls'), join(path, 'calls'), sketch.groups, caller);
    const { offset, drift } = clock.values;
    const { sync, onCrash } = disk.values;
    if (params === undefined || offset === undefined || drift === undefined) return [];
    if (sync === undefined || onCrash === undefined || name === undefined || count === undefined) return [];
    if (count > (model.countMax ?? Infinity)) {
      const problem = { expected: `at most ${model.countMax} for ${model.name}`, received: String(count) };
      context.report(section.node('count')!, join(path, 'count'), {
        ...problem,
        hint: 'split the nodes into several groups',
      });
    }
    const versions = readVersions(context, { name: entry.key, params, section, path }, sketch.groups);
    const parts = {
      calls,
      ...(versions.length > 0 && { versions }),
      ...(lifecycle && { lifecycle }),
      ...(price && { price }),
      clock: { offset, drift },
      disk: { sync, onCrash },
    };
    return [{ name: entry.key, model: name, count, params, ...(env && { env }), ...parts }];
  });
  const requested = sketch.clients.flatMap(({ section, operations = [], transactions }) =>
    operations.map(({ f }) => ({ group: section.values.target ?? '', f: sentAs(f, transactions) })),
  );
  const services = new Map(nodes.map((group) => [group.name, stepsOf(group)]));
  checkSteps(context, sketch.groups, services, requested, sketch.kinds);
  return nodes;
}

/** The steps of a service, by operation; empty for other models. */
const stepsOf = ({ params, versions = [] }: NodeGroup): readonly OperationSteps[] =>
  [params, ...versions.map((each) => each.params)]
    .flatMap(Object.values<ParamSetting>)
    .flatMap((setting) => (typeof setting === 'object' && 'steps' in setting ? setting.steps : []));

function readPart<F extends AllFields['clock'] | AllFields['disk']>(
  context: ScenarioContext,
  section: NodeSection,
  key: 'clock' | 'disk',
  path: string,
  fields: F,
  at: number,
) {
  const node = section.node(key) ?? ({ kind: 'map', entries: [], offset: at } as const);
  return readFields(context, node, join(path, key), fields, node.offset);
}

/**
 * Reads the client groups, and returns the groups that have no errors. By default, clients are active until the end of
 * the run.
 */
export function readClients(
  context: ScenarioContext,
  sketch: Sketch,
  duration: number | undefined,
): readonly ClientGroup[] {
  const clients = sketch.clients.flatMap(({ entry, section, path, operations, transactions }) => {
    const { values, node } = section;
    const target = node('target');
    const targets = namesOf(sketch.groups, 'nodes');
    if (target !== undefined && values.target !== undefined && !targets.includes(values.target))
      context.report(target, join(path, 'target'), {
        expected: `a node group: ${oneOf(targets)}`,
        received: received(target),
        hint: didYouMean(values.target, targets),
      });
    checkOperations(
      context,
      section,
      path,
      { operations, transactions },
      sketch.groups.get(values.target ?? ''),
    );
    checkPolicy(context, section, path, sketch.groups, values.target);
    const usage = usageByClients(values, (name) => sketch.groups.get(name)?.count);
    const defaults = defaultsFor(CLIENT_DEFAULTS, sketch.groups.get(values.target ?? '')?.model);
    const causes = [`nodes.${values.target}.count`, join(path, 'target')];
    reportUnused(context, section, path, usage, causes, { balance: defaults.balance });
    const object =
      operations === undefined ? undefined : readObject(context, section, operations, path, entry.keyOffset);
    checkScript(context, section, path, sketch.groups);
    checkTimes(context, section, path, duration);
    const complete = {
      name: entry.key,
      ...values,
      operations,
      transactions,
      object,
      until: values.until ?? duration,
    };
    const schedule = readSchedule(context, section, path, sketch.groups, duration);
    if (!isComplete(complete)) return [];
    const group = asClientGroup(complete, defaults);
    return schedule === undefined ? group : scheduled(group, schedule);
  });
  const traced = clients.filter(({ keys }) => keys.kind === 'trace');
  const traces = numberedTogether(traced.map(({ keys }) => keys as TraceKeys));
  return clients.map((group) => ({ ...group, keys: traces[traced.indexOf(group)] ?? group.keys }));
}

/** If the target group lists its operations, checks that it accepts every operation that the clients send. */
function checkOperations(
  context: ScenarioContext,
  { node }: ClientSection,
  path: string,
  { operations = [], transactions }: Workload,
  target: Group | undefined,
): void {
  const known = target?.kind === 'nodes' ? target.operations : undefined;
  const section = node('operations') ?? node('target');
  if (known === undefined || section === undefined || (node('script') ?? node('driver')) !== undefined)
    return;
  for (const { f } of operations) {
    if (known.includes(sentAs(f, transactions))) continue;
    const entry = section.kind === 'map' ? section.entries.find(({ key }) => key === f) : undefined;
    context.reportAt(entry?.keyOffset ?? section.offset, join(path, 'operations'), {
      expected: `an operation of ${target!.name}: ${oneOf(known)}`,
      received: sentAs(f, transactions),
      hint: known.includes(TXN)
        ? (didYouMean(f, Object.keys(transactions ?? {})) ??
          [`define ${f} under transactions`, declarationHint([f], known) ?? []].flat().join(', or '))
        : (didYouMean(f, known) ?? declarationHint([f], known)),
    });
  }
}

function checkTimes(
  context: ScenarioContext,
  { values, node }: ClientSection,
  path: string,
  duration: number | undefined,
): void {
  const { from = 0, until } = values;
  const end = Math.min(until ?? Infinity, duration ?? Infinity);
  const late = node('from');
  const early = node('until');
  if (until !== undefined && until <= from && early !== undefined)
    context.report(early, join(path, 'until'), {
      expected: 'a time later than the value of from',
      received: received(early),
      hint: undefined,
    });
  else if (from >= end && late !== undefined)
    context.report(late, join(path, 'from'), {
      expected: 'a time before the run ends',
      received: received(late),
      hint: undefined,
    });
}

type Draft = Partial<Record<keyof ClientGroup, unknown>>;

const REQUIRED = [
  'count',
  'target',
  'arrivals',
  'operations',
  'keys',
  'object',
  'from',
  'until',
  'maxInFlight',
  'maxOperations',
  'history',
] as const;

/** Whether the client group has all required values. Missing values have already been reported. */
function isComplete(draft: Draft): draft is ClientGroup {
  return REQUIRED.every((key) => draft[key] !== undefined);
}

/** A client group with its keys in a fixed order. */
function asClientGroup(draft: ClientGroup, defaults: Policy): ClientGroup {
  const { name, count, target, arrivals, operations, keys, object, priority } = draft;
  const { from, until, maxInFlight, maxOperations, history, transactions, restarts = 0 } = draft;
  return {
    ...{ name, count, target, arrivals, operations, keys, object, ...defaults },
    ...withTimeoutOfDeadline(withProgram(policyOf(draft))),
    ...{ priority, from, until, maxInFlight, maxOperations, history },
    ...(transactions && { transactions, restarts }),
    ...(draft.driver !== undefined && { driver: draft.driver }),
    ...(draft.script && { script: draft.script }),
  };
}
