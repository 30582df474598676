/** Lists the parts of a scenario with their parameters, including the parameters that the file leaves at their defaults. */

import { capital } from '../../../../reports/charts/text.js';
import { edgeName } from '../../../analysis/format.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { printDistribution } from '../../../language/distributions/index.js';
import { printValue } from '../../../language/print-settings.js';
import { parseQuantity } from '../../../language/quantity.js';
import { readValue } from '../../../language/read-value.js';
import type { Setting } from '../../../language/setting.js';
import type { AnyModel } from '../../../model/model.js';
import type { ParamsSpec } from '../../../model/params.js';
import type { Policy } from '../../../model/policy.js';
import { unusedParams } from '../../../scenario/applies-when.js';
import type { Ignored } from '../../../scenario/changes.js';
import { calleesOf, isCalledBySteps, usageByClients, usageByNodes } from '../../../scenario/policy-usage.js';
import { paramTree } from '../../../scenario/print.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { copiesAfter, valuesIn, withInherited } from '../../../scenario/settings.js';
import type { Models } from '../../../scenario/source.js';
import { dailyIn, rateRange } from '../../../scenario/time-of-day.js';
import { numbersIn, scaled } from '../../../scenario/vary.js';
import { defaultsFor, POLICY_DEFAULTS, withTimeoutOfDeadline } from '../../../sim/calls/defaults.js';
import { type Usage, unusedIn } from '../../../sim/calls/no-effect.js';
import { POLICY } from '../../../sim/calls/policy.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { FaultOffers, Outline, Parameter, ParameterGroup, Part, PlannedFault } from '../messages.js';
import { faultsOf, offersOf } from './offers.js';

/** The scalar values that the file contains, by path. */
type Written = ReadonlyMap<string, string>;

/** A model's first few counts, such as threads and queue limit, are shown even if the file omits them. */
const DEFAULT_COUNTS_MAX = 3;
const MAIN_POLICY: readonly string[] = ['timeout', 'attempts'];
/** Labels for keys that are not clear on their own. */
const LABELS = new Map([
  ['at', 'Start'],
  ['for', 'Duration'],
  ['by', 'Factor'],
  ['like', 'Behaves like'],
  ['ttl', 'Time to live'],
  ['limit', 'Concurrency limit'],
  ['keyLimit', 'Concurrency limit per key'],
  ['budget', 'Retry budget'],
  ['breaker', 'Circuit breaker'],
  ['balance', 'Load balancing'],
]);

export function outlineOf(
  scenario: Scenario,
  text: string,
  models: Models,
  ignored: readonly Ignored[] = [],
): Outline {
  const { name, question, clients, nodes, network } = scenario;
  const copies = copiesAfter(text, []);
  const originals = new Set(copies.values());
  const values = withInherited(valuesIn(text, []), copies).filter(
    ({ path }) => !originals.has(/^(?:nodes|clients)\.([^.]+)/.exec(path)?.[1] ?? ''),
  );
  const written: Written = new Map(values.map(({ path, value }) => [path, value]));
  const links = withDefaults(written, 'network', { latency: printDistribution(network.latency), loss: '0%' });
  const rates = values.filter(
    ({ path, value }) => /^(clients|nodes)\..*\.arrivals\b/.test(path) && scaled(value, 'rate', 2) !== value,
  );
  const counts = clients
    .filter(({ arrivals, script }) => arrivals.kind === 'closed' && script === undefined)
    .map((group) => ({ path: `clients.${group.name}.count`, value: String(group.count) }));
  const modelOf = (group: string) => models.get(nodes.find((each) => each.name === group)!.model)!;
  const offers = offersOf(scenario, models, written.has('duration'));
  return {
    name,
    question,
    expectations: scenario.expect.map((each) => each.text),
    parts: [
      ...clients.flatMap((group) => clientParts(group, nodes, written)),
      ...nodes.flatMap((group) => nodeParts(group, nodes, modelOf, written)),
      { name: 'All links', about: 'network', groups: [{ title: 'Network', parameters: links }] },
    ],
    faults: plannedFaults(written, scenario, offers),
    offers,
    ineffective: ignored.map(({ path }) => path).filter((path) => below(written, path).length > 0),
    load: rates.length > 0 ? rates : counts,
    ...peakOf(scenario),
  };
}

