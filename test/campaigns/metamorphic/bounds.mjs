/** Reads and moves the bounds of expectations. A `metric` is the result of `boundedBy`. */

const NOTATIONS = {
  duration: (value) => `${rounded(value / 1e6, 6)}ms`,
  ratio: (value) => `${Number((100 * value).toFixed(4))}%`,
  rate: (value) => `${rounded(value, 6)}/s`,
  count: (value) => `${rounded(value, 6)}`,
  memory: (value) => `${Math.ceil(value / 2 ** 20)}Mi`,
  '$/month': (value) => `$${rounded(value, 2)}/month`,
};

const rounded = (value, decimals) => Number(Number(value.toPrecision(3)).toFixed(decimals));

/** Stands for infinity, which JSON lacks. */
export const FAR = 1e9;

/**
 * The share of its bound that a value uses: above 1, it misses the bound. For a lower bound on a share, such as an
 * availability, this is the share of the allowed failures.
 */
export function usedBy(value, { comparison, unit, bound }) {
  const lower = unit === 'ratio' ? [1 - value, 1 - bound] : [bound, value];
  const [used, allowed] = comparison.startsWith('<') ? [value, bound] : lower;
  return used === 0 ? 0 : Math.min(FAR, used / allowed);
}

/** The expectation with a bound of which `value` uses `1 / margin`. It is unchanged if there is no such bound. */
export function withMargin(text, { comparison, unit }, value, margin) {
  const lower = unit === 'ratio' ? 1 - (1 - value) * margin : value / margin;
  const bound = comparison.startsWith('<') ? value * margin : lower;
  if (!(unit in NOTATIONS) || !(bound > 0) || (unit === 'ratio' && bound >= 1)) return text;
  return text.replace(/( [<>]=? )\S+/, (_, sign) => sign + NOTATIONS[unit](bound));
}

/** The design with weaker bounds if `factor` is above 1, and otherwise with stricter ones. */
export async function withScaledBounds(build, design, factor) {
  const { scenario } = await build.load(design);
  const expect = scenario.expect.map((each) => {
    const metric = build.api.boundedBy(each);
    return metric ? withMargin(each.text, metric, metric.bound, factor) : each.text;
  });
  return { ...design, expect };
}
