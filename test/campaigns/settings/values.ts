/** The values that the search tries for a parameter, and the settings that the parameter needs to apply. */
import type { AnyModel } from '../../../src/model/index.js';
import type { ParamCondition, ParamSpec } from '../../../src/model/params.js';

const DURATIONS = ['0s', '1ms', '10ms', '100ms', '1s', '10s', '1min', '1h'];

/** Larger counts can take a long time before the first event, for example as a number of partitions. */
const COUNTS = [0, 1, 2, 3, 5, 10, 100, 1009];

/** Values in ascending order, or `undefined` if the values of this kind have no order. */
export function scaleOf(spec: ParamSpec): readonly string[] | undefined {
  switch (spec.kind) {
    case 'duration':
    case 'delay':
    case 'delays':
      return DURATIONS;
    case 'durations':
      return DURATIONS.map((duration) => `[${duration}]`);
    case 'steps':
      return ['[compute 1us]', '[compute 10s]'];
    case 'ratio':
      return ['0%', '1%', '50%', '99%', '100%'];
    case 'rate':
      return ['1/h', '1/s', '100/s', '1000000/s'];
    case 'size':
      return ['1B', '1kB', '1MB', '10MB', '100MB', '1GB'];
    case 'bandwidth':
      return ['1kB/s', '1MB/s', '100GB/s'];
    case 'count': {
      const { min = 0, max = Infinity } = spec;
      const counts = [min, ...COUNTS, min * 10, Math.min(max, COUNTS.at(-1)!)].filter(
        (count) => count >= min && count <= max,
      );
      return [...new Set(counts)].sort((a, b) => a - b).map(String);
    }
    case 'flag':
      return ['false', 'true'];
    default:
      return undefined;
  }
}

/** For each alternative of the parameter's `appliesWhen`, values of other parameters that satisfy it. */
export function enablersOf(model: AnyModel, param: string): readonly Readonly<Record<string, string>>[] {
  return [model.appliesWhen?.[param] ?? []].flat().map((conditions) =>
    Object.fromEntries(
      Object.entries(conditions).flatMap(([name, condition]) => {
        const value = satisfying(condition as ParamCondition, model.params[name]);
        return value === undefined ? [] : [[name, value]];
      }),
    ),
  );
}

function satisfying(condition: ParamCondition, spec: ParamSpec): string | undefined {
  if (condition === 'none') return 'none';
  if (condition === 'named') return undefined;
  if (condition !== 'limited' && !('above' in condition)) return String(condition[0]);
  if (spec.kind === 'count') return String(condition === 'limited' ? 1 : condition.above + 1);
  const scale = scaleOf(spec);
  return scale?.[Math.floor((scale.length - 1) / 2)];
}
