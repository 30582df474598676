/** How a model joins the compiled tier, and how a lowering lists the settings that it accepts. */

import type { AnyModel } from '../../model/index.js';
import type { Behaviour, Server } from './server.js';

/** Settings as the parser gives them. */
export type Settings = Readonly<Record<string, unknown>>;

/** A setting that is in neither list sends a scenario to the general engine, so a new one is safe. */
export interface Accepted {
  /** The settings that may have any value. */
  readonly any: readonly string[];
  /** The only value of a setting, or a test for its values. */
  readonly only: Readonly<Record<string, string | number | boolean | ((value: never) => boolean)>>;
}

export interface Lowering {
  /** A copy of the model may behave differently, and is not compiled. */
  readonly model: AnyModel;
  /** @param count the number of nodes in the group */
  params(count: number): Accepted;
  /** The model's measures on which a scenario may have bounds. */
  readonly measures: readonly string[];
  /** The family's steps that are plain calls. */
  readonly calls?: readonly string[];
  /** Whether an expectation of the family can be checked, if observers see only the messages of models that run unchanged. */
  acceptsExpectation?(data: object): boolean;
  /** Set if the model runs unchanged, and may do most of the work of a run. A verdict then keeps the budget of the general engine. */
  readonly keepsCeiling?: true;
  /** Called for each group of a run. Without a result, the model runs unchanged, and its requests and replies travel as messages. */
  lower?(params: Settings, use: GroupUse): LoweredGroup | undefined;
}

export interface GroupUse {
  /** The largest number of its nodes. */
  readonly count: number;
  /** Whether a fault or a loss may affect the group. */
  readonly isDisturbed: boolean;
  /** Its measures that have bounds. */
  readonly bounded: readonly string[];
}

/** The model keeps its state and all handlers but `request`, unless they are replaced here. */
export interface LoweredGroup extends Partial<Pick<AnyModel, 'monitor'>> {
  /** Called at the first start of each node, before `init`. */
  behaviourOf(server: Server): Behaviour;
  /** The resources that keep the station of the general engine. */
  readonly generalStations?: readonly string[];
  init?(server: Server, durable: unknown, prepared: unknown): unknown;
  after?(server: Server): void;
  /** Called before a gauge of the model reads its state. */
  beforeGauge?(server: Server): void;
  readonly on?: Readonly<Record<string, (server: Server, message: never) => void>>;
}

/** The names of the settings that are not accepted. */
export function refusedIn(settings: object, { any, only }: Accepted): string[] {
  return Object.entries(settings)
    .filter(([name, value]) => {
      if (value === undefined || any.includes(name)) return false;
      const wanted = only[name];
      return typeof wanted === 'function' ? !wanted(value as never) : value !== wanted;
    })
    .map(([name]) => name);
}

/** Whether a list of names or nodes, or a structured parameter, is not set. */
export const isEmpty = (setting: object): boolean =>
  Object.values(setting).every((each) => each === undefined || each?.length === 0);
