/**
 * The metrics of a part of a group, such as a version (`p99(api.v2)`) or a region of clients (`error-rate(users.eu)`). They
 * are stored as measures of the group.
 */
import { duration, type MeasuresSpec, share } from '../../model/params.js';

/** The keys of the measures of a part, by metric. */
export const measuresOfPart = (part: string) => ({
  latency: part,
  errors: `${part}.errors`,
  availability: `${part}.availability`,
});

/** The part that stands for a whole node group, as in `error-rate(worker)`. No version can have this name. */
export const WHOLE_GROUP = 'all work';

export const isOfWholeGroup = (measure: string): boolean =>
  Object.values(measuresOfPart(WHOLE_GROUP)).includes(measure);

/** The keys of the measures that are recorded for any group on demand. */
export const BACKLOG = 'peak backlog';
export const REQUEST_RATE = 'request rate';

/** Whether a measure has one value for each short interval. The number and the percentiles of such values say nothing. */
export const isSampled = (measure: string): boolean => measure === BACKLOG || measure === REQUEST_RATE;

/** Declares the shares of all of a group's work that expectations bound. */
export function wholeMeasures(bounded: readonly string[]): MeasuresSpec {
  const { errors, availability } = measuresOfPart(WHOLE_GROUP);
  const all = { [errors]: share('work that failed'), [availability]: share('work that succeeded') };
  return Object.fromEntries(Object.entries(all).filter(([key]) => bounded.includes(key)));
}

/**
 * Declares the measures of each part. `bounded` lists the measures that expectations refer to. Availability follows
 * from the errors, so it is measured only on demand. `prefix` precedes the name of the part in descriptions.
 */
export function partMeasures(
  parts: readonly string[],
  bounded: readonly string[],
  prefix = '',
): MeasuresSpec {
  return Object.fromEntries(
    parts.flatMap((part) => {
      const { latency, errors, availability } = measuresOfPart(part);
      const name = prefix + part;
      return [
        [latency, duration(`response time of ${name}`)],
        [errors, share(`errors of ${name}`)],
        ...(bounded.includes(availability) ? [[availability, share(`availability of ${name}`)]] : []),
      ];
    }),
  );
}

/** Adds a measure for each class of keys, such as `done.gold`, after each measure that is recorded by key. */
export function withKeyClasses(measures: MeasuresSpec, classes: readonly string[]): MeasuresSpec {
  if (classes.length === 0) return measures;
  return Object.fromEntries(
    Object.entries(measures).flatMap(([key, spec]) => [
      [key, spec],
      ...(spec.byKey ? classes : []).map((name) => [
        `${key}.${name}`,
        { ...spec, doc: `${spec.doc} (${name})` },
      ]),
    ]),
  );
}
