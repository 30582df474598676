/** Reads the key `lifecycle` of a node group, and checks the groups that change size. */

import { defaultOf, type Section } from '../../language/read-settings.js';
import { createParseContext, isNull, join, plain, quoted } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { hostsNodes, resizes, scalable } from '../../model/control-plane.js';
import { consumerParamsOf } from '../../model/extensions.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { LIFECYCLE, type Lifecycle, startTimeOf } from '../../sim/deployments/lifecycle.js';
import { groupsNamed } from '../called-groups.js';
import type { ScenarioContext } from '../context.js';
import { formerValue } from '../defaults/former.js';
import type { NODE } from '../keys/node.js';
import { resizedBy, slotsOf } from '../resized.js';
import { reportNoEffect } from './no-effect.js';
import { readParams, resourcesOf, visible } from './params.js';

interface Sketched {
  readonly entry: { readonly key: string; readonly keyOffset: number };
  readonly section: Section<typeof NODE>;
  readonly path: string;
}

/**
 * Completes the groups with what their parameters imply: their resources, and for a group that changes size, the number
 * of nodes that it may have. Errors in the parameters are reported later.
 */
export function completeGroups(
  context: ScenarioContext,
  nodes: readonly Sketched[],
  groups: Map<string, Group>,
): void {
  const silent = { ...context, ...createParseContext(context, []) };
  const paramsOf = ({ entry, section, path }: Sketched, known: Groups) => {
    const model = groups.get(entry.key)?.model;
    return (
      model && readParams(silent, section.node('params'), join(path, 'params'), model, known, entry.key, 0)
    );
  };
  addGauges(nodes, groups, (each) => paramsOf(each, groups));
  const plainGroups = new Map(groups);
  for (const each of nodes) {
    const group = groups.get(each.entry.key);
    const resources = () => {
      const params = paramsOf(each, plainGroups);
      return params && resourcesOf(group!.model!, params, true);
    };
    const params = () => {
      const settings = paramsOf(each, plainGroups);
      return settings && visible(settings);
    };
    const named = () => {
      const settings = paramsOf(each, plainGroups);
      return settings && Object.values(settings).flatMap(groupsNamed);
    };
    if (group?.kind === 'nodes') groups.set(group.name, { ...group, resources, params, named });
  }
  const written = nodes.map((each) => {
    const { model, count = 1, versions, memory } = groups.get(each.entry.key) ?? {};
    const lifecycle = each.section.node('lifecycle');
    const { machines } = (lifecycle?.kind === 'map' ? plain(lifecycle) : {}) as { machines?: string };
    const params = resizes.of(model) === undefined ? {} : paramsOf(each, groups);
    return {
      name: each.entry.key,
      count,
      model: params && model,
      params: params ?? {},
      lifecycle: lifecycle && { machines },
      runtime: { memory },
      versions,
    };
  });
  const ranges = written.flatMap(({ model, params }) => resizedBy(model, params) ?? []);
  const initialOf = (name: string, count: number): number => {
    const own = ranges.filter(({ group, min }) => group === name && min !== undefined);
    if (own.length === 0) return count;
    return Math.min(Math.max(count, ...own.map(({ min }) => min!)), Math.max(...own.map(({ max }) => max)));
  };
  const stated = written.map((each) => ({ ...each, count: initialOf(each.name, each.count) }));
  const slots = slotsOf(stated, ({ model }) => model);
  // If a resizing model has invalid parameters, its target is unknown, so any group might be that target.
  const isUnknown = stated.some(
    ({ name, model }) => model === undefined && resizes.of(groups.get(name)?.model),
  );
  const resizersOf = (group: string) =>
    stated.flatMap(({ name, model, params }) => {
      const resized = resizedBy(model, params);
      return resized?.group === group
        ? { name, isOnDemand: resized.isOnDemand === true, isRollout: resized.isRollout === true }
        : [];
    });
  for (const [name, group] of groups)
    if (slots.has(name) || (isUnknown && scalable.of(group.model)))
      groups.set(name, {
        ...group,
        count: slots.get(name),
        initialCount: group.count === undefined ? undefined : initialOf(name, group.count),
        changesSize: true,
        sizeMax: Math.max(
          initialOf(name, group.count ?? 1),
          ...ranges.flatMap((each) => (each.group === name ? each.max : [])),
        ),
        ...(!isUnknown && { resizers: resizersOf(name) }),
      });
    // `readLifecycle` reports a count of 0 as an error, so do not check selectors against that count.
    else if (group.kind === 'nodes' && group.count === 0) groups.set(name, { ...group, count: undefined });
}

