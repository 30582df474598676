/** Definition of a kind of fault: its syntax, its effect on the world, and how hunts generate and shrink it. */

import type { Choose } from '../../kernel/choose.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import type { Keyword } from '../../language/keyword.js';
import type { QuantityProblem } from '../../language/quantity.js';
import type { Values } from '../../language/read-settings.js';
import { printSelector, type Selector } from '../../language/selectors/selector.js';
import type { Settings } from '../../language/setting.js';
import type { Groups } from '../declared-groups.js';
import type { World } from '../world/world.js';
import type { Action, Active } from './action.js';
import type { Administrator } from './administrator.js';
import type { Cluster, Moment, Target } from './generate/cluster.js';
import type { Scope } from './shrink/selectors.js';

/** The properties of a fault as written in a scenario file. Properties that are `undefined` are not printed. */
export type Printed = Readonly<Record<string, Json | undefined>>;

/** A form of a fault with ordinary values, which the browser page offers as a button. */
export interface FaultPreset<A extends Action> {
  readonly label: string;
  /** Whether it applies to the link from `caller` to `nodes`, and not to the nodes alone. */
  readonly isOfLink?: true;
  /** What a group must do for the fault to affect it: serve requests, spend time on work, or exchange messages. */
  readonly needs?: 'requests' | 'work' | 'messages';
  action(nodes: Selector, caller: Selector): A;
}

export interface FaultKeyword<A extends Action> extends Keyword {
  /** The key that names this kind of fault in a scenario file. The key's value selects the affected nodes. */
  readonly name: A['kind'];
  /** The keys that are specific to this kind of fault, starting with the key that names it. */
  readonly fields: Settings;
  /** At least one of these properties must be given. */
  readonly oneOf?: readonly string[];
  /** Builds the action; `undefined` if a required value is invalid, which has already been reported. */
  read(values: Values<Settings>): A | undefined;
  /** Returns the fault's keys and values as they appear in a scenario file. */
  print(action: A): Printed;
  /** All selectors in the action. */
  selectors(action: A): readonly Selector[];
  /** The same action with each selector replaced. */
  withSelectors(action: A, other: (selector: Selector) => Selector): A;
  /** Returns why the action does not suit the groups that it selects, and the key to report. */
  misuse?(action: A, groups: Groups): (QuantityProblem & { readonly key: string }) | undefined;
  /** Whether the fault can hit client groups. */
  readonly hitsClients?: true;
  /** The only model whose nodes the fault can hit; any model if omitted. */
  readonly hitsModel?: string;
  /** The parameter of that model that describes a job which the fault begins. A lone job in a file without faults gets this fault. */
  readonly begins?: string;
  /** Whether the fault is instantaneous and therefore has no `for`. */
  readonly instant?: true;
  /** Like `instant`, for faults that are instantaneous only with some parameters. */
  isInstant?(action: A): boolean;
  /** Whether the fault, if it begins at time 0, begins before the nodes start and send their first messages. */
  precedesStart?(action: A): boolean;
  /** Whether the affected nodes record the fault in the trace themselves. If so, the scheduler does not record it. */
  readonly isMarked?: true;
  /** Whether it acts alike on a node or a link of a system of any size, so that a cell can have it. */
  readonly isScaleFree?: true;
  readonly presets?: readonly FaultPreset<A>[];

  /** Starts the fault; `undefined` if no node matches at this instant. */
  inject(world: World, action: A, draw: Stream, administrator: Administrator): Active | undefined;

  /** False if hunts generate the fault only when `kinds` lists it. */
  readonly isDrawnByDefault?: false;
  /** Relative frequency in hunts. */
  readonly weight: number;
  /** Whether the group's model tolerates the fault and would be affected by it. */
  canDraw(cluster: Cluster, group: Target): boolean;
  /** Generates an action; `undefined` if none is possible at that moment. */
  draw(choose: Choose, cluster: Cluster, group: Target, moment: Moment): A | undefined;

  /** Proposes simpler actions, the simplest first. Proposals that are not simpler are filtered out later. */
  shrink(action: A, scope: Scope): Iterable<Action>;
  /** Returns the complexity score that shrinking minimises. Kinds of fault that are harder to explain score higher. */
  complexity(action: A): number;
}

/** Prints a selector as in a scenario file, where a union is a list. */
export const printNodes = (selector: Selector): string | readonly string[] =>
  selector.kind === 'union' ? selector.of.map(printSelector) : printSelector(selector);
