/** Definition of a kind of fault: its syntax, its effect on the world, and how hunts draw and simplify it. */

import type { Choose } from '../../kernel/choose.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import type { Keyword } from '../../language/keyword.js';
import type { Outside } from '../../language/outside.js';
import type { Fields, Values } from '../../language/section.js';
import { printSelector, type Selector } from '../../language/selectors/selector.js';
import type { World } from '../world/world.js';
import type { Action, Active } from './action.js';
import type { Administrator } from './administrator.js';
import type { Cluster, Moment, Target } from './generate/cluster.js';
import type { Scope } from './shrink/selectors.js';

/** Properties as in a file; `undefined` ones are omitted. */
export type Printed = Readonly<Record<string, Json | undefined>>;

export interface FaultKeyword<A extends Action> extends Keyword {
  /** The key that names the kind in a file; its value selects the nodes to hit. */
  readonly name: A['kind'];
  /** The fields of its section, its own key first, without `at`, `for`, `every` and `until`. */
  fields(outside: Outside): Fields;
  /** At least one of these properties must be given. */
  readonly oneOf?: readonly string[];
  /** Builds the action; `undefined` if a needed value had a problem, which was reported then. */
  read(values: Values<Fields>): A | undefined;
  /** The value of its own key, and its properties. */
  print(action: A): Printed;
  /** All selectors in it. */
  selectors(action: A): readonly Selector[];
  /** The same action with each selector replaced. */
  withSelectors(action: A, other: (selector: Selector) => Selector): A;
  /** Whether it can hit client groups. */
  readonly hitsClients?: true;
  /** The only model whose nodes it can hit, if there is one. */
  readonly hitsModel?: string;
  /** Whether it takes effect in an instant, and has no `for`. */
  readonly instant?: true;
  /** The same, where it depends on the action. */
  isInstant?(action: A): boolean;
  /** Whether nodes record it in traces themselves. */
  readonly isMarked?: true;

  /** Starts it; `undefined` if no node matches at this instant. */
  inject(world: World, action: A, draw: Stream, administrator: Administrator): Active | undefined;

  /** False if hunts draw it only when `kinds` names it. */
  readonly isDrawnByDefault?: false;
  /** Relative frequency in hunts. */
  readonly weight: number;
  /** Whether the group's model tolerates it, and it would have an effect. */
  canDraw(cluster: Cluster, group: Target): boolean;
  /** Draws an action; `undefined` if none is possible at that moment. */
  draw(choose: Choose, cluster: Cluster, group: Target, moment: Moment): A | undefined;

  /** Proposes simpler actions, the simplest first. Proposals that are not simpler are filtered out later. */
  shrink(action: A, scope: Scope): Iterable<Action>;
  /** Complexity for shrinking. Kinds that are harder to explain start higher. */
  complexity(action: A): number;
}

/** A selector as a file has it: several nodes as a list. */
export const printNodes = (selector: Selector): string | readonly string[] =>
  selector.kind === 'union' ? selector.of.map(printSelector) : printSelector(selector);
