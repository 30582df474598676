/** Describes where the groups of the system diagram are: the regions that frame them, and their nodes by zone. */
import type { Diagram, DiagramFault, DiagramGroup } from '../../../src/analysis/results/diagram.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { textWidth } from '../theme.js';
import type { Box } from './geometry.js';
import { compact, fitted } from './labels.js';

/** A tag in the box of a group, such as `a × 2`. Its position is relative to the first tag. */
export interface Tag extends Box {
  readonly text: string;
  /** Whether a fault has hit all nodes that the tag counts. */
  readonly isHit: boolean;
}

export const TAG = { size: 11, height: 16, padding: 4, apart: 3 };
/** A group with more zones gets one tag for each region. */
const ZONES_MAX = 9;

/** The region that contains the whole group, if there is one. */
export const regionOf = ({ places = [] }: DiagramGroup): string | undefined =>
  places.every(({ region }) => region === places[0]!.region) ? places[0]?.region : undefined;

export const framedRegions = ({ groups }: Diagram): readonly string[] => [
  ...new Set(groups.flatMap((group) => regionOf(group) ?? [])),
];

/** Whether one of the `active` faults takes down all nodes in the region. */
export function isLost({ groups, faults }: Diagram, name: string, active: readonly DiagramFault[]): boolean {
  const places = groups
    .flatMap(({ kind, places = [] }) => (kind === 'client' ? [] : places))
    .filter(({ region }) => region === name);
  const hitsAll = (fault: DiagramFault) =>
    places.every((each) => each.faults.includes(faults.indexOf(fault)));
  return places.length > 0 && active.some((fault) => fault.kind === 'outage' && hitsAll(fault));
}

/** Arranges the tags of a group in rows that are at most `room` wide. The `active` faults do not affect positions. */
export function tagsOf(
  { faults }: Diagram,
  group: DiagramGroup,
  room: number,
  active: readonly DiagramFault[] = [],
): readonly Tag[] {
  const { places = [], kind } = group;
  const own = regionOf(group);
  if (own !== undefined && places.every(({ zone }) => zone === undefined)) return [];
  const isCoarse = own === undefined && places.length > ZONES_MAX;
  const named = Map.groupBy(places, ({ region, zone = region }) => (isCoarse ? region : zone));
  let x = 0;
  let y = 0;
  return [...named].map(([place, parts]) => {
    // The frame already names the region.
    const name = (own && place.startsWith(own) && place.slice(own.length).replace(/^-/, '')) || place;
    const hits = (fault: DiagramFault) => parts.every((each) => each.faults.includes(faults.indexOf(fault)));
    const textUnder = (some: readonly DiagramFault[]) => {
      const isDown = some.some((fault) => fault.kind === 'outage' && hits(fault));
      const count = kind === 'client' ? '' : ` × ${compact(sumOf(parts, (each) => each.count))}`;
      return fitted(name + (isDown ? ' lost' : count), room - 2 * TAG.padding, TAG.size);
    };
    const widths = [[], faults].map((some) => textWidth(textUnder(some), TAG.size));
    const width = Math.ceil(Math.max(...widths)) + 2 * TAG.padding;
    if (x > 0 && x + width > room) [x, y] = [0, y + TAG.height + TAG.apart];
    const tag = { x, y, width, height: TAG.height, text: textUnder(active), isHit: active.some(hits) };
    x += width + TAG.apart;
    return tag;
  });
}

/** The height that the tags add to a box. */
export const heightOf = (tags: readonly Tag[]): number =>
  tags.length === 0 ? 0 : tags.at(-1)!.y + TAG.height + 6;
