/** The keys of `regions`, `placement` and `stacks`. */
import type { Json } from '../../kernel/json.js';
import { shown } from '../../language/section.js';
import { type Parsed, ruled, type Schema, settings } from '../../language/setting.js';
import { CLOUD_REGIONS } from '../../sim/places/cloud-regions.js';
import { byName, listOf, supported } from '../keys/shared.js';

/** The limits keep the table of distances small. */
export const REGIONS_MAX = 40;
export const ZONES_MAX = 12;
export const ZONES_DEFAULT = 3;
export const COPIES_MAX = 100;

/** Declares a value that has one of several forms, which `isValid` tells from all others. */
const shaped = <T extends Json>(
  isValid: (given: Json) => given is T,
  expected: string,
  schema: Schema,
  doc: string,
) =>
  ({
    kind: 'custom',
    parse: (given: Json): Parsed<T> =>
      isValid(given)
        ? { ok: true, value: given }
        : { ok: false, problem: { expected, received: shown(given), hint: undefined, offset: 0 } },
    expected,
    schema,
    doc,
  }) as const;

const areNames = (given: Json, most = Infinity): given is readonly string[] =>
  Array.isArray(given) &&
  given.length > 0 &&
  given.length <= most &&
  given.every((each) => typeof each === 'string');

const NAMES = { ...listOf({ type: 'string' }), minItems: 1 };

const names = (expected: string, doc: string) =>
  shaped(
    (given) => typeof given === 'string' || areNames(given),
    expected,
    { anyOf: [{ type: 'string' }, NAMES] },
    doc,
  );

const isZones = (given: Json): given is number | readonly string[] =>
  areNames(given, ZONES_MAX) || (Number.isInteger(given) && Number(given) >= 1 && Number(given) <= ZONES_MAX);

/** The largest latitude and longitude. */
const DEGREES_MAX = [90, 180];

const isPoint = (given: Json): given is readonly [number, number] =>
  Array.isArray(given) &&
  given.length === 2 &&
  given.every((each, i) => typeof each === 'number' && Math.abs(each) <= DEGREES_MAX[i]!);

export const RTT = { kind: 'duration', doc: 'The median round-trip time.' } as const;

export const REGION = settings({
  zones: {
    ...shaped(
      isZones,
      `a number of zones from 1 to ${ZONES_MAX}, or a list of their names`,
      {
        anyOf: [
          { type: 'integer', minimum: 1, maximum: ZONES_MAX },
          { ...NAMES, maxItems: ZONES_MAX },
        ],
      },
      'The number of availability zones, or their names. The zones of us are named us-a, us-b and so on, and the zones of us-east-1 are named us-east-1a, us-east-1b and so on.',
    ),
    default: ZONES_DEFAULT,
  },
  like: {
    kind: 'choice',
    options: Object.keys(CLOUD_REGIONS),
    optional: true,
    doc: 'A cloud region whose typical round-trip times apply. It is implied if the region has the same name.',
  },
  coordinates: {
    ...shaped(
      isPoint,
      'a latitude and a longitude in degrees, such as [52.5, 13.4]',
      {
        type: 'array',
        prefixItems: DEGREES_MAX.map((max) => ({ type: 'number', minimum: -max, maximum: max })),
        minItems: 2,
        maxItems: 2,
      },
      'The latitude and longitude, from which round-trip times are estimated.',
    ),
    optional: true,
  },
  rtt: ruled(
    'The round-trip times to other regions. If both directions are stated, their mean is used.',
    (schemaOf) => byName(schemaOf(RTT)),
  ),
});

export const REGIONS = supported('The regions, keyed by name, or a list of cloud regions.', (schemaOf) => ({
  ...byName({ ...schemaOf({ kind: 'mapping', keys: REGION }), type: ['object', 'null'] }),
  type: ['object', 'array'],
  items: { enum: Object.keys(CLOUD_REGIONS) },
}));

const PLACES = 'a region or a zone, or a list of them';

const IN_PLACES = names(
  PLACES,
  'The regions and zones of the nodes. The nodes take the entries in turn, and the nodes of a region take its zones in turn.',
);

export const PLACEMENT = settings({
  in: { ...IN_PLACES, optional: true },
  regional: {
    kind: 'flag',
    optional: true,
    doc: 'Whether the nodes are in a region but in none of its zones, as a managed load balancer is. They survive the loss of any zone.',
  },
  maxPerZone: {
    kind: 'count',
    min: 1,
    optional: true,
    doc: 'The maximum number of nodes in one zone. A larger group is an error.',
  },
  whenUnsatisfiable: {
    kind: 'choice',
    options: ['ScheduleAnyway', 'DoNotSchedule'],
    optional: true,
    doc: 'For a group that changes size: what happens to a new node if the zone with the fewest nodes cannot take it. With ScheduleAnyway, the default, it starts in another zone. With DoNotSchedule, it waits.',
  },
});

export const PLACEMENT_OF_NODES = supported(
  'The regions and zones of the nodes, from those declared under `regions`. In a scenario with one region, the default is that region.',
  (schemaOf) => ({ anyOf: [schemaOf(IN_PLACES), schemaOf({ kind: 'mapping', keys: PLACEMENT })] }),
);

export const SHARE = {
  kind: 'ratio',
  positive: true,
  doc: 'The share of the load that comes from this place.',
} as const;

export const PLACEMENT_OF_CLIENTS = supported(
  'The regions or zones of the clients, from those declared under `regions`, as in us, [us, eu] or { us: 60%, eu: 40% }. In a scenario with one region, the default is that region. The default count is one client for each place.',
  (schemaOf) => ({ anyOf: [schemaOf(IN_PLACES), byName(schemaOf(SHARE))] }),
);

export const STACK = settings({
  groups: names(
    'the names of node groups and client groups',
    'The node groups and client groups that are repeated.',
  ),
  in: {
    ...names(PLACES, 'The regions or zones that each get a copy. The copy of api in us is named api-us.'),
    optional: true,
  },
  copies: {
    kind: 'count',
    min: 1,
    max: COPIES_MAX,
    optional: true,
    doc: 'The number of copies, such as cells. The copies of api are named api-1, api-2 and so on.',
  },
});

export const STACKS = ruled(
  'Sets of groups that are repeated for each region or cell. Within a copy, the names of these groups refer to that copy. An entry such as api-eu under nodes overrides values of one copy.',
  (schemaOf) => byName(schemaOf({ kind: 'mapping', keys: STACK })),
);