/** Gives each group the gauges that exist with its parameters, and the consumers of a queue those of the queue. */
function addGauges(
  nodes: readonly Sketched[],
  groups: Map<string, Group>,
  paramsOf: (group: Sketched) => ReturnType<typeof readParams> | undefined,
): void {
  for (const each of nodes) {
    const group = groups.get(each.entry.key);
    if (group?.model?.gauges === undefined) continue;
    const params = paramsOf(each);
    const gauges = Object.fromEntries(
      Object.entries(group.model.gauges).filter(
        ([, { exists }]) => !params || !exists || exists(visible(params)),
      ),
    );
    groups.set(group.name, { ...group, gauges });
    for (const name of consumerParamsOf(group.model).flatMap((param) =>
      params ? groupsNamed(params[param]!) : [],
    )) {
      const consumer = groups.get(name)!;
      if (consumer.model?.gauges === undefined) groups.set(name, { ...consumer, gauges });
    }
  }
}

/** Returns `undefined` for a group of fixed size, and after an error. */
export function readLifecycle(
  context: ScenarioContext,
  { entry, section, path }: Sketched,
  groups: Groups,
): Lifecycle | undefined {
  const node = section.node('lifecycle');
  const count = section.node('count');
  const at = join(path, 'lifecycle');
  const { changesSize, model } = groups.get(entry.key)!;
  if (changesSize !== true) {
    if (section.values.count === 0)
      context.report(count!, join(path, 'count'), {
        expected: 'a whole number of at least 1',
        received: '0',
        hint: 'only a group that changes size can start without nodes',
      });
    const hint = `add a model that changes the size of ${entry.key}, such as an autoscaler, or remove lifecycle`;
    reportNoEffect(context, node, at, { needs: 'a group that changes size', hint, causes: ['nodes'] });
    return undefined;
  }
  if (scalable.of(model) !== true && model?.program === undefined)
    context.report(section.node('model')!, join(path, 'model'), {
      expected: 'a model whose groups can change size',
      received: quoted(model!.name),
      hint: `${entry.key} is resized, runs on machines or has a lifecycle, but its nodes hold data or keep a list of their peers; use a stateless model such as service`,
    });
  const read = section.part('lifecycle');
  const { machines } = read.values;
  const hosts = [...groups.values()].flatMap(({ name, model }) =>
    hostsNodes.of(model) && name !== entry.key ? name : [],
  );
  if (machines !== undefined && (!hosts.includes(machines) || hostsNodes.of(model)))
    context.report(read.node('machines')!, join(at, 'machines'), {
      expected:
        hosts.length === 0
          ? 'a group of machines, but the scenario has none'
          : `a group of machines: ${oneOf(hosts)}`,
      received: quoted(machines),
      hint: didYouMean(machines, hosts),
    });
  const rollouts = groups.get(entry.key)!.resizers?.filter(({ isRollout }) => isRollout) ?? [];
  if (rollouts.length > 1)
    context.reportAt(entry.keyOffset, path, {
      expected: 'one rollout for this group',
      received: rollouts.map(({ name }) => name).join(' and '),
      hint: 'one rollout can release several versions, one after another',
    });
  checkOnDemand(context, { entry, section, path }, read, groups);
  const start = read.node('start');
  if (start !== undefined && !isNull(start)) return read.complete;
  return read.complete && { ...read.complete, start: defaultStart(context, groups.get(entry.key)!) };
}

const FORMER_START = { value: '0s', until: '0.5.0' };

function defaultStart({ writer }: ScenarioContext, { model, resizers = [] }: Group): Lifecycle['start'] {
  const isOnDemand = resizers.some((each) => each.isOnDemand);
  const text = formerValue(FORMER_START, writer) ?? startTimeOf(model, isOnDemand).default;
  return defaultOf({ ...LIFECYCLE.start, default: text }) as Lifecycle['start'];
}

/** A model that starts instances on demand addresses them itself, and must be the only one that resizes the group. */
function checkOnDemand(
  context: ScenarioContext,
  { entry, path }: Sketched,
  read: Section<typeof LIFECYCLE>,
  groups: Groups,
): void {
  const { resizers = [] } = groups.get(entry.key)!;
  const owner = resizers.find(({ isOnDemand }) => isOnDemand);
  if (owner === undefined) return;
  const why = `${owner.name} starts and ends the nodes of ${entry.key} on demand`;
  if (resizers.length > 1)
    context.reportAt(entry.keyOffset, path, {
      expected: 'one model that changes the size of this group',
      received: resizers.map(({ name }) => name).join(' and '),
      hint: why,
    });
  for (const key of ['discovery', 'preStop', 'gracePeriod'] as const)
    reportNoEffect(context, read.node(key), join(join(path, 'lifecycle'), key), {
      needs: 'a group whose nodes are discovered and drained',
      hint: `${why}; remove ${key}`,
      causes: ['nodes'],
    });
}
