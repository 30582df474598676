/**
 * Prints a scenario as YAML that parses back to the same scenario.
 *
 * The command `new`, shrinking and replay use this. Model parameters are always printed, unless they have no effect or
 * are still at a default of `none` or `unlimited`. So are the values whose default depends on the file or on the
 * command: timeouts, keys and the balancing of clients. Other values are printed only if they differ from the default.
 * Inside braces, values with commas are quoted, because other YAML tools require that.
 */

import { Document, isMap, isPair, isSeq, type Node, Scalar, visit } from 'yaml';
import type { Json } from '../kernel/json.js';
import { printDistribution } from '../language/distributions/index.js';
import { printLink } from '../language/links/link.js';
import { type Mapping, printSettings, printUnlessEmpty, printValue } from '../language/print-settings.js';
import { durationNotation, notation } from '../language/quantity-format.js';
import type { Tree } from '../language/setting.js';
import { consumerParamsOf } from '../model/extensions.js';
import type { AnyModel } from '../model/model.js';
import { OperationKinds } from '../model/operations.js';
import type { ParamSpec } from '../model/params.js';
import type { Policy } from '../model/policy.js';
import { CLIENT_DEFAULTS, defaultsFor, POLICY_DEFAULTS } from '../sim/calls/defaults.js';
import { connectionInEffect, type Usage, unusedIn } from '../sim/calls/no-effect.js';
import { POLICY_KEYS, printPolicy } from '../sim/calls/policy.js';
import { LIFECYCLE } from '../sim/deployments/lifecycle.js';
import { printNodes } from '../sim/faults/fault.js';
import { type Fault, occurrencesOf, printAction } from '../sim/faults/index.js';
import type { RecurringFault } from '../sim/faults/recurring.js';
import { printRate } from '../sim/faults/recurring.js';
import { SESSION_DEFAULTS } from '../sim/sessions/spec.js';
import { OTHER, printSteps } from '../sim/steps/index.js';
import type { ClientGroup } from '../sim/workload/client-group.js';
import { printTransaction } from '../sim/workload/transaction-kinds/index.js';
import { CONNECTIONS } from '../sim/world/server-connections.js';
import { unusedParams } from './applies-when.js';
import { groupsCalledBy } from './called-groups.js';
import { withConnectionsInEffect } from './connection-usage.js';
import { hasEqualNodes } from './defaults/balance.js';
import { MANY_KEYS } from './defaults/keys.js';
import { untimedCallees } from './defaults/timeouts.js';
import { assumesKeysAt } from './defaults/unstated.js';
import { isStatistical } from './expectations/bounded.js';
import { printKeyClasses } from './key-classes.js';
import { CLIENT } from './keys/client.js';
import { NETWORK } from './keys/network.js';
import { NODE, VERSION } from './keys/node.js';
import { TOP } from './keys/top.js';
import { stepsOf, type Version } from './node-group.js';
import { printClientPlacement, printPlacement } from './places/placement.js';
import { printRegions } from './places/regions.js';
import { type CountOf, calleesOf, usageByClients, usageByNodes } from './policy-usage.js';
import { defaultSettings } from './read/params.js';
import { NOT_WITH_SCHEDULE } from './read/schedule.js';
import { NOT_WITH_SCRIPT } from './read/script.js';
import { NOT_WHEN_LISTENING } from './read/sessions.js';
import { usedOperations } from './read/unsent.js';
import { slotsOf } from './resized.js';
import type { NodeGroup, ParamSetting, Scenario } from './scenario.js';
import { printBandwidth, printSizes, sizedOperations } from './sizes.js';
import { withoutDefaultStart } from './time-of-day.js';
import { entriesOf } from './timing.js';

