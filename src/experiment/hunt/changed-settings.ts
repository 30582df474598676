/** Lists how a minimal scenario differs from the design in the file, because a counterexample must be read with that in mind. */

import type { Minimal } from '../../analysis/results/hunt.js';
import type { ParamsSpec } from '../../model/params.js';
import type { Policy } from '../../model/policy.js';
import { paramTree } from '../../scenario/print.js';
import type { Scenario } from '../../scenario/scenario.js';
import { policyOf } from '../../sim/calls/defaults.js';
import { changedIn, printPolicy } from '../../sim/calls/policy.js';
import type { Models } from '../run/simulate.js';
import { changedParams } from './candidates/measure.js';
import { type Cases, generateScenario } from './generate.js';

interface ChangeText {
  readonly setting: string;
  /** Such as ` from 5 to 3`. It is empty if the new value is too long. */
  readonly values: string;
}

const VALUE_LENGTH_MAX = 50;

const named = <G extends { readonly name: string }>(groups: readonly G[], name: string) =>
  groups.find((group) => group.name === name);

/** The design that a seed tests: the file with the seed's values for `hunt.vary`, but without a generated workload. */
export const statedDesign = (cases: Cases, models: Models, seed: string): Scenario =>
  generateScenario({ ...cases, hunting: { ...cases.hunting, workload: false } }, models, seed);

/** The changes of the design, as fields of a result. */
export function designChanges(
  before: Scenario,
  after: Scenario,
  models: Models,
): Pick<Minimal, 'settings' | 'removed'> {
  const settings = changedSettings(before, after, models);
  const removed = removedGroups(before, after);
  return { ...(settings.length > 0 && { settings }), ...(removed.length > 0 && { removed }) };
}

/**
 * Returns texts such as `db.count from 5 to 3` and `api.calls.db.attempts from 3 to the default`. Settings whose values are
 * too long to quote come first, because after another change they would read as part of its new value.
 */
export function changedSettings(before: Scenario, after: Scenario, models: Models): string[] {
  const texts = [
    ...after.nodes.flatMap(({ name, count }) => {
      const from = named(before.nodes, name)!.count;
      return from === count ? [] : changeText(`${name}.count`, from, count);
    }),
    ...after.clients.flatMap((group) =>
      policyTexts(group.name, policyOf(named(before.clients, group.name)!), policyOf(group)),
    ),
    ...changedParamTexts(before, after, models),
    ...after.nodes.flatMap(({ name, calls }) =>
      Object.entries(named(before.nodes, name)?.calls ?? {})
        .filter(([callee]) => named(after.nodes, callee))
        .flatMap(([callee, policy]) => policyTexts(`${name}.calls.${callee}`, policy, calls[callee] ?? {})),
    ),
  ];
  return texts
    .toSorted((a, b) => Number(a.values !== '') - Number(b.values !== ''))
    .map(({ setting, values }) => `${setting}${values}`);
}

function policyTexts(owner: string, from: Partial<Policy>, to: Partial<Policy>): ChangeText[] {
  const old = printPolicy(from, to);
  const now = printPolicy(to, from);
  return [...new Set([...changedIn(to, from), ...changedIn(from, to)])].map((key) =>
    changeText(`${owner}.${key}`, old[key], now[key]),
  );
}

export const removedGroups = (before: Scenario, after: Scenario): string[] =>
  before.nodes.flatMap(({ name }) => (named(after.nodes, name) ? [] : name));

/** `like` is listed first, because it sets other parameters. */
function changedParamTexts(before: Scenario, after: Scenario, models: Models): ChangeText[] {
  return after.nodes.flatMap((group) => {
    const original = named(before.nodes, group.name)?.params;
    const spec: ParamsSpec = models.get(group.model)?.params ?? {};
    return changedParams(group, original)
      .toSorted((a, b) => Number(b === 'like') - Number(a === 'like'))
      .map((name) => {
        const [from, to] = [original!, group.params].map((params) => paramTree(params[name]!, spec[name]));
        return changeText(`${group.name}.${name}`, from, to);
      });
  });
}

function changeText(setting: string, from: unknown, to: unknown): ChangeText {
  const old = valueText(from);
  const now = valueText(to);
  if (now.length > VALUE_LENGTH_MAX) return { setting, values: '' };
  return { setting, values: `${old.length > VALUE_LENGTH_MAX ? '' : ` from ${old}`} to ${now}` };
}

/** Writes a value on one line, as a scenario file may. */
function valueText(value: unknown): string {
  if (value === undefined) return 'the default';
  if (Array.isArray(value)) return `[${value.map(valueText).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).map(([key, each]) => `${key}: ${valueText(each)}`);
  return `{${entries.join(', ')}}`;
}
