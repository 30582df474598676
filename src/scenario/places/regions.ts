/** Reads and prints the key `regions`. */

import type { Entry, Node } from '../../language/document.js';
import { durationNotation } from '../../language/quantity-format.js';
import { readSettings } from '../../language/read-settings.js';
import { entriesOf, isNull, join, type ParseContext, quoted, received } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { CLOUD_REGIONS } from '../../sim/places/cloud-regions.js';
import { type Region, rttBetween, zoneNames } from '../../sim/places/regions.js';
import { REGION, REGIONS_MAX, RTT, ZONES_DEFAULT } from './keys.js';

/** Returns an empty list if the scenario has no regions. After an error, the regions are as complete as possible. */
export function readRegions(context: ParseContext, node: Node | undefined): readonly Region[] {
  if (node === undefined || isNull(node)) return [];
  const all =
    node.kind === 'list'
      ? node.items.map(asEntry)
      : entriesOf(context, node, 'regions', 'regions by name, or a list of cloud regions');
  if (all.length > REGIONS_MAX)
    context.report(node, 'regions', {
      expected: `at most ${REGIONS_MAX} regions`,
      received: String(all.length),
      hint: undefined,
    });
  const entries = all.slice(0, REGIONS_MAX);
  const names = entries.map(({ key }) => key);
  const taken = new Set<string>();
  const regions = entries.map((entry) => {
    const region = readRegion(context, entry, names);
    for (const name of [region.name, ...region.zones]) {
      const expected =
        !NAME.test(name) || name === 'all'
          ? 'a name other than all that starts with a letter and has only letters, digits, - and _'
          : taken.has(name) && 'a different name for each region and each zone';
      if (expected)
        context.reportAt(entry.keyOffset, join('regions', entry.key), {
          expected,
          received: quoted(name),
          hint: undefined,
        });
      if (expected) break;
      taken.add(name);
    }
    return region;
  });
  for (const [i, region] of regions.entries()) {
    const others = regions
      .slice(0, i)
      .filter((other) => other.name !== region.name && rttBetween(other, region) === undefined);
    if (others.length === 0) continue;
    const meant = region.like === undefined && didYouMean(region.name, Object.keys(CLOUD_REGIONS));
    context.reportAt(entries[i]!.keyOffset, join('regions', region.name), {
      expected: `the round-trip time between ${region.name} and ${others.map(({ name }) => name).join(', ')}`,
      received: 'nothing',
      hint:
        meant ||
        `add rtt: { ${others[0]!.name}: 80ms }, or give both regions coordinates or a cloud region as in like: us-east-1`,
    });
  }
  return regions;
}

const asEntry = (item: Node): Entry => ({
  key: received(item),
  keyOffset: item.offset,
  value: { kind: 'map', entries: [], offset: item.offset },
});

function readRegion(
  context: ParseContext,
  { key: name, keyOffset, value }: Entry,
  names: readonly string[],
): Region {
  const path = join('regions', name);
  const { values, node } = readSettings(context, value, path, REGION, keyOffset);
  const {
    zones = ZONES_DEFAULT,
    like = Object.hasOwn(CLOUD_REGIONS, name) ? name : undefined,
    coordinates,
  } = values;
  const others = names.filter((other) => other !== name);
  const times = node('rtt');
  const at = join(path, 'rtt');
  const entries =
    times === undefined
      ? []
      : entriesOf(context, times, at, 'round-trip times by region, such as { eu: 80ms }');
  const rtt = entries.flatMap((entry) => {
    const read = readSettings(
      context,
      { kind: 'map', entries: [entry], offset: entry.keyOffset },
      at,
      { [entry.key]: RTT },
      entry.keyOffset,
    );
    if (others.includes(entry.key)) return [[entry.key, read.values[entry.key] ?? 0] as const];
    context.reportAt(entry.keyOffset, join(at, entry.key), {
      expected:
        others.length === 0
          ? 'another region, but the scenario has none'
          : `another region: ${oneOf(others)}`,
      received: quoted(entry.key),
      hint:
        entry.key === name
          ? 'set the latency between zones with network.zoneLatency'
          : didYouMean(entry.key, others),
    });
    return [];
  });
  return {
    name,
    zones: typeof zones === 'number' ? zoneNames(name, zones) : zones,
    like,
    coordinates,
    rtt: Object.fromEntries(rtt),
  };
}

/** Returns the regions as a scenario file writes them. */
export const printRegions = (regions: readonly Region[]) =>
  Object.fromEntries(
    regions.map(({ name, zones, like, coordinates, rtt }) => {
      const times = Object.entries(rtt).map(([other, time]) => [other, durationNotation(time)]);
      return [
        name,
        {
          zones: String(zones) === String(zoneNames(name, zones.length)) ? zones.length : zones,
          like: like === name ? undefined : like,
          coordinates,
          rtt: times.length === 0 ? undefined : Object.fromEntries(times),
        },
      ];
    }),
  );