/** Prints a scenario. `models` provide the units of parameters. */
export function printScenario(scenario: Scenario, models: ReadonlyMap<string, AnyModel>): string {
  const { network } = scenario;
  const slots = slotsOf(scenario.nodes, ({ model }) => models.get(model));
  const countOf = (name: string) =>
    slots.get(name) ?? scenario.nodes.find((group) => group.name === name)?.count;
  // Shrinking may have removed the only use of a declared operation, and the parser rejects unused declarations.
  const used = usedOperations(scenario, models);
  const declared = Object.entries(scenario.operations).filter(([f]) => used?.has(f) ?? true);
  const nodes = scenario.nodes.map((group) =>
    withConnectionsInEffect(withTimeouts(group, models), scenario, models, slots.has(group.name)),
  );
  const kinds = new OperationKinds(Object.fromEntries(declared));
  const tree = printSettings(TOP, scenario, {
    ...timesTree(scenario),
    seed: scenario.seed,
    plugins: unlessEmpty(scenario.plugins),
    operations: unlessEmpty(Object.fromEntries(declared)),
    keyClasses: scenario.keyClasses && printKeyClasses(scenario.keyClasses),
    regions: scenario.regions && printRegions(scenario.regions),
    nodes: Object.fromEntries(
      nodes.map((group) => [
        group.name,
        nodeTree(group, models, countOf, printSizes(group, kinds, servedBy(group))),
      ]),
    ),
    network: unlessEmpty(
      printSettings(NETWORK, network, { links: unlessEmpty(network.links.map(ruleTree)) }),
    ),
    clients: unlessEmpty(
      Object.fromEntries(
        withoutDefaultStart(scenario).map((g) => [
          g.name,
          clientTree(inEffect(g, usageByClients(g, countOf)), scenario, models),
        ]),
      ),
    ),
    faults: unlessEmpty([
      ...faultTrees(scenario),
      ...(scenario.timing?.recurring?.faults.map(recurringTree) ?? []),
    ]),
    expect: unlessEmpty(scenario.expect.map(({ text }) => text)),
    observe: unlessEmpty(scenario.observe.map(({ text }) => text)),
    report: unlessEmpty(scenario.report),
  });
  return toYaml({ ...tree, unknown: unlessEmpty(unknownTree(scenario, tree)) });
}

function servedBy(group: NodeGroup): readonly string[] | undefined {
  const names = stepsOf(group).map(({ operation }) => operation);
  return names.length === 0 || names.includes(OTHER) ? undefined : names;
}

/** States the timeout of the call engine where a policy has none, because the parser would choose another. */
export function withTimeouts(group: NodeGroup, models: ReadonlyMap<string, AnyModel>): NodeGroup {
  const calls = { ...group.calls };
  for (const callee of untimedCallees(group, models.get(group.model)))
    calls[callee] = { timeout: POLICY_DEFAULTS.timeout, ...calls[callee] };
  return { ...group, calls };
}

/** Leaves out the settings of removed groups. A guess has the value in `tree`, because the notation may have changed. */
function unknownTree(
  { nodes, clients, unknown = [], unknownAtLeast = {}, guesses = [] }: Scenario,
  tree: Tree,
) {
  const groups = [
    'network.',
    'expect',
    ...nodes.map(({ name }) => `nodes.${name}.`),
    ...clients.map(({ name }) => `clients.${name}.`),
  ];
  const exists = (path: string) => groups.some((prefix) => path.startsWith(prefix));
  const valueAt = (path: string) =>
    path.split('.').reduce<Tree>((value, key) => (value as Record<string, Tree> | undefined)?.[key], tree);
  return [
    ...unknown
      .filter(exists)
      .map((setting) =>
        setting in unknownAtLeast ? { setting, atLeast: unknownAtLeast[setting] } : setting,
      ),
    ...guesses
      .filter(({ setting }) => exists(setting))
      .map(({ setting, reason }) => ({ setting, guess: valueAt(setting), reason })),
  ];
}

