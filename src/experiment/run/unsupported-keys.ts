/** Finds the keys that the compiled tier or the estimate would ignore, because their declarations do not claim support. */
import { isSameJson } from '../../kernel/json.js';
import { LINK } from '../../language/links/link.js';
import { printValue } from '../../language/print-settings.js';
import { defaultOf } from '../../language/read-settings.js';
import type { Settings } from '../../language/setting.js';
import { CLIENT } from '../../scenario/keys/client.js';
import { NODE, VERSION } from '../../scenario/keys/node.js';
import { TOP } from '../../scenario/keys/top.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { POLICY_KEYS } from '../../sim/calls/policy.js';
import { withProgram } from '../../sim/calls/programs.js';

type Claim = 'compiles' | 'estimable';

/** The properties that have no declaration in their table, and that are always supported. */
const DERIVED = {
  ofScenario: ['families', 'guesses', 'unknownAtLeast', 'unstated', 'warmUpBy', 'timing', 'plan', 'isFormer'],
  ofGroup: ['name', 'currency'],
  ofLink: ['from', 'to', 'both'],
};

/** Yields their paths. `ofModel` adds what a node group's model does not support. */
export function* unsupportedKeys(
  claim: Claim,
  scenario: Scenario,
  ofModel: (group: NodeGroup) => Iterable<string> = () => [],
): Iterable<string> {
  const under = (path: string, data: object, declared: Settings, derived?: readonly string[]) =>
    unsupportedIn(claim, data, declared, derived).map((key) => path + key);
  yield* under('', scenario, TOP, DERIVED.ofScenario);
  for (const link of scenario.network.links) yield* under('network.links.', link, LINK, DERIVED.ofLink);
  for (const group of scenario.nodes) {
    const path = `nodes.${group.name}.`;
    yield* under(path, group, NODE, DERIVED.ofGroup);
    for (const { name, params, defects } of group.versions ?? [])
      yield* under(`${path}versions.${name}.`, { params, ...defects }, VERSION);
    yield* ofModel(group);
    for (const [callee, policy] of Object.entries(group.calls))
      yield* under(`${path}calls.${callee}.`, withProgram(policy), POLICY_KEYS);
  }
  for (const group of scenario.clients)
    yield* under(`clients.${group.name}.`, group, CLIENT, DERIVED.ofGroup);
}

/** The paths of the unsupported values of one mapping. A property without a declaration is among them, unless it is `derived`. */
export function unsupportedIn(
  claim: Claim,
  data: object,
  declared: Settings,
  derived: readonly string[] = [],
): string[] {
  return Object.entries(data).flatMap(([key, value]) => {
    if (value === undefined || derived.includes(key)) return [];
    const setting = declared[key];
    if (setting === undefined) return key;
    const { [claim]: support, keys, optional, implied } = setting;
    // A mapping that cannot be absent has no effect besides that of its keys.
    if (keys && (support === true || !optional))
      return unsupportedIn(claim, value, keys, derived).map((each) => `${key}.${each}`);
    if (support) return support === true || support(value as never) ? [] : key;
    const given = implied === undefined ? value : printValue(value, setting);
    return isSameJson(given, implied ?? defaultOf(setting)) ? [] : key;
  });
}
