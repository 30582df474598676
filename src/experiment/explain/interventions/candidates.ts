/** Lists everything that a search may change in a scenario, from what settings and families declare. */

import type { Factor } from '../../../analysis/results/advice.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { isScheduledBatch, printArrivals } from '../../../language/arrivals/index.js';
import { LINK } from '../../../language/links/link.js';
import { durationNotation } from '../../../language/quantity-format.js';
import { groupsOf } from '../../../language/selectors/selector.js';
import { changesOf, leavesOf, type Setting } from '../../../language/setting.js';
import { type Change, type ChangeRole, change, type Proposal } from '../../../model/change.js';
import { scalable } from '../../../model/control-plane.js';
import type { AnyModel } from '../../../model/model.js';
import type { ParamSpec } from '../../../model/params.js';
import type { Policy } from '../../../model/policy.js';
import { unusedParams } from '../../../scenario/applies-when.js';
import { groupsCalledBy, groupsInSteps, holdersOf, reachedFrom } from '../../../scenario/called-groups.js';
import { CLIENT } from '../../../scenario/keys/client.js';
import { NETWORK as NETWORK_KEYS } from '../../../scenario/keys/network.js';
import { NODE } from '../../../scenario/keys/node.js';
import type { NodeGroup } from '../../../scenario/node-group.js';
import { paramTree } from '../../../scenario/print.js';
import { visible } from '../../../scenario/read/params.js';
import { resizerOf } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { withInherited } from '../../../scenario/settings.js';
import { linksIn } from '../../../scenario/sizes.js';
import type { Models } from '../../../scenario/source.js';
import { numbersIn } from '../../../scenario/vary.js';
import { type CallContext, idleOutlasting } from '../../../sim/calls/changes.js';
import { isOfSessions } from '../../../sim/calls/connection.js';
import { defaultsFor, POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import { POLICY, printPolicy } from '../../../sim/calls/policy.js';
import { isListener } from '../../../sim/workload/client-group.js';
import { CONNECTIONS } from '../../../sim/world/server-connections.js';
import { NETWORK, SIZE_KEYS } from '../../../sim/world/wire/sizes.js';
import { loadOf } from '../../run/load.js';
import { addsCapacity, breaksLoop, type Candidate, type Editable, type Intervention } from './candidate.js';
import { factorBetween, ladderOf, type Rung, totalDuration } from './ladder.js';
import { podCandidates } from './pod-changes.js';

export function candidatesOf(design: Editable): readonly Candidate[] {
  const { scenario, models } = design.source.loadAgain(design.settings);
  const stated = statedIn(design);
  const proposed = scenario.families.flatMap(({ proposals }) =>
    proposals.flatMap((propose) => propose(scenario)),
  );
  return [
    ...scenario.nodes.flatMap((group) => [
      ...ofParams(group, models.get(group.model)!, stated, feedsContention(group.name, scenario, models)),
      ...ofGroup(group, scenario, models, stated),
      ...ofConnections(group, scenario, stated),
      ...podCandidates(group, (key) => stated.pathOf(`nodes.${group.name}.${key}`)),
    ]),
    ...ofPolicies(scenario, models, stated),
    ...Array.from(
      Map.groupBy(proposed, (each) => (each.factor === undefined ? each : each.subject)).values(),
      ofProposals,
    ),
    ...ofLinks(scenario, stated),
    ...ofSharedBandwidths(scenario, stated),
    ...ofSizes(scenario, stated),
    ...ofScheduledBatches(scenario),
    ...ofEnvironment(scenario, stated),
  ].flatMap((each) => withoutStated(each, stated));
}

/** Drops the settings that repeat a value of the file, as a change with several parts may. */
function withoutStated(candidate: Candidate, { values }: Stated): Candidate[] {
  const steps = candidate.steps
    .map((step) => ({
      ...step,
      settings: step.settings.filter(({ path, value }) => values.get(path) !== value),
    }))
    .filter(({ settings }) => settings.length > 0);
  return steps.length === 0 ? [] : [{ ...candidate, steps }];
}

/** Whether work at this group, or at one behind it, slows down as more of it runs at once. */
const feedsContention = (name: string, { nodes }: Scenario, models: Models): boolean =>
  nodes
    .filter((group) => reachedFrom(nodes, name).has(group.name))
    .flatMap(({ model, params }) => Object.values(models.get(model)?.resources?.(visible(params)) ?? {}))
    .some(({ pace }) => pace !== undefined);

function ofParams(group: NodeGroup, model: AnyModel, stated: Stated, isContended: boolean): Candidate[] {
  const specs = Object.entries<ParamSpec>(model.params);
  const declaresChanges = specs.some(([, { changes }]) => changes !== undefined);
  const unused = unusedParams(model, group.params).map(({ param }) => param);
  return specs.flatMap(([name, spec]) => {
    if (unused.includes(name)) return [];
    const changes = spec.changes ?? (declaresChanges ? [] : changesByKind(spec));
    return changes.flatMap((each) => {
      const excluded = Object.entries(each.unless ?? {});
      if (excluded.some(([other, values]) => values.some((value) => value === group.params[other])))
        return [];
      const key = each.within === undefined ? name : `${name}.${each.within}`;
      const site: Site = {
        section: `nodes.${group.name}.params`,
        key,
        group: group.name,
        subject: `the ${key === 'service' ? 'service time' : key} of ${group.name}`,
        byDefault: each.within === undefined ? paramTree(group.params[name]!, spec) : undefined,
        isDistribution: spec.kind === 'delay' || spec.kind === 'delays' || spec.kind === 'steps',
        isContended,
      };
      return spec.kind === 'steps' || spec.kind === 'delays'
        ? [...ofWork(site, each, spec, stated), ...ofBatches(site, stated)]
        : ofSite(site, each, stated);
    });
  });
}

/** The changes of a parameter whose model declares none at all, such as a user's own model. */
function changesByKind(spec: ParamSpec): readonly Change[] {
  switch (spec.kind) {
    case 'count':
    case 'duration':
    case 'rate':
      return [change.more(['overload', 'errors']), change.less(['latency', 'faults'])];
    case 'flag':
      return [true, false].map((value) => change.to(value, ['safety', 'faults']));
    case 'choice':
      return spec.options.map((value) => change.to(value, ['safety', 'faults']));
    case 'delay':
    case 'delays':
    case 'steps':
      return [change.work()];
    default:
      return [];
  }
}

/** The durations in other steps are not work. An example is the time for which `crash for 1s` stops a node. */
const TIMED_STEP = /^(compute|wait)\b/;
const FAILING_STEP = /^fail \d/;
const FEWER_FAILURES: Change = { role: 'environment', to: 'less', against: ['errors'] };

/** One candidate for each step, or for the delay of each operation. */
function ofWork(site: Site, declared: Change, { kind }: ParamSpec, stated: Stated): Candidate[] {
  const whole = `${site.section}.${site.key}`;
  const parts = [...stated.values].filter(([path]) => `${path}.`.startsWith(`${whole}.`));
  if (parts.length === 0) return ofSite(site, declared, stated);
  const longest = Math.max(1, ...parts.map(([, text]) => totalDuration(text)));
  return parts.flatMap(([path, text]) => {
    const key = path.slice(site.section.length + 1);
    const [, operation = '0'] = key.split('.');
    const owner = /^\d+$/.test(operation) ? site.group : `${site.group}.${operation}`;
    const errors = { ...site, key, subject: `the errors of ${owner}` };
    if (FAILING_STEP.test(text)) return ofSite(errors, FEWER_FAILURES, stated);
    if (text === 'fail' && key.includes('.by chance.'))
      return ofSite(errors, { ...FEWER_FAILURES, to: { value: 'wait 0s' } }, stated);
    if (kind === 'steps' && !TIMED_STEP.test(text)) return [];
    const subject = `the ${kind === 'steps' ? 'work' : `${site.key} time`} of ${owner}`;
    return ofSite({ ...site, key, subject, weight: totalDuration(text) / longest }, declared, stated);
  });
}

/** The concurrency of a batch can stand for a number of devices, such as GPUs, so it counts as hardware. */
const BATCH_CHANGES: Readonly<Record<string, readonly Change[]>> = {
  size: [change.more('overload'), change.less('latency', { givesUp: 'the throughput of large batches' })],
  wait: [change.more('overload'), change.less('latency')],
  concurrency: [{ role: 'hardware', to: 'more', against: ['overload'] }],
};

/** The arguments of a batch are part of a key, which no path reaches. Their settings therefore replace all steps. */
function ofBatches(site: Site, stated: Stated): Candidate[] {
  const steps = JSON.stringify(site.byDefault);
  return [...steps.matchAll(/(?<=batch\()[^)]*/g)].flatMap(({ 0: list, index }) => {
    const given: Record<string, string> = Object.fromEntries(list.split(', ').map((each) => each.split('=')));
    const siteOf = (name: string): Site => ({
      ...site,
      subject: `the batch ${name} of ${site.group}`,
      byDefault: given[name],
      weight: name === 'concurrency' ? 1 : 2,
      embed(text) {
        const changed = Object.entries({ ...given, [name]: text }).map((pair) => pair.join('='));
        return steps.slice(0, index) + changed.join(', ') + steps.slice(index + list.length);
      },
    });
    return Object.entries(BATCH_CHANGES).flatMap(([name, changes]) =>
      ofChanges(siteOf(name), changes, stated),
    );
  });
}

/** The keys of a node group whose declared changes are fitted to the rest of the scenario. */
const KEYS_WITH_RULES = ['count', 'connections', 'bandwidth', ...SIZE_KEYS];
const LONGER_PRE_STOP = change.more('errors', { start: '5s' });

function ofGroup(group: NodeGroup, { nodes }: Scenario, models: Models, stated: Stated): Candidate[] {
  const { name, model, count, lifecycle } = group;
  const site = { section: `nodes.${name}`, group: name };
  // Further nodes of a replicated store add less capacity than they add work.
  const isReplicated =
    !scalable.of(models.get(model)) && models.get(model)?.kind === 'store' && !models.get(model)?.router;
  const size = {
    ...site,
    key: 'count',
    subject: `the node count of ${name}`,
    byDefault: count,
    lossIfLess: scalable.of(models.get(model))
      ? 'some tolerance of node failures'
      : 'copies of the data, and with them durability and failover',
    ...(isReplicated && { weight: 0.7, factorMax: 3 }),
  };
  // Each node has its own limits, so more nodes give up what higher limits would.
  const { givesUp } =
    Object.entries<ParamSpec>(models.get(model)!.params)
      .flatMap(([key, { changes = [] }]) => (stated.values.has(`nodes.${name}.params.${key}`) ? changes : []))
      .find((each) => each.role === 'limit' && each.givesUp) ?? {};
  const ofKey = (key: string, noun = key): Site => ({
    ...site,
    key,
    subject: `the ${noun} of ${name}`,
    isDistribution: true,
  });
  const plain = leavesOf(NODE, group).filter(([key]) => !KEYS_WITH_RULES.includes(key.split('.')[0]!));
  const declared = plain.flatMap(([key, setting]) =>
    changesOf(setting).flatMap((each) => {
      // A tenth of a large error can still break a guarantee.
      const reach = each.role === 'environment' && { factorMax: FACTOR_MAX.setting };
      return ofSite({ ...ofKey(key, setting.noun), ...reach }, each, stated);
    }),
  );
  return [
    // With an autoscaler, the count is only the initial size, which would help for no longer than a run lasts.
    ...(resizerOf(name, nodes, models)
      ? []
      : NODE.count.changes.flatMap((each) => ofSite(size, { ...each, ...(givesUp && { givesUp }) }, stated))),
    ...declared,
    ...(lifecycle ? ofSite(ofKey('lifecycle.preStop'), LONGER_PRE_STOP, stated) : []).map((each) =>
      withGracePeriod(each, group, stated, (preStop) => {
        const { gracePeriod, preStop: before } = lifecycle!;
        const drain = group.connections?.drain ?? 0;
        // A node keeps the time that it had after preStop, unless the old grace period is still enough.
        return preStop + drain < gracePeriod ? 0 : preStop + Math.max(gracePeriod - before, SECOND);
      }),
    ),
  ];
}

/** The end of the grace period would cut a longer preStop or drain short, so it is raised to what each step needs. */
function withGracePeriod(
  candidate: Candidate,
  { name, lifecycle }: NodeGroup,
  stated: Stated,
  neededFor: (time: Duration) => Duration,
): Candidate {
  const path = stated.pathOf(`nodes.${name}.lifecycle.gracePeriod`);
  const steps = candidate.steps.map((step): Intervention => {
    const needed = neededFor(totalDuration(step.settings[0]!.value));
    if (needed <= lifecycle!.gracePeriod) return step;
    const value = durationNotation(needed);
    return {
      ...step,
      label: `${step.label}, with gracePeriod: ${value}`,
      settings: [...step.settings, { path, value }],
    };
  });
  return { ...candidate, steps, isOneChange: true };
}

function ofConnections(group: NodeGroup, scenario: Scenario, stated: Stated): Candidate[] {
  const { name, lifecycle } = group;
  const drains = lifecycle && scenario.clients.some((each) => holdersOf(scenario, each).includes(name));
  const idleMin = idleOutlasting([
    ...scenario.nodes.map(({ calls }) => calls[name]),
    ...scenario.clients.filter(({ target }) => target === name),
  ]);
  const factorMax = Math.max(FACTOR_MAX.setting, (2 * idleMin) / (group.connections?.idle || Infinity));
  return Object.entries<Setting>(CONNECTIONS).flatMap(([own, setting]) => {
    const key = `connections.${own}`;
    const subject = `the ${setting.noun ?? key} of ${name}`;
    const site = { section: `nodes.${name}`, key, group: name, subject };
    const found = ofChanges({ ...site, ...(own === 'idle' && { factorMax }) }, changesOf(setting), stated);
    if (own === 'idle')
      return found.map((each) => ({
        ...each,
        steps: each.steps.filter(({ settings }) => totalDuration(settings[0]!.value) >= idleMin),
      }));
    if (own !== 'drain') return found;
    return (drains ? found : []).map((each) =>
      withGracePeriod({ ...each, isStated: true }, group, stated, (drain) => lifecycle!.preStop + drain),
    );
  });
}

function ofPolicies(scenario: Scenario, models: Models, stated: Stated): Candidate[] {
  const { nodes, clients } = scenario;
  const groupOf = (name: string) => nodes.find((group) => group.name === name);
  const modelOf = (name: string) => models.get(groupOf(name)?.model ?? '');
  const ofEdge = (group: string, callee: string, policy: Policy, isClient: boolean) => {
    const printed = printPolicy({ ...policy, like: 'none' });
    const target = groupOf(callee)!;
    const context: CallContext = {
      policy,
      isClient,
      hasOtherCallees: nodes.some((each) => each.name === group && groupsCalledBy(each).length > 1),
      callee: {
        name: callee,
        isBalanced: target.count > 1 || target.lifecycle !== undefined,
        isCacheAside: modelOf(callee)?.kind === 'cache' && groupsCalledBy(target).length === 0,
        idle: target.connections?.idle ?? Infinity,
      },
    };
    const section = isClient ? `clients.${group}` : `nodes.${group}.calls.${callee}`;
    const edge = { section, group, callee, isContended: feedsContention(callee, scenario, models) };
    const onlyListens = clients.some((each) => each.name === group && isListener(each));
    // A change that only curbs retries proves that they are the cause.
    const retries = {
      subject: `the retries of ${group} → ${callee}`,
      value: `attempts: ${printed.attempts}`,
    };
    return keysToChange(policy, onlyListens).flatMap((key) => {
      const { noun = key, isDistribution = false, controlsRepeats = false, weight = 1 } = POLICY[key];
      const subject = `the ${noun} of ${group} → ${callee}`;
      const site = { ...edge, key, subject, byDefault: printed[key], isDistribution, weight };
      return ofChanges(site, changesOf(POLICY[key], context), stated)
        .map((each) =>
          key !== 'hedge' && each.against.includes('retries') && !each.against.includes('faults')
            ? { ...each, isStated: true, factor: { ...each.factor, ...retries } }
            : each,
        )
        .map((each) => ({
          ...each,
          curbsRepeats: controlsRepeats && breaksLoop(each),
          extendsTimeout: key === 'timeout' && each.direction === 'more',
        }));
    });
  };
  return [
    ...nodes.flatMap(({ name, params, calls }) =>
      [...new Set([...Object.keys(calls), ...Object.values(params).flatMap(groupsInSteps)])].flatMap(
        (callee) =>
          ofEdge(
            name,
            callee,
            { ...defaultsFor(POLICY_DEFAULTS, modelOf(callee), groupOf(callee)), ...calls[callee] },
            false,
          ),
      ),
    ),
    ...clients.flatMap((group) => ofEdge(group.name, group.target, group, true)),
  ];
}

/** Breaks ties between changes of equal priority. Keys that are not listed come last. */
const POLICY_ORDER =
  `timeout deadline passDeadline attempts retry backoff budget pushback pace breaker hedge cancel
  limit reconnect keyLimit balance prefer eject resolve fallback idempotencyKeys`.split(/\s+/);

function keysToChange({ connection }: Policy, onlyListens: boolean): readonly (keyof Policy)[] {
  const keys = [...new Set([...POLICY_ORDER, ...Object.keys(POLICY)])] as (keyof Policy)[];
  if (!isOfSessions(connection)) return keys;
  // The operations of a session can only go to the node that holds it.
  return onlyListens ? ['connection', 'reconnect'] : keys.filter((key) => key !== 'hedge' && key !== 'eject');
}

function ofProposals(sizes: readonly Proposal[]): Candidate {
  const { subject, role, group, against, givesUp } = sizes[0]!;
  const steps = sizes.map(({ label, set, factor = 1 }) => ({
    label,
    settings: Object.entries(set).map(([path, value]) => ({ path, value })),
    factor,
  }));
  return {
    factor: { subject, role, group },
    against,
    ...(givesUp && { givesUp }),
    steps,
    direction: 'other',
    isStated: true,
    weight: 1,
  };
}

const LEVELS = ['zone', 'region'] as const;

/** The bandwidth of the network and of each link rule, if it is limited. The queue of a link is a resource of the sender. */
function ofLinks({ network }: Scenario, stated: Stated): Candidate[] {
  const all = { section: 'network', key: 'bandwidth', subject: 'the network bandwidth' };
  const { changes } = LINK.bandwidth;
  const ofRules = network.links.flatMap((rule, i) => {
    const [group] = groupsOf(rule.from);
    const [receiver] = groupsOf(rule.to);
    if (group === undefined || receiver === undefined) return [];
    const site = {
      ...all,
      section: `network.links.${i}`,
      group,
      subject: `the bandwidth ${group === receiver ? `within ${group}` : `from ${group} to ${receiver}`}`,
    };
    return changes.flatMap((each) => ofSite(site, { ...each, resource: `link to ${receiver}` }, stated));
  });
  return [...ofChanges(all, changes, stated), ...ofRules].filter(addsCapacity);
}

/** The bandwidth of the nodes of each group, and of the links between zones and between regions. */
function ofSharedBandwidths(scenario: Scenario, stated: Stated): Candidate[] {
  const raised = (site: Site, changes: readonly Change[], relieves: NonNullable<Candidate['relieves']>) =>
    ofChanges(site, changes, stated).map((each) => ({ ...each, relieves }));
  const ofNodes = {
    bandwidth: [NETWORK.in, NETWORK.out],
    'bandwidth.in': [NETWORK.in],
    'bandwidth.out': [NETWORK.out],
  };
  return [
    ...scenario.nodes.flatMap(({ name: group }) =>
      Object.entries(ofNodes).flatMap(([key, resources]) => {
        const site = { section: `nodes.${group}`, key, group, subject: `the ${key} of ${group}` };
        return raised(site, NODE.bandwidth.changes, { group, resources });
      }),
    ),
    ...LEVELS.flatMap((level) => {
      const key = `${level}Bandwidth` as const;
      const site = { section: 'network', key, subject: `the bandwidth between ${level}s` };
      return raised(site, NETWORK_KEYS[key].changes, { resources: linksIn(scenario, level) });
    }),
  ].filter(addsCapacity);
}

/** A size is a fact about the work. Its data may cross any channel. */
function ofSizes(scenario: Scenario, stated: Stated): Candidate[] {
  const groups = [...scenario.nodes, ...scenario.clients].map(({ name }) => name);
  const resources = [
    ...Object.values(NETWORK),
    ...LEVELS.flatMap((level) => linksIn(scenario, level)),
    ...groups.map((name) => `link to ${name}`),
  ];
  return [...stated.values.keys()].flatMap((path) => {
    const [section, group = '', key = '', ...operation] = path.split('.');
    if (!groups.includes(group) || !['size', ...SIZE_KEYS].includes(key)) return [];
    const site = {
      section: `${section}.${group}`,
      key: [key, ...operation].join('.'),
      group,
      subject: `the ${key} of ${[group, ...operation].join('.')}`,
      isDistribution: true,
    };
    return ofChanges(site, CLIENT.size.changes, stated).map((each) => ({ ...each, relieves: { resources } }));
  });
}

/** A batch that arrives on a schedule beside other traffic is a fact about the work, as a size is. */
function ofScheduledBatches({ clients }: Scenario): Candidate[] {
  return clients.flatMap(({ name, arrivals }): Candidate | [] => {
    if (clients.length === 1 || !isScheduledBatch(arrivals) || arrivals.size.kind !== 'fixed') return [];
    const before = arrivals.size.count;
    const count = Math.ceil(before / FACTOR_MAX.environment);
    const subject = `the batch size of ${name}`;
    const value = printArrivals({ ...arrivals, size: { kind: 'fixed', count } });
    const settings = [{ path: `clients.${name}.arrivals`, value }];
    return {
      factor: { subject, role: 'environment', value: String(before), group: name },
      against: ['overload'],
      steps: [{ label: `reduce ${subject} from ${before} to ${count}`, settings, factor: before / count }],
      direction: 'less',
      isStated: true,
      weight: 1,
    };
  });
}

function ofEnvironment(scenario: Scenario, stated: Stated): Candidate[] {
  const ofNetwork = leavesOf(NETWORK_KEYS, scenario.network).flatMap(([key, setting]) => {
    const site = {
      section: 'network',
      key,
      subject: `the network ${setting.noun ?? key}`,
      isDistribution: true,
    };
    // A bandwidth relieves particular links, which the functions above find.
    return setting.kind === 'bandwidth' ? [] : ofChanges(site, changesOf(setting), stated);
  });
  const load = loadOf(scenario);
  if (load === undefined) return ofNetwork;
  const steps = [{ label: 'halve the load', settings: load.settingsAt(load.stated / 2), factor: 2 }];
  return [
    ...ofNetwork,
    {
      factor: { subject: 'the load', role: 'environment' },
      against: ['overload'],
      steps,
      direction: 'less',
      isStated: true,
      weight: 1,
    },
  ];
}

const ofChanges = (site: Site, changes: readonly Change[], stated: Stated): Candidate[] =>
  changes.flatMap((each) => ofSite(site, each, stated));

/** The largest factor by which a number is changed. */
const FACTOR_MAX: Readonly<Record<ChangeRole, number>> = {
  setting: 100,
  limit: 100,
  hardware: 16,
  work: 10,
  environment: 10,
};

/** A value that changes apply to. */
interface Site extends Pick<Factor, 'subject' | 'group' | 'callee'> {
  /** The path of the mapping that holds the value and its sibling parameters. */
  readonly section: string;
  readonly key: string;
  /** The value if the file does not mention it. */
  readonly byDefault?: unknown;
  readonly isDistribution?: boolean;
  readonly weight?: number;
  readonly factorMax?: number;
  /** What less of this hardware gives up, besides capacity. */
  readonly lossIfLess?: string;
  /** Whether the work that passes here slows down as more of it runs at once, so that a limit can be too high. */
  readonly isContended?: boolean;
  /** Returns the whole value at the path, if the site is only a part of it. */
  embed?(text: string): string;
}

/** The values of a file. */
interface Stated {
  readonly values: ReadonlyMap<string, string>;
  /** Returns the path to set. The copies of a stack change together, unless a copy overrides the value. */
  pathOf(path: string): string;
}

function statedIn({ source, settings }: Editable): Stated {
  const own = source.values(settings);
  const copies = source.copies(settings);
  return {
    values: new Map(withInherited(own, copies).map(({ path, value }) => [path, value])),
    pathOf(path) {
      const keys = path.split('.');
      if (!copies.has(keys[1]!) || own.some((each) => each.path === path)) return path;
      return keys.map((key) => copies.get(key) ?? key).join('.');
    },
  };
}

/** Applies a declared change to a value. Some also get the opposite change. */
function ofSite(site: Site, declared: Change, stated: Stated): Candidate[] {
  const { section, key, subject, group, callee, byDefault, weight = 1 } = site;
  const { role, to, against, givesUp, from, resource } = declared;
  const inFile = stated.values.get(`${section}.${key}`);
  if (declared.ifStated && inFile === undefined) return [];
  const value = inFile ?? (typeof byDefault === 'object' ? undefined : byDefault?.toString());
  // A value with arguments, such as `zone(pending=20)`, counts as its keyword.
  if (from !== undefined && !from.map(String).includes(value?.split('(')[0] ?? '')) return [];
  const others = Object.entries(declared.with ?? {});
  const steps = rungsOf(site, declared, value).map(({ text, factor }) => ({
    label: [
      labelOf(subject, declared, value, text),
      ...others.map(([name, own]) => `with ${name}: ${own}`),
    ].join(', '),
    settings: [[key, site.embed?.(text) ?? text], ...others].map(([name, own]) => ({
      path: stated.pathOf(`${section}.${name}`),
      value: String(own),
    })),
    factor,
  }));
  const candidate: Candidate = {
    factor: {
      subject,
      role,
      ...(value && { value }),
      ...(group && { group }),
      ...(callee && { callee }),
      ...(resource && { resource }),
      ...(role === 'hardware' && to === 'less' && { isExcess: true }),
    },
    against,
    ...(givesUp && { givesUp }),
    ...(declared.shedsLoad && { shedsLoad: true }),
    steps,
    direction: typeof to === 'string' ? to : 'other',
    isStated: inFile !== undefined,
    // One of the other values may be enough, so that is tried first.
    weight: others.length > 0 ? 0.4 * weight : weight,
  };
  const opposite = to === 'more' ? oppositesOf(site, role, stated) : [];
  return steps.length === 0 ? opposite : [candidate, ...opposite];
}

/** Less hardware saves money. A lower limit raises the throughput of work that contends. */
function oppositesOf(site: Site, role: ChangeRole, stated: Stated): Candidate[] {
  const { lossIfLess: givesUp, isContended } = site;
  if (role === 'hardware')
    return ofSite(site, { role, to: 'less', against: ['cost'], ...(givesUp && { givesUp }) }, stated);
  if (role !== 'limit' || !isContended) return [];
  return ofSite(site, change.less('overload'), stated).map((each) => ({ ...each, hasOptimum: true }));
}

function rungsOf(
  { isDistribution = false, factorMax }: Site,
  { to, role, start, reach }: Change,
  value = '',
): readonly Rung[] {
  if (typeof to === 'object')
    return String(to.value) === value ? [] : [{ text: String(to.value), factor: 1 }];
  if (to === 'more' && value === 'unlimited') return [];
  const ladderFrom = (text: string) => {
    const needed = reach === undefined ? 0 : factorBetween(text, String(reach), to);
    return ladderOf(text, to, Math.max(factorMax ?? FACTOR_MAX[role], needed), isDistribution);
  };
  if (start === undefined || numbersIn(value).some(({ number }) => number > 0)) return ladderFrom(value);
  const below = to === 'more' ? ladderOf(String(start), 'less', FACTOR_MAX[role], isDistribution) : [];
  return [
    ...below.map(({ text, factor }) => ({ text, factor: 1 / factor })).reverse(),
    { text: String(start), factor: 1 },
    ...ladderFrom(String(start)),
  ];
}

function labelOf(subject: string, { to }: Change, before: string | undefined, after: string): string {
  if (before === undefined || before === 'none') return `set ${subject} to ${after}`;
  return `${to === 'more' ? 'raise' : to === 'less' ? 'reduce' : 'change'} ${subject} from ${before} to ${after}`;
}
