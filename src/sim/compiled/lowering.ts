/** How a model joins the compiled tier, and how a lowering lists the settings that it accepts. */

import type { AnyModel, Request as RequestMessage } from '../../model/index.js';
import { type Behaviour, Server } from './server.js';
import type { Tier } from './tier.js';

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
  readonly acceptsFaults: boolean;
  /** Called for each group of a run. */
  lower(params: Settings): LoweredGroup;
}

/** The model keeps its state and all handlers but `request`, unless `init` replaces its start. */
export interface LoweredGroup extends Partial<Pick<AnyModel, 'init' | 'monitor' | 'after'>> {
  /** Called at the first start of each node, before `init`. */
  behaviourOf(server: Server): Behaviour;
}

/** The name of the first setting that is not accepted. */
export function refusedIn(settings: object, { any, only }: Accepted): string | undefined {
  return Object.entries(settings).find(([name, value]) => {
    if (value === undefined || any.includes(name)) return false;
    const wanted = only[name];
    return typeof wanted === 'function' ? !wanted(value as never) : value !== wanted;
  })?.[0];
}

/** Whether a list of names or nodes, or a structured parameter, is not set. */
export const isEmpty = (setting: object): boolean =>
  Object.values(setting).every((each) => each === undefined || each?.length === 0);

/** The model that the world runs for a compiled group. */
export function hosted(tier: Tier, { model, lower }: Lowering, params: Settings): AnyModel {
  const { behaviourOf, init = model.init, ...hooks } = lower(params);
  return {
    ...model,
    ...hooks,
    init(durable, ctx, prepared) {
      tier.servers[ctx.self] ??= new Server(tier, tier.world.nodes[ctx.self]!, behaviourOf);
      (tier.servers[ctx.self] as Server).started();
      return init(durable, ctx, prepared);
    },
    on: {
      ...model.on,
      request: (_state, request, ctx) => tier.adopt(request as RequestMessage, ctx.self),
    },
  };
}