function plannedFaults(
  written: Written,
  scenario: Scenario,
  { end_s }: FaultOffers,
): readonly PlannedFault[] {
  const paths = new Set([...written.keys()].flatMap((path) => /^faults\.\d+/.exec(path) ?? []));
  return [...paths].map((path, i) => {
    const { fields } = faultsOf(scenario).find(({ name }) => written.has(`${path}.${name}`)) ?? {};
    const parameters = below(written, path).map((each): Parameter => {
      const key = each.path.slice(path.length + 1);
      if (key === 'at') return { ...each, max: latestStart(each.value, end_s) };
      const { doc = '', options, min, max, kind } = fields?.[key] ?? {};
      return { ...each, about: doc, options, ...(kind !== 'ratio' && { min, max }) };
    });
    return { path, title: `Fault ${i + 1}`, parameters };
  });
}

/** A fault must begin within the run. Returns the limit in the unit of `at`. */
function latestStart(at: string, end_s: number | undefined): number | undefined {
  const unit = parseQuantity('duration', `1${numbersIn(at)[0]?.unit}`);
  return unit.ok && end_s !== undefined ? (end_s * SECOND - 1) / unit.value : undefined;
}

/** Groups may peak at different times, so the peak of their sum can be lower than the sum of their peaks. */
function peakOf({ clients }: Scenario): Pick<Outline, 'peakFactor'> {
  const daily = dailyIn(clients);
  if (daily.length === 0) return {};
  const steady = sumOf(clients, ({ arrivals }) => ('rate' in arrivals ? arrivals.rate : 0));
  const [, peak] = rateRange(daily, 0, Infinity);
  return { peakFactor: (steady + peak) / (steady + sumOf(daily, ({ mean }) => mean)) };
}

function clientParts(group: ClientGroup, nodes: readonly NodeGroup[], written: Written): readonly Part[] {
  const path = `clients.${group.name}`;
  const own = withDefaults(written, path, { count: String(group.count) }).filter(
    (each) => !Object.hasOwn(POLICY, each.path.slice(path.length + 1)) && each.path !== `${path}.target`,
  );
  const isShare = (each: Parameter) => each.path.startsWith(`${path}.operations.`);
  const mix = below(written, `${path}.operations`);
  const policy = policyGroups(written, path, group, usageByClients(group, countIn(nodes)));
  const groups = [
    { title: 'Workload', parameters: own.filter((each) => !isShare(each)) },
    { title: 'Operation mix', parameters: mix.length > 1 ? mix : [] },
  ];
  return [
    { name: group.name, about: 'clients', groups: [...groups, ...policy] },
    callsPart(group.name, group.target, policy),
  ];
}

/** A group that changes size has no fixed count. */
const countIn = (nodes: readonly NodeGroup[]) => (name: string) =>
  nodes.find((each) => each.name === name && each.lifecycle === undefined)?.count;

function callsPart(from: string, to: string, groups: Part['groups']): Part {
  return { name: edgeName({ from, to }), ends: [from, to], about: 'calls', groups };
}

function nodeParts(
  group: NodeGroup,
  nodes: readonly NodeGroup[],
  modelOf: (group: string) => AnyModel,
  written: Written,
): readonly Part[] {
  const model = modelOf(group.name);
  const path = `nodes.${group.name}`;
  const specs: ParamsSpec = model.params;
  const unused = unusedParams(model, group.params).map(({ param }) => param);
  const params = Object.entries(specs).flatMap(([key, spec]): Parameter[] => {
    const at = `${path}.params.${key}`;
    const value = paramTree(group.params[key]!, spec);
    if (spec.kind === 'steps') return [];
    if (typeof value === 'object' || value === undefined)
      return below(written, at, `${path}.params`).filter(hasNumber);
    if (unused.includes(key) && !written.has(at)) return [];
    const options =
      spec.kind === 'choice' ? spec.options : spec.kind === 'flag' ? ['true', 'false'] : undefined;
    const { min, max } = spec.kind === 'count' ? spec : {};
    return [{ ...parameter(written, at, key, String(value)), about: spec.doc, options, min, max }];
  });
  const counts = params.filter((each) => specs[each.path.split('.').at(-1)!]?.kind === 'count');
  const isMain = (each: Parameter) => !each.isDefault || counts.slice(0, DEFAULT_COUNTS_MAX).includes(each);
  const replicas = {
    ...parameter(written, `${path}.count`, 'replicas', '1'),
    about: 'Number of nodes in the group',
    max: model.countMax,
  };
  const devices = ['resources', 'runtime', 'clock', 'disk'].flatMap((key) =>
    below(written, `${path}.${key}`, path),
  );
  const groups = [
    { title: 'Parameters', parameters: [replicas, ...params.filter(isMain), ...devices] },
    ...Object.keys(specs)
      .filter((key) => specs[key]!.kind === 'steps')
      .flatMap((key) => stepGroups(written, `${path}.params.${key}`)),
    { title: 'More parameters', parameters: params.filter((each) => !isMain(each)), isFolded: true },
  ];
  const calls = [...(calleesOf(group, model) ?? Object.keys(group.calls))].map((to): Part => {
    // Calls made by a model's code may have different defaults than calls made by steps.
    const hasDefaults = isCalledBySteps(group, to);
    const called = nodes.find(({ name }) => name === to);
    const defaults = defaultsFor(POLICY_DEFAULTS, modelOf(to), called);
    const policy = { ...(hasDefaults && defaults), ...withTimeoutOfDeadline(group.calls[to] ?? {}) };
    const usage = usageByNodes(group, to, countIn(nodes));
    return callsPart(group.name, to, policyGroups(written, `${path}.calls.${to}`, policy, usage));
  });
  return [{ name: group.name, about: group.model, groups }, ...calls];
}