function toYaml(tree: Tree): string {
  const document = new Document(tree, { aliasDuplicateObjects: false });
  for (const path of [['faults'], ['network', 'links']]) {
    const list = document.getIn(path);
    if (isSeq(list)) for (const item of list.items) if (isMap(item)) item.flow = true;
    // Quote strings with unbalanced parentheses, or the parser would read the following lines as part of the value.
    if (isSeq(list))
      visit(list, {
        Scalar(_, node) {
          if (typeof node.value === 'string' && !isBalanced(node.value)) node.type = Scalar.QUOTE_DOUBLE;
        },
      });
  }
  // Within groups, print lists, call policies and operations on one line each.
  for (const section of ['nodes', 'clients'])
    visit((document.get(section) ?? null) as Node | null, {
      Seq(_, list, path) {
        const parent = path.at(-1);
        list.flow = !(section === 'clients' && isPair(parent) && String(parent.key) === 'schedule');
        for (const item of list.items) if (isMap(item)) item.flow = true;
      },
      Pair(_, { key, value }) {
        const inner = String(key) === 'calls' && isMap(value) ? value.items.map((each) => each.value) : [];
        const short = String(key) === 'operations' && section === 'clients' ? [value] : inner;
        for (const each of short) if (isMap(each)) each.flow = true;
      },
    });
  const regions = document.get('regions');
  if (isMap(regions)) for (const { value } of regions.items) if (isMap(value)) value.flow = true;
  for (const key of ['plugins', 'operations', 'keyClasses', 'report']) {
    const section = document.get(key);
    if (isSeq(section) || isMap(section)) section.flow = true;
  }
  return document.toString({ lineWidth: 0 });
}

function isBalanced(text: string): boolean {
  let open = 0;
  for (const character of text) {
    if (character === '(') open++;
    if (character === ')' && --open < 0) return false;
  }
  return open === 0;
}

const unless = <T extends Json>(value: T, byDefault: T): T | undefined =>
  value === byDefault ? undefined : value;

const unlessEmpty = (tree: { readonly [key: string]: Tree } | readonly Tree[]): Tree =>
  Object.values(tree).every((value) => value === undefined) ? undefined : tree;

/** Removes the policy properties that have no effect, because the parser would reject them. */
function inEffect<P extends Partial<Policy>>(policy: P, usage: Usage): P {
  const unused = unusedIn(policy, usage).map(({ key }) => [
    key,
    key === 'connection' ? connectionInEffect(policy) : undefined,
  ]);
  return { ...policy, ...Object.fromEntries(unused) };
}

/** Drops the parameters that have no effect. It repeats, because dropping one may leave another without effect. */
export function paramsInEffect(model: AnyModel, params: NodeGroup['params']): NodeGroup['params'] {
  const unused = unusedParams(model, { ...defaultSettings(model), ...params }).map(({ param }) => param);
  const rest = Object.entries(params).filter(([name]) => !unused.includes(name));
  return rest.length === Object.keys(params).length
    ? params
    : paramsInEffect(model, Object.fromEntries(rest));
}

export function nodeTree(
  group: NodeGroup,
  models: ReadonlyMap<string, AnyModel>,
  countOf: CountOf,
  sizes = {},
): Mapping {
  const model = models.get(group.model);
  const spec: Readonly<Record<string, ParamSpec>> = model?.params ?? {};
  const used = model?.appliesWhen ? paramsInEffect(model, group.params) : group.params;
  const callees = calleesOf({ ...group, params: used }, model);
  const preset = model?.like?.[String(group.params.like)] ?? {};
  const params = Object.entries(used)
    .filter(([name, setting]) => !isOffByDefault(setting, spec[name]) || name in preset)
    .map(([name, setting]) => [name, paramTree(setting, spec[name])] as const);
  // A queue without consumers has to say so.
  const [unconsumed] = groupsCalledBy(group).length === 0 ? consumerParamsOf(model) : [];
  // Shrinking may have removed the model that resized the group.
  const changesSize = countOf(group.name) !== group.count;
  return printSettings(NODE, group, {
    ...(group.env && { model: undefined, code: group.model, env: unlessEmpty(group.env) }),
    files: group.files,
    placement: group.placement && printPlacement(group.placement, changesSize),
    params: unlessEmpty({ ...Object.fromEntries(params), ...(unconsumed && { [unconsumed]: [] }) }),
    ...sizes,
    calls: unlessEmpty(
      Object.fromEntries(
        Object.entries(group.calls)
          .filter(([callee]) => callees?.has(callee) ?? true)
          .map(([callee, policy]) => [
            callee,
            printPolicy(inEffect(policy, usageByNodes(group, callee, countOf))),
          ]),
      ),
    ),
    connections: group.connections && printUnlessEmpty(CONNECTIONS, group.connections),
    // The default of `start` depends on the other groups, and on the release.
    lifecycle:
      group.lifecycle && changesSize
        ? printSettings(LIFECYCLE, group.lifecycle, { start: printDistribution(group.lifecycle.start) })
        : undefined,
    bandwidth: group.bandwidth && printBandwidth(group.bandwidth),
    versions:
      group.versions && changesSize
        ? Object.fromEntries(group.versions.map((each) => [each.name, versionTree(each, spec)]))
        : undefined,
  });
}

