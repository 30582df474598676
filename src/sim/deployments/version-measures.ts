/** The metrics of each version of a group, such as `p99(api.v2)` and `errors(api.v2)`. They are measures of the group. */
import { duration, type MeasuresSpec, share } from '../../model/params.js';

/** The keys of the measures of a version, by metric. */
export const measuresOfVersion = (version: string) => ({
  latency: version,
  errors: `${version}.errors`,
  availability: `${version}.availability`,
});

/** `bounded` are the keys that expectations refer to. Availability only repeats the errors, so it is measured on demand. */
export function versionMeasures(versions: readonly string[], bounded: readonly string[]): MeasuresSpec {
  return Object.fromEntries(
    versions.flatMap((version) => {
      const { latency, errors, availability } = measuresOfVersion(version);
      return [
        [latency, duration(`response time of ${version}`)],
        [errors, share(`errors of ${version}`)],
        ...(bounded.includes(availability) ? [[availability, share(`availability of ${version}`)]] : []),
      ];
    }),
  );
}