/** Lists the steps that contain a number, in one group per operation. Each step is labelled with its keyword. */
function stepGroups(written: Written, path: string): readonly ParameterGroup[] {
  const steps = below(written, path).filter(hasNumber);
  const operationOf = (step: Parameter) => /^\.([^.\d][^.]*)/.exec(step.path.slice(path.length))?.[1];
  return [...new Set(steps.map(operationOf))].map((operation) => ({
    title: operation === undefined ? 'Steps' : `Steps of ${operation}`,
    parameters: steps
      .filter((step) => operationOf(step) === operation)
      .map((step) => ({
        ...step,
        label: labelOf(
          /\.([^.\d][^.]*)$/.exec(step.path.slice(path.length + 1))?.[1] ?? step.value.split(' ')[0]!,
        ),
      })),
  }));
}

/** Offers only the values that would have an effect, and omits a key that has none of them. */
function policyGroups(
  written: Written,
  path: string,
  policy: Partial<Policy>,
  usage: Usage,
): readonly ParameterGroup[] {
  const property = <K extends keyof Policy>(key: K): Parameter[] => {
    const setting: Setting = POLICY[key];
    const value = String(printValue(policy[key], setting) ?? '');
    const isUnused = (example: string) => {
      const read = readValue(example, setting);
      return read.ok && unusedIn({ ...policy, [key]: read.value }, usage).some((each) => each.key === key);
    };
    const examples = setting.examples?.filter((each) => !isUnused(each));
    const own = parameter(written, `${path}.${key}`, key, value);
    if (own.isDefault && examples !== undefined && examples.length < 2 && setting.examples!.length > 1)
      return [];
    const options = setting.kind === 'flag' ? ['true', 'false'] : setting.options;
    return [
      {
        ...own,
        about: setting.doc ?? '',
        examples,
        options: options?.includes(own.value) ? options : undefined,
      },
    ];
  };
  const all = (Object.keys(POLICY) as (keyof Policy)[]).flatMap(property);
  const isMain = (each: Parameter) =>
    !each.isDefault || MAIN_POLICY.includes(each.path.slice(path.length + 1));
  return [
    { title: 'Call policy', parameters: all.filter(isMain) },
    { title: 'More call settings', parameters: all.filter((each) => !isMain(each)), isFolded: true },
  ];
}

const parameter = (written: Written, path: string, key: string, byDefault = ''): Parameter => ({
  path,
  label: labelOf(key),
  about: '',
  value: written.get(path) ?? byDefault,
  isDefault: !written.has(path),
});

/** Lists the values that the file contains at or below `path`. Each label consists of the keys that follow `from`. */
const below = (written: Written, path: string, from = path): readonly Parameter[] =>
  [...written.keys()]
    .filter((each) => `${each}.`.startsWith(`${path}.`))
    .map((each) => parameter(written, each, each.slice(from.length + 1)));

const withDefaults = (written: Written, path: string, defaults: Readonly<Record<string, string>>) => [
  ...Object.entries(defaults).map(([key, value]) => parameter(written, `${path}.${key}`, key, value)),
  ...below(written, path).filter((each) => !Object.hasOwn(defaults, each.path.slice(path.length + 1))),
];

const hasNumber = ({ value }: Parameter): boolean => numbersIn(value).length > 0;

/** Turns keys into words: `Queue limit` for `queueLimit`, and `Links 1 latency` for `links.0.latency`. */
const labelOf = (keys: string): string =>
  LABELS.get(keys) ??
  capital(
    keys
      .replace(/\b\d+\b/g, (index) => String(Number(index) + 1))
      .replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
      .replaceAll('.', ' '),
  );