function versionTree({ params, defects }: Version, spec: Readonly<Record<string, ParamSpec>>): Tree {
  const overrides = Object.entries(params).map(([name, setting]) => [name, paramTree(setting, spec[name])]);
  return printSettings(VERSION, defects, { params: unlessEmpty(Object.fromEntries(overrides)) });
}

const isOffByDefault = (setting: ParamSetting, spec: ParamSpec | undefined): boolean =>
  spec?.default === 'none' ? setting === spec.none : spec?.default === 'unlimited' && setting === Infinity;

/** Returns the value of a model parameter in the notation of scenario files. */
export function paramTree(setting: ParamSetting, spec: ParamSpec | undefined): Tree {
  if (typeof setting === 'object') return paramSection(setting);
  return printValue(setting, spec ?? { kind: 'json' });
}

function paramSection(setting: Extract<ParamSetting, object>): Tree {
  if ('distribution' in setting) return printDistribution(setting.distribution);
  if ('delays' in setting) {
    const other = printDistribution(setting.other);
    const named = setting.delays.map((each) => [each.operation, printDistribution(each.distribution)]);
    return named.length === 0 ? other : { ...Object.fromEntries(named), other };
  }
  if ('routes' in setting)
    return unlessEmpty(
      Object.fromEntries(setting.routes.map(({ group, share }) => [group, notation('ratio', share)])),
    );
  if ('durations' in setting)
    return setting.durations.length === 0
      ? undefined
      : setting.durations.map((each) => notation('duration', each));
  if ('list' in setting) return unlessEmpty(setting.list);
  if ('written' in setting) return setting.written;
  if ('counts' in setting) return unlessEmpty(setting.counts);
  if ('steps' in setting) {
    const [first, ...more] = setting.steps;
    if (first?.operation === OTHER && more.length === 0) return printSteps(first.steps);
    return Object.fromEntries(setting.steps.map(({ operation, steps }) => [operation, printSteps(steps)]));
  }
  const words = 'names' in setting ? setting.names : setting.nodes;
  return words.length === 0 ? undefined : words;
}

function ruleTree({ from, to, both, ...link }: Scenario['network']['links'][number]): Tree {
  return {
    from: printNodes(from),
    to: printNodes(to),
    both: both ? undefined : false,
    ...printLink(link),
  };
}

