/** A node group of a scenario, with its parameters, call policies, clock and disk. */

import type { Json } from '../kernel/json.js';
import type { Distribution } from '../language/distributions/index.js';
import type { DataOf } from '../language/setting.js';
import { FIRST_VERSION } from '../model/control-plane.js';
import type { MeasuresSpec } from '../model/params.js';
import type { Policy } from '../model/policy.js';
import type { ProgramFiles } from '../model/program.js';
import type { Groups } from '../sim/declared-groups.js';
import type { Defects } from '../sim/deployments/defects.js';
import type { Lifecycle } from '../sim/deployments/lifecycle.js';
import type { Placement } from '../sim/places/placement.js';
import { measuresOfPod, type PodSpec } from '../sim/pods/resources.js';
import type { OperationSteps } from '../sim/steps/index.js';
import { measuresOfSteps, rolesOfSteps } from '../sim/steps/measures.js';
import { allSteps } from '../sim/steps/parts.js';
import { isPush, type PushStep } from '../sim/steps/push.js';
import type { ServerConnections } from '../sim/world/server-connections.js';
import type { Bandwidth, Sizes } from '../sim/world/wire/sizes.js';
import type { NODE } from './keys/node.js';
import type { Price } from './price.js';

/** The keys that a group holds in another form than the parser reads them. */
type Derived = 'model' | 'code' | 'resources' | 'runtime' | 'connections' | 'lifecycle' | 'price';

export interface NodeGroup extends DataOf<typeof NODE, Derived>, PodSpec, Sizes {
  readonly name: string;
  /** The name of a model, or the path of a custom model or a program. */
  readonly model: string;
  /** The environment variables of a program. Only a group that runs a program has this field. */
  readonly env?: Readonly<Record<string, string>>;
  /** The files that a program can read, besides those of installed packages. */
  readonly files?: ProgramFiles;
  /** Absent if the nodes are not in any region or zone. */
  readonly placement?: Placement;
  /** Every parameter of the model, with defaults. */
  readonly params: Readonly<Record<string, ParamSetting>>;
  /** The call policy for each called group. These settings override the model's defaults. */
  readonly calls: Readonly<Record<string, Partial<Policy>>>;
  /** Absent if all its keys have their defaults. */
  readonly connections?: ServerConnections;
  /** Only a group that changes size has this field. `count` is then its initial size. */
  readonly lifecycle?: Lifecycle;
  readonly price?: Price;
  readonly bandwidth?: Bandwidth;
  /** The entries under `versions`, if there are any. The first version need not be among them. */
  readonly versions?: readonly Version[];
}

export interface Version {
  readonly name: string;
  /** The parameters that differ from those of the group. */
  readonly params: NodeGroup['params'];
  readonly defects: Defects;
}

/** The names of all versions of a group, or `undefined` if it has only the first. */
export const versionsOf = ({ versions }: NodeGroup): readonly string[] | undefined =>
  versions && [...new Set([FIRST_VERSION, ...versions.map(({ name }) => name)])];

/**
 * The value of a model parameter. Its form depends on the parameter's kind. The keyword `unlimited` is stored as
 * `Infinity`, even for a parameter that normally holds a distribution.
 */
export type ParamSetting =
  | number
  | boolean
  | string
  | { readonly distribution: Distribution }
  /** A delay for each operation. `other` applies to all operations that are not named. */
  | {
      readonly delays: readonly { readonly operation: string; readonly distribution: Distribution }[];
      readonly other: Distribution;
    }
  | { readonly nodes: readonly string[] }
  | { readonly routes: readonly { readonly group: string; readonly share: number }[] }
  | { readonly names: readonly string[] }
  /** The steps for each operation. */
  | { readonly steps: readonly OperationSteps[] }
  | { readonly list: readonly string[] }
  | { readonly counts: readonly number[] }
  /**
   * A structured parameter: its value in the file, its value as parsed by the model, and the groups that it refers to.
   * `operations` lists the operations that it expects its group to receive.
   */
  | {
      readonly written: Json | undefined;
      readonly value: unknown;
      readonly groups: readonly string[];
      readonly operations?: readonly string[];
    }
  /** A list of durations in ns, in ascending order. */
  | { readonly durations: readonly number[] };

/** The steps of a service, by operation; empty for other models. */
export function stepsOf(group: Pick<NodeGroup, 'params' | 'versions'>): readonly OperationSteps[] {
  const steps: OperationSteps[] = [];
  for (const { params } of [group, ...(group.versions ?? [])])
    for (const setting of Object.values(params))
      if (typeof setting === 'object' && 'steps' in setting) steps.push(...setting.steps);
  return steps;
}

/** The steps with which a group pushes messages to sessions. */
export const pushesOf = (group: NodeGroup): readonly PushStep[] =>
  stepsOf(group).flatMap(({ steps }) => [...allSteps(steps)].filter(isPush));

/** The measures that a group has in addition to those of its model. */
export const ownMeasuresOf = (group: NodeGroup): MeasuresSpec => ({
  ...measuresOfSteps(stepsOf(group)),
  ...measuresOfPod(group),
});

/** Adds the roles that steps give to nodes. */
export function withRoles(declared: Groups, nodes: readonly NodeGroup[]): Groups {
  const groups = new Map(declared);
  for (const node of nodes)
    groups.set(node.name, { ...declared.get(node.name)!, roles: rolesOfSteps(stepsOf(node)) });
  return groups;
}
