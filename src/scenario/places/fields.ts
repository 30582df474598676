/** The keys of `regions`, `placement` and `stacks`. */
import * as z from 'zod';
import { field } from '../../language/field.js';
import { CLOUD_REGIONS } from '../../sim/places/cloud-regions.js';

/** The limits keep the table of distances small. */
export const REGIONS_MAX = 40;
export const ZONES_MAX = 12;
export const ZONES_DEFAULT = 3;
const COPIES_MAX = 100;

const names = (expected: string, description: string) =>
  z
    .union([z.string(), z.array(z.string({ error: expected })).min(1, { error: expected })], {
      error: expected,
    })
    .meta({ description });

const ZONES = `a number of zones from 1 to ${ZONES_MAX}, or a list of their names`;
const COORDINATES = 'a latitude and a longitude in degrees, such as [52.5, 13.4]';
const degrees = (max: number) =>
  z.number({ error: COORDINATES }).min(-max, { error: COORDINATES }).max(max, { error: COORDINATES });

export const rttField = field({ is: 'duration', about: 'The median round-trip time.' });

export const regionFields = {
  zones: z
    .union(
      [
        z.int({ error: ZONES }).min(1, { error: ZONES }).max(ZONES_MAX, { error: ZONES }),
        z
          .array(z.string({ error: ZONES }))
          .min(1, { error: ZONES })
          .max(ZONES_MAX, { error: ZONES }),
      ],
      { error: ZONES },
    )
    .default(ZONES_DEFAULT)
    .meta({
      description:
        'The number of availability zones, or their names. The zones of us are named us-a, us-b and so on, and the zones of us-east-1 are named us-east-1a, us-east-1b and so on.',
    }),
  like: field({
    is: 'name',
    options: Object.keys(CLOUD_REGIONS),
    about:
      'A cloud region whose typical round-trip times apply. It is implied if the region has the same name.',
  }).optional(),
  coordinates: z
    .tuple([degrees(90), degrees(180)], { error: COORDINATES })
    .meta({ description: 'The latitude and longitude, from which round-trip times are estimated.' })
    .optional(),
  rtt: z.unknown().optional(),
};

const PLACES = 'a region or a zone, or a list of them';

export const placesField = names(
  PLACES,
  'The regions and zones of the nodes. The nodes take the entries in turn, and the nodes of a region take its zones in turn.',
);

export const placementFields = {
  in: placesField.optional(),
  regional: field({
    is: 'flag',
    about:
      'Whether the nodes are in a region but in none of its zones, as a managed load balancer is. They survive the loss of any zone.',
  }).optional(),
  maxPerZone: field({
    is: 'count',
    min: 1,
    about: 'The maximum number of nodes in one zone. A larger group is an error.',
  }).optional(),
  whenUnsatisfiable: field({
    is: 'name',
    options: ['ScheduleAnyway', 'DoNotSchedule'],
    about:
      'For a group that changes size: what happens to a new node if the zone with the fewest nodes cannot take it. With ScheduleAnyway, the default, it starts in another zone. With DoNotSchedule, it waits.',
  }).optional(),
};

export const shareField = field({
  is: 'ratio',
  positive: true,
  about: 'The share of the load that comes from this place.',
});

export const stackFields = {
  groups: names(
    'the names of node groups and client groups',
    'The node groups and client groups that are repeated.',
  ),
  in: names(
    PLACES,
    'The regions or zones that each get a copy. The copy of api in us is named api-us.',
  ).optional(),
  copies: field({
    is: 'count',
    min: 1,
    max: COPIES_MAX,
    about: 'The number of copies, such as cells. The copies of api are named api-1, api-2 and so on.',
  }).optional(),
};