export function clientTree(
  group: ClientGroup,
  { nodes, duration, timing, unstated, operations: declared }: Scenario,
  models: ReadonlyMap<string, AnyModel>,
): Mapping {
  const called = nodes.find(({ name }) => name === group.target);
  const target = models.get(called?.model ?? '');
  const transactions = Object.entries(group.transactions ?? {}).map(([f, kind]) => [
    f,
    printTransaction(kind),
  ]);
  const operations = group.operations.map(({ f, weight }) => [f, notation('ratio', weight)]);
  return printSettings(CLIENT, group, {
    placement: group.placement && printClientPlacement(group.placement, group.count),
    sessions: group.sessions?.count,
    rampUp: unless(durationNotation(group.sessions?.rampUp ?? 0), '0s'),
    operations: Object.fromEntries(operations),
    transactions: unlessEmpty(Object.fromEntries(transactions)),
    ...printSizes(group, new OperationKinds(declared), sizedOperations(group)),
    // A model would no longer assume a popularity for these keys if they were stated.
    ...(group.keys.count === MANY_KEYS.count &&
      assumesKeysAt(unstated, group.name).length > 0 &&
      omitting(['keys'])),
    keyClass: group.keys.only?.name,
    object: unless(group.object, inferredObject(group)),
    ...omitting(Object.keys(POLICY_KEYS)),
    ...printPolicy({ like: group.like, timeout: group.timeout }, { like: 'none' }),
    ...(target && hasEqualNodes(target) && !group.sessions && printPolicy({ balance: group.balance })),
    ...printPolicy(group, group.sessions ? SESSION_DEFAULTS : defaultsFor(CLIENT_DEFAULTS, target, called)),
    ...(group.workload && { count: group.count, ...printPolicy({ balance: group.balance }) }),
    until:
      group.until === duration && !timing?.ending.includes(group.name)
        ? undefined
        : durationNotation(group.until),
    ...(group.maxOperations === 0 && group.sessions && omitting(['arrivals', ...NOT_WHEN_LISTENING])),
    ...(group.script && omitting(NOT_WITH_SCRIPT)),
    ...(group.schedule && {
      ...omitting(NOT_WITH_SCHEDULE),
      schedule: group.schedule.map(({ at, client, f, key, value, to }) => ({
        at: durationNotation(at),
        client: group.count === 1 ? undefined : client,
        f,
        key,
        value: value ?? undefined,
        to: oneOrList(to.map((number) => `${group.target}/${number}`)),
      })),
    }),
  });
}

const omitting = (keys: readonly string[]): Mapping =>
  Object.fromEntries(keys.map((key) => [key, undefined]));

const oneOrList = (names: readonly string[]): Tree => (names.length > 1 ? names : names[0]);

/** Returns the data type that the parser would infer from the operations. */
const inferredObject = ({ operations }: ClientGroup): string =>
  operations.some(({ f }) => f === 'append') ? 'list-append' : 'cas-register';

function printWarmUp({ warmUp, warmUpBy }: Scenario): string {
  switch (warmUpBy.kind) {
    case 'time':
      return durationNotation(warmUp);
    case 'operations':
      return `${warmUpBy.count} operations`;
    case 'mser-5':
      return 'mser-5';
  }
}

function timesTree(scenario: Scenario): Mapping {
  const {
    open = [],
    isContinued = true,
    effort = 1,
    scaleDown = Infinity,
    recurring,
  } = scenario.timing ?? {};
  const isOpen = open.includes('duration');
  const warmUp = printWarmUp(scenario);
  const mayBeChosen = isOpen || (scenario.timing?.isContinued && scenario.expect.some(isStatistical));
  return {
    duration: recurring
      ? durationNotation(recurring.period)
      : isOpen
        ? undefined
        : durationNotation(scenario.duration),
    continue: unless(isContinued, true),
    effort: unless(effort, 1),
    scaleDown: unless(scaleDown, Infinity),
    warmUp: mayBeChosen && !open.includes('warmUp') ? warmUp : unless(warmUp, '0s'),
  };
}

const recurringTree = ({ action, mtbf, mttr }: RecurringFault): Tree => ({
  ...printAction(action),
  mtbf: printRate(mtbf),
  mttr: printRate(mttr),
});

/** Repetitions are listed one by one if some of them were changed or removed. */
function faultTrees(scenario: Scenario): readonly Tree[] {
  const { faults, timing, duration: end } = scenario;
  const textOf = (all: readonly Fault[]) => all.map(({ text }) => text).join();
  const isRegular = textOf(entriesOf(faults).flatMap((each) => occurrencesOf(each, end))) === textOf(faults);
  const time = (ns = Infinity) => (ns === Infinity ? undefined : durationNotation(ns));
  return (isRegular ? entriesOf(faults) : faults).map(({ at, duration, repeats, action, isPinned }) => ({
    at: isRegular && timing?.open.includes('at') ? undefined : time(at),
    for: time(duration),
    ...(isRegular && repeats && { every: time(repeats.every), until: time(repeats.until) }),
    ...printAction(action),
    pinned: isPinned,
  }));
}
