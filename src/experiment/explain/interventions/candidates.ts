/** Lists everything that a search may change in a scenario, from what parameters and families declare. */

import type { Factor } from '../../../analysis/results/advice.js';
import type { ChangeRole, Proposal } from '../../../model/change.js';
import { type Change, change } from '../../../model/change.js';
import type { AnyModel } from '../../../model/model.js';
import type { ParamSpec } from '../../../model/params.js';
import type { Policy } from '../../../model/policy.js';
import { unusedParams } from '../../../scenario/applies-when.js';
import { groupsInSteps } from '../../../scenario/called-groups.js';
import type { NodeGroup } from '../../../scenario/node-group.js';
import { paramTree } from '../../../scenario/print.js';
import { resizerOf } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Setting } from '../../../scenario/settings.js';
import { withInherited } from '../../../scenario/settings.js';
import type { Models, ScenarioFile } from '../../../scenario/source.js';
import { numbersIn } from '../../../scenario/vary.js';
import { defaultsFor, POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import { printPolicy } from '../../../sim/calls/policy.js';
import { loadOf } from '../../run/load.js';
import type { Changes } from './core-changes.js';
import { changesByKind, LIFECYCLE_CHANGES, MORE_NODES, policyChanges } from './core-changes.js';
import type { Rung } from './ladder.js';
import { ladderOf, totalDuration } from './ladder.js';

/** A scenario file and the settings that override its values. */
export interface Editable {
  readonly source: Pick<ScenarioFile, 'file' | 'loadAgain' | 'values' | 'copies'>;
  readonly settings: readonly Setting[];
}

/** A labelled list of settings. */
export interface Intervention {
  readonly label: string;
  readonly settings: readonly Setting[];
  /** By which factor a number changes, or 1 if the change has no size. */
  readonly factor: number;
}

/** One thing to change, in one direction. */
export interface Candidate extends Pick<Change, 'against' | 'givesUp'> {
  readonly factor: Factor;
  /** The sizes of the change, the smallest first. The parser may reject some. */
  readonly steps: readonly Intervention[];
  readonly direction: 'more' | 'less' | 'other';
  /** Whether the file mentions the value. */
  readonly isStated: boolean;
  /** For a part of a group's work, its size relative to the largest part. Otherwise 1. */
  readonly weight: number;
}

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
  readonly byDefault: unknown;
  readonly isDistribution?: boolean;
  readonly weight?: number;
}

/** The values of a file. */
interface Stated {
  readonly values: ReadonlyMap<string, string>;
  /** Returns the path to set. The copies of a stack change together, unless a copy overrides the value. */
  pathOf(path: string): string;
}

export function candidatesOf(design: Editable): readonly Candidate[] {
  const { scenario, models } = design.source.loadAgain(design.settings);
  const stated = statedIn(design);
  return [
    ...scenario.nodes.flatMap((group) => [
      ...ofParams(group, models.get(group.model)!, stated),
      ...ofGroup(group, scenario, models, stated),
    ]),
    ...ofPolicies(scenario, models, stated),
    ...scenario.families
      .flatMap(({ proposals }) => proposals.flatMap((propose) => propose(scenario)))
      .map(ofProposal),
    ...ofEnvironment(scenario, stated),
  ];
}

function statedIn({ source, settings }: Editable): Stated {
  const [own, copies] = [source.values(settings), source.copies(settings)];
  return {
    values: new Map(withInherited(own, copies).map(({ path, value }) => [path, value])),
    pathOf(path) {
      const keys = path.split('.');
      if (!copies.has(keys[1]!) || own.some((each) => each.path === path)) return path;
      return keys.map((key) => copies.get(key) ?? key).join('.');
    },
  };
}

function ofParams(group: NodeGroup, model: AnyModel, stated: Stated): Candidate[] {
  const specs = Object.entries<ParamSpec>(model.params);
  const declaresChanges = specs.some(([, { changes }]) => changes !== undefined);
  const unused = unusedParams(model, group.params).map(({ param }) => param);
  return specs.flatMap(([name, spec]) => {
    if (unused.includes(name)) return [];
    const changes = spec.changes ?? (declaresChanges ? [] : changesByKind(spec));
    return changes.flatMap((each) => {
      const key = each.within === undefined ? name : `${name}.${each.within}`;
      const site: Site = {
        section: `nodes.${group.name}.params`,
        key,
        group: group.name,
        subject: `the ${key === 'service' ? 'service time' : key} of ${group.name}`,
        byDefault: each.within === undefined ? paramTree(group.params[name]!, spec) : undefined,
        isDistribution: spec.kind === 'delay' || spec.kind === 'delays' || spec.kind === 'steps',
      };
      return spec.kind === 'steps' || spec.kind === 'delays'
        ? ofWork(site, each, spec, stated)
        : ofSite(site, each, stated);
    });
  });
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
    if (FAILING_STEP.test(text))
      return ofSite({ ...site, key, subject: `the errors of ${owner}` }, FEWER_FAILURES, stated);
    if (kind === 'steps' && !TIMED_STEP.test(text)) return [];
    const subject = `the ${kind === 'steps' ? 'work' : `${site.key} time`} of ${owner}`;
    return ofSite({ ...site, key, subject, weight: totalDuration(text) / longest }, declared, stated);
  });
}

