/** The rules for link overrides. */
import { mapped } from '../../../kernel/collect.js';
import type { NodeId } from '../../../model/message.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { compileLink, type LinkRule } from '../../../sim/world/network.js';
import { resolve } from '../../../sim/world/selector.js';
import type { World } from '../../../sim/world/world.js';

/** Builds the rules for link overrides. Their endpoints are resolved when the first message is sent. */
export function linkRules(scenario: Scenario, world: () => World): readonly LinkRule[] {
  return mapped(scenario.network.links, (link, i): LinkRule => {
    const compiled = compileLink(link);
    let ends: { readonly from: ReadonlySet<NodeId>; readonly to: ReadonlySet<NodeId> } | undefined;
    const find = () => {
      const draw = world().stream(`links/${i}`);
      return {
        from: new Set(resolve(world(), link.from, draw)),
        to: new Set(resolve(world(), link.to, draw)),
      };
    };
    return (from, to) => {
      ends ??= find();
      if (ends.from.has(from) && ends.to.has(to)) return compiled;
      return link.both && ends.from.has(to) && ends.to.has(from) ? compiled : undefined;
    };
  });
}
