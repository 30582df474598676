/** Creates a model's invariant monitor, and counts how often each invariant (rule) is checked. */

import { cached } from '../../kernel/cached.js';
import { copyOf } from '../../kernel/collect.js';
import { END_TO_END } from '../../model/end-to-end.js';
import type { NodeId } from '../../model/message.js';
import type { AnyModel } from '../../model/model.js';
import type { MonitoredGroup } from '../../model/monitor.js';
import type { WorldCore } from './core.js';
import type { GroupOptions } from './groups.js';
import type { Group } from './node.js';

// biome-ignore lint/suspicious/noExplicitAny: each group has its own model's names
export type AnyMonitoredGroup = MonitoredGroup<any>;

const zeros = cached((rules: readonly string[]) => Object.fromEntries(rules.map((rule) => [rule, 0])));

export function watchedBy(
  { name: model, rules = [] }: AnyModel,
  {
    members,
    name,
    measure,
    params = () => ({}),
    isBounded = () => false,
    peerMessages = () => 0,
    isHonest = () => true,
    reaches = () => true,
  }: Pick<AnyMonitoredGroup, 'members' | 'name' | 'measure'> & Partial<AnyMonitoredGroup>,
): AnyMonitoredGroup {
  const checked: Record<string, number> = copyOf(zeros(rules));
  return {
    members,
    name,
    measure,
    params,
    isBounded,
    peerMessages,
    isHonest,
    reaches,
    checked,
    check(rule, holds, explanation) {
      const times = checked[rule];
      if (times === undefined) throw new Error(`"${rule}" is not among the rules of ${model}`);
      checked[rule] = times + 1;
      return holds ? undefined : { rule, explanation: explanation() };
    },
  };
}

/**
 * Declares the measures of a new group. Creates the model's monitor, if it has one, and a check count for each rule.
 */
export function monitored(
  { nodes, measures, network }: Pick<WorldCore, 'nodes' | 'measures' | 'network'>,
  { name: group, model, params, bounded = [], measures: more }: GroupOptions,
  members: readonly NodeId[],
): Pick<Group, 'monitor' | 'checked'> {
  const { [END_TO_END]: _, ...always } = model?.measures ?? {};
  measures.declare(group, { ...(bounded.includes(END_TO_END) ? model?.measures : always), ...more });
  if (model?.monitor === undefined) return { monitor: undefined, checked: {} };
  // Once a monitor has asked about the expectations, its values may depend on them.
  let hasAsked = false;
  const watched = watchedBy(model, {
    members,
    name: (node) => nodes[node]!.name,
    measure: (measure, value, options) =>
      hasAsked
        ? measures.note(group, measure, value, options)
        : measures.report(group, measure, value, options),
    params: () => (params?.(members[0]!, group) ?? {}) as ReturnType<AnyMonitoredGroup['params']>,
    isBounded(measure) {
      hasAsked ||= !measures.isReading;
      return bounded.includes(measure);
    },
    peerMessages: () => nodes[members[0]!]!.group.peerMessages,
    isHonest: (node) => nodes[node]!.isHonest,
    reaches: (from, to) => !network.rules.some((rule) => rule.action !== 'copy' && rule.blocks(from, to)),
  });
  const monitor = model.monitor(watched);
  return { monitor, checked: monitor.hasNoRules ? {} : watched.checked };
}
