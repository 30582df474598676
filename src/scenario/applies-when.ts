/** Uses the conditions `appliesWhen` to find the parameters and keys that have no effect in a scenario. */
import type { Setting, Settings } from '../language/setting.js';
import type { AnyModel } from '../model/model.js';
import type { ParamCondition } from '../model/params.js';

export interface UnusedParam {
  readonly param: string;
  /** A description of the conditions under which the parameter has an effect. */
  readonly needs: string;
  /** The names of the parameters that these conditions refer to. */
  readonly causes: readonly string[];
  readonly hint: string;
}

type Values = Readonly<Record<string, unknown>>;

/** Returns the parameters that have no effect. `values` must contain a value for every parameter. */
export const unusedParams = (
  { appliesWhen = {}, params }: AnyModel,
  values: Values,
): readonly UnusedParam[] =>
  Object.entries(appliesWhen).flatMap(([param, when]) => unmetConditions(param, when!, values, params) ?? []);

/** Says why the setting `param` has no effect, or returns `undefined` if one alternative of its conditions holds. */
export function unmetConditions(
  param: string,
  when: NonNullable<Setting['appliesWhen']>,
  values: Values,
  settings: Settings,
): UnusedParam | undefined {
  const alternatives = [when].flat().map((each) => Object.entries(each) as [string, ParamCondition][]);
  const isMet = ([name, condition]: [string, ParamCondition]) =>
    holds(condition, values[name], settings[name]!);
  if (alternatives.some((all) => all.every(isMet))) return undefined;
  // If a parameter must be `none` but is not, report it as the only reason. Otherwise do not mention it.
  const [blocker] = alternatives.flat().find((each) => each[1] === 'none' && !isMet(each)) ?? [];
  if (blocker !== undefined)
    return {
      param,
      needs: `${blocker}: none`,
      causes: [blocker],
      hint: `remove either ${blocker} or ${param}`,
    };
  const others = alternatives.map((all) => all.filter(([, condition]) => condition !== 'none'));
  const needs = others.map((all) => all.map(describeCondition).join(' and ')).join(', or ');
  const causes = others.flat().map(([name]) => name);
  return {
    param,
    needs,
    causes,
    hint: `set ${[...new Set(causes)].join(' or ')} as shown, or remove ${param}`,
  };
}

function holds(condition: ParamCondition, value: unknown, setting: Setting): boolean {
  if (condition === 'none') return value === setting.none;
  if (condition === 'limited') return value !== Infinity;
  if (condition === 'named')
    return (value as { readonly nodes?: readonly string[] }).nodes?.[0] !== undefined;
  return 'above' in condition ? Number(value) > condition.above : condition.some((each) => each === value);
}

function describeCondition([name, condition]: readonly [string, ParamCondition]): string {
  if (condition === 'none') return `${name}: none`;
  if (condition === 'limited') return `a finite value for ${name}`;
  if (condition === 'named') return `a node group in ${name}`;
  return 'above' in condition ? `${name} above ${condition.above}` : `${name}: ${condition.join(' or ')}`;
}