function ofGroup(
  { name, count, lifecycle }: NodeGroup,
  { nodes }: Scenario,
  models: Models,
  stated: Stated,
): Candidate[] {
  const site = { section: `nodes.${name}`, group: name, byDefault: undefined };
  const size = { ...site, key: 'count', subject: `the node count of ${name}`, byDefault: count };
  const disk = { ...site, key: 'disk.sync', subject: `the disk sync time of ${name}`, isDistribution: true };
  const ofLifecycle = (key: string) => ({
    ...site,
    key: `lifecycle.${key}`,
    subject: `the lifecycle.${key} of ${name}`,
    isDistribution: true,
  });
  return [
    // With an autoscaler, the count is only the initial size, which would help for no longer than a run lasts.
    ...(resizerOf(name, nodes, models) ? [] : ofSite(size, MORE_NODES, stated)),
    ...ofSite(disk, change.work(), stated),
    ...(lifecycle ? ofSection(LIFECYCLE_CHANGES, ofLifecycle, stated) : []),
  ];
}

function ofPolicies({ nodes, clients }: Scenario, models: Models, stated: Stated): Candidate[] {
  const modelOf = (name: string) => models.get(nodes.find((group) => group.name === name)?.model ?? '');
  const ofEdge = (group: string, callee: string, policy: Policy, isClient: boolean) => {
    const printed = printPolicy({ ...policy, like: 'none' });
    const siteOf = (key: string): Site => ({
      section: isClient ? `clients.${group}` : `nodes.${group}.calls.${callee}`,
      key,
      group,
      callee,
      subject: `the ${POLICY_NOUNS[key] ?? key} of ${group} → ${callee}`,
      byDefault: printed[key],
      isDistribution: key === 'backoff',
    });
    return ofSection(
      policyChanges({
        callee: nodes.find(({ name }) => name === callee)!,
        policy,
        isClient,
        isCache: modelOf(callee)?.kind === 'cache',
      }),
      siteOf,
      stated,
    );
  };
  return [
    ...nodes.flatMap(({ name, params, calls }) =>
      [...new Set([...Object.keys(calls), ...Object.values(params).flatMap(groupsInSteps)])].flatMap(
        (callee) =>
          ofEdge(name, callee, { ...defaultsFor(POLICY_DEFAULTS, modelOf(callee)), ...calls[callee] }, false),
      ),
    ),
    ...clients.flatMap((group) => ofEdge(group.name, group.target, group, true)),
  ];
}

const POLICY_NOUNS: Readonly<Record<string, string>> = {
  limit: 'connection pool',
  balance: 'load balancing',
  prefer: 'locality preference',
  retry: 'retry rule',
  budget: 'retry budget',
  hedge: 'hedging',
  eject: 'outlier ejection',
  resolve: 'name resolution',
};

function ofProposal({ subject, role, group, label, set, ...declared }: Proposal): Candidate {
  const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
  return {
    ...declared,
    factor: { subject, role, group },
    steps: [{ label, settings, factor: 1 }],
    direction: 'other',
    isStated: true,
    weight: 1,
  };
}

function ofEnvironment(scenario: Scenario, stated: Stated): Candidate[] {
  const network = {
    section: 'network',
    key: 'latency',
    subject: 'the network latency',
    byDefault: undefined,
    isDistribution: true,
  };
  const ofNetwork = ofSite(network, { role: 'environment', to: 'less', against: ['latency'] }, stated);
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

const ofSection = (changes: Changes, siteOf: (key: string) => Site, stated: Stated): Candidate[] =>
  Object.entries(changes).flatMap(([key, own]) => own.flatMap((each) => ofSite(siteOf(key), each, stated)));

/** Applies a declared change to a value. Hardware also gets the opposite change, which saves money. */
function ofSite(site: Site, declared: Change, stated: Stated): Candidate[] {
  const { section, key, subject, group, callee, byDefault, weight = 1 } = site;
  const { role, to, against, givesUp, from, resource } = declared;
  const inFile = stated.values.get(`${section}.${key}`);
  const value = inFile ?? (typeof byDefault === 'object' ? undefined : byDefault?.toString());
  // A value with arguments, such as `zone(pending=20)`, counts as its keyword.
  if (from !== undefined && !from.map(String).includes(value?.split('(')[0] ?? '')) return [];
  const others = Object.entries(declared.with ?? {});
  const steps = rungsOf(site, declared, value).map(({ text, factor }) => ({
    label: [
      labelOf(subject, declared, value, text),
      ...others.map(([name, own]) => `with ${name}: ${own}`),
    ].join(', '),
    settings: [[key, text], ...others].map(([name, own]) => ({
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
    },
    against,
    ...(givesUp && { givesUp }),
    steps,
    direction: typeof to === 'string' ? to : 'other',
    isStated: inFile !== undefined,
    weight,
  };
  const opposite =
    role === 'hardware' && to === 'more' ? ofSite(site, { role, to: 'less', against: ['cost'] }, stated) : [];
  return steps.length === 0 ? opposite : [candidate, ...opposite];
}

function rungsOf({ isDistribution = false }: Site, { to, role, start }: Change, value = ''): readonly Rung[] {
  if (typeof to === 'object')
    return String(to.value) === value ? [] : [{ text: String(to.value), factor: 1 }];
  if (start === undefined || numbersIn(value).some(({ number }) => number > 0))
    return ladderOf(value, to, FACTOR_MAX[role], isDistribution);
  return [
    { text: String(start), factor: 1 },
    ...ladderOf(String(start), to, FACTOR_MAX[role], isDistribution),
  ];
}

function labelOf(subject: string, { to }: Change, before: string | undefined, after: string): string {
  if (before === undefined || before === 'none') return `set ${subject} to ${after}`;
  return `${to === 'more' ? 'raise' : to === 'less' ? 'reduce' : 'change'} ${subject} from ${before} to ${after}`;
}

/** Whether the candidate makes a resource larger. */
export const addsCapacity = ({ factor: { role }, direction }: Candidate): boolean =>
  (role === 'limit' || role === 'hardware') && direction !== 'less';
