/** Reads the key `versions` of a node group. */

import { type Entry, entriesIn, type Node } from '../../language/document.js';
import { readSettings, type Section } from '../../language/read-settings.js';
import { entriesOf, join, quoted } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import { FIRST_VERSION } from '../../model/control-plane.js';
import type { AnyModel } from '../../model/model.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { ScenarioContext } from '../context.js';
import type { NODE } from '../keys/node.js';
import { VERSION } from '../keys/node.js';
import type { NodeGroup, Version } from '../node-group.js';
import { checkLeakOfVersion } from '../pods/read-memory.js';
import { calleesOf } from '../policy-usage.js';
import { reportInapplicable, reportNoEffect } from './no-effect.js';
import { readParams, visible } from './params.js';

type NodeSection = Section<typeof NODE>;

/** The names of all versions, or `undefined` if the group has only the first. */
export function versionNames(section: NodeSection): readonly string[] | undefined {
  const stated = entriesIn(section.node('versions')).map(({ key }) => key);
  return stated.length === 0 ? undefined : [...new Set([FIRST_VERSION, ...stated])];
}

/** The group whose versions are read. Its own parameters have no errors. */
interface Base extends Pick<NodeGroup, 'name' | 'params'> {
  readonly section: NodeSection;
  readonly path: string;
}

export function readVersions(context: ScenarioContext, base: Base, groups: Groups): readonly Version[] {
  const node = base.section.node('versions');
  const path = join(base.path, 'versions');
  if (node === undefined) return [];
  const { changesSize, resizers } = groups.get(base.name)!;
  if (changesSize !== true || resizers?.some(({ isRollout }) => isRollout) === false) {
    const hint = `add a model that releases a version of ${base.name}, or remove versions`;
    reportNoEffect(context, node, path, { needs: 'a rollout', hint, causes: ['nodes'] });
    return [];
  }
  return entriesOf(context, node, path, 'versions by name').flatMap(
    (entry) => readVersion(context, entry, join(path, entry.key), base, groups) ?? [],
  );
}

function readVersion(
  context: ScenarioContext,
  { key: name, keyOffset, value }: Entry,
  path: string,
  base: Base,
  groups: Groups,
): Version | undefined {
  const { model, resources } = groups.get(base.name)!;
  if (!NAME.test(name) || name in (model!.measures ?? {}) || resources?.()?.includes(name))
    context.reportAt(keyOffset, path, {
      expected: `a name such as v2 that is not a resource or a measure of ${base.name}`,
      received: quoted(name),
      hint: undefined,
    });
  const read = readSettings(context, value, path, VERSION, keyOffset);
  checkLeakOfVersion(context, read, path, groups.get(base.name)!);
  reportInapplicable(context, read);
  if (model!.program !== undefined)
    reportNoEffect(context, read.node('above'), join(path, 'above'), {
      needs: 'a model',
      hint: 'the requests that a program reads from its connections are not counted',
      causes: [],
    });
  for (const key of name === FIRST_VERSION ? (['params', 'neverReady'] as const) : [])
    reportNoEffect(context, read.node(key), join(path, key), {
      needs: `another version than ${FIRST_VERSION}`,
      hint: `the nodes run ${FIRST_VERSION} when the run begins; they are ready, and have the params of ${base.name}`,
      causes: [],
    });
  const params = readOverrides(context, read.node('params'), join(path, 'params'), base, groups);
  return read.complete && params && { name, params, defects: read.complete };
}

/** The overrides are checked together with the parameters that they leave unchanged. */
function readOverrides(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  base: Base,
  groups: Groups,
): Version['params'] | undefined {
  if (node === undefined) return {};
  const model = groups.get(base.name)!.model!;
  const own = entriesOf(context, node, path, `parameters of ${model.name}`);
  const kept = entriesIn(base.section.node('params')).filter(({ key }) =>
    own.every((each) => each.key !== key),
  );
  const merged: Node = { kind: 'map', entries: [...kept, ...own], offset: node.offset };
  const all = readParams(context, merged, path, model, groups, base.name, node.offset);
  if (all === undefined) return undefined;
  for (const { key, keyOffset } of own) {
    const hint = whyFixed(model, base, key, { ...base.params, [key]: all[key]! });
    if (hint !== undefined)
      context.reportAt(keyOffset, join(path, key), {
        expected: 'a parameter that can differ between versions',
        received: quoted(key),
        hint,
      });
  }
  return Object.fromEntries(own.map(({ key }) => [key, all[key]!]));
}

function whyFixed(model: AnyModel, base: Base, key: string, changed: Base['params']): string | undefined {
  if (key === 'like') return 'state the parameters that differ';
  const resourcesWith = (params: Base['params']) => JSON.stringify(model.resources?.(visible(params)));
  if (resourcesWith(changed) !== resourcesWith(base.params))
    return `all versions of ${base.name} have the same resources; use slowdown for a version with less capacity`;
  const calleesWith = (params: Base['params']) => calleesOf({ name: base.name, params, calls: {} }, model);
  const added = [...(calleesWith(changed) ?? [])].find(
    (each) => calleesWith(base.params)?.has(each) === false,
  );
  return (
    added && `a version can call only the groups that ${FIRST_VERSION} calls, and ${added} is not among them`
  );
}
