/** Finds the faults that a scenario allows, and the nodes that each can hit, from the declarations of faults and models. */

import { SECOND } from '../../../kernel/time.js';
import { withKeyword } from '../../../language/keyword.js';
import type { Selector } from '../../../language/selectors/selector.js';
import { forwards } from '../../../model/extensions.js';
import { groupsCalledBy } from '../../../scenario/called-groups.js';
import { keywordsOf } from '../../../scenario/family.js';
import { contradictionOf } from '../../../scenario/never.js';
import { visible } from '../../../scenario/read/params.js';
import { isInfrastructure } from '../../../scenario/resized.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import type { Action } from '../../../sim/faults/action.js';
import type { FaultPreset } from '../../../sim/faults/fault.js';
import { type AnyFault, FAULTS, type FaultAction, faultsWith } from '../../../sim/faults/index.js';
import type { FaultOffers, OfferedFault } from '../messages.js';

type Preset = FaultPreset<Action>;

const selectorOf = (group: string): Selector => ({ kind: 'group', group });

export const faultsOf = ({ families }: Scenario): readonly AnyFault[] =>
  faultsWith(keywordsOf(families).fault);

export function offersOf(scenario: Scenario, models: Models, hasDuration: boolean): FaultOffers {
  const { nodes, clients, faults, duration, warmUp, timing } = scenario;
  // A file whose faults have rates takes none with a time.
  const keywords = timing?.recurring ? [] : faultsOf(scenario);
  const kinds = keywords
    .flatMap((keyword) => (keyword.presets ?? []).map((each) => offered(scenario, models, keyword, each)))
    .filter(({ groups }) => groups.length > 0);
  return {
    kinds: kinds.toSorted((a, b) => b.target.localeCompare(a.target) || a.label.localeCompare(b.label)),
    reaches: [
      ...nodes.map((group) => [group.name, reachesOf(group, models)] as const),
      ...clients.map(({ name }) => [name, { [ONE]: `${name}/1`, [ALL]: name }] as const),
    ],
    at_s: Number(((warmUp + duration) / 2 / SECOND).toPrecision(3)),
    firstAt_s: faults[0] && faults[0].at / SECOND,
    end_s: hasDuration ? duration / SECOND : undefined,
  };
}

const ONE = 'one node';
const ALL = 'the whole group';

function reachesOf({ name, model, params, count }: NodeGroup, models: Models): Record<string, string> {
  const roles = Object.entries(models.get(model)!.roles?.(visible(params), count) ?? {});
  return {
    ...(count > 0 && { [ONE]: `${name}/1` }),
    [ALL]: name,
    ...Object.fromEntries(roles.flatMap(([role, label]) => (label ? [[label, `${role}(${name})`]] : []))),
  };
}

function offered(scenario: Scenario, models: Models, keyword: AnyFault, preset: Preset): OfferedFault {
  const { hitsClients, hitsModel } = keyword;
  const isAllowed = (name: string) => {
    const action = withKeyword(FAULTS, keyword, preset.action(selectorOf(name), selectorOf(name)));
    return contradictionOf(scenario, action as FaultAction) === undefined;
  };
  const nodes = scenario.nodes.filter(
    (group) => (hitsModel ?? group.model) === group.model && has(preset.needs, group, scenario, models),
  );
  const printed = keyword.print(preset.action(selectorOf('$nodes'), selectorOf('$caller')));
  return {
    label: preset.label,
    target: preset.isOfLink ? 'link' : 'node',
    entry: Object.entries(printed)
      .flatMap(([key, value]) => (value === undefined ? [] : `${key}: ${value}`))
      .join(', '),
    groups: [...nodes, ...(hitsClients ? scenario.clients : [])].map(({ name }) => name).filter(isAllowed),
  };
}

function has(need: Preset['needs'], group: NodeGroup, { nodes, clients }: Scenario, models: Models): boolean {
  const model = models.get(group.model)!;
  if (need === undefined) return true;
  if (isInfrastructure(model)) return false;
  if (need === 'messages') return true;
  // A group that only passes requests on spends time on them only in a resource.
  if (need === 'work')
    return (
      forwards.of(model) === undefined ||
      Object.values(model.resources?.(visible(group.params)) ?? {}).some(({ isQueue }) => !isQueue)
    );
  return (
    clients.some(({ target }) => target === group.name) ||
    nodes.some((other) => groupsCalledBy(other).includes(group.name))
  );
}
