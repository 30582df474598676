/**
 * Common cloud regions, and the round-trip times between places on the globe.
 *
 * The time between two cloud regions is that of the shortest path over long-haul fibre routes. The routes are a hand-made
 * approximation of well-known cables, and the coordinates are those of the cities that AWS names for its regions. No number
 * here is fitted to measured times. docs/explanation/accuracy.md compares the result with measurements.
 */
import { cached } from '../../kernel/cached.js';
import { atan2, cos, sin } from '../../kernel/math.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';

/** Latitude and longitude in degrees. */
export type Coordinates = readonly [latitude: number, longitude: number];

export const CLOUD_REGIONS: Readonly<Record<string, Coordinates>> = {
  'us-east-1': [39, -77.5], // Northern Virginia
  'us-east-2': [40, -83], // Ohio
  'us-west-1': [37.4, -121.9], // Northern California
  'us-west-2': [45.8, -119.7], // Oregon
  'ca-central-1': [45.5, -73.6], // Montreal
  'sa-east-1': [-23.5, -46.6], // São Paulo
  'eu-west-1': [53.3, -6.3], // Dublin
  'eu-west-2': [51.5, -0.1], // London
  'eu-west-3': [48.9, 2.4], // Paris
  'eu-central-1': [50.1, 8.7], // Frankfurt
  'eu-north-1': [59.3, 18.1], // Stockholm
  'eu-south-1': [45.5, 9.2], // Milan
  'me-south-1': [26.1, 50.6], // Bahrain
  'af-south-1': [-33.9, 18.4], // Cape Town
  'ap-south-1': [19.1, 72.9], // Mumbai
  'ap-southeast-1': [1.4, 103.8], // Singapore
  'ap-southeast-2': [-33.9, 151.2], // Sydney
  'ap-east-1': [22.3, 114.2], // Hong Kong
  'ap-northeast-1': [35.7, 139.7], // Tokyo
  'ap-northeast-2': [37.6, 127], // Seoul
  'ap-northeast-3': [34.7, 135.5], // Osaka
};

/** Landing points, junctions and straits. */
const WAYPOINTS: Readonly<Record<string, Coordinates>> = {
  newYork: [40.7, -74],
  chicago: [41.9, -87.6],
  fortaleza: [-3.7, -38.5],
  lisbon: [38.7, -9.1],
  dakar: [14.7, -17.5],
  marseille: [43.3, 5.4],
  suez: [30, 32.5],
  djibouti: [11.6, 43.1],
  muscat: [23.6, 58.6],
  colombo: [6.9, 79.9],
  perth: [-32, 115.9],
  guam: [13.4, 144.7],
  hawaii: [21.3, -157.9],
  taiwan: [22.4, 120.6],
  busan: [35.2, 129.1],
};

/** Each route lists its stops in order. */
const ROUTES = [
  // Over land
  'us-west-1 us-west-2 chicago us-east-2 us-east-1 newYork ca-central-1 chicago us-west-1',
  'eu-west-1 eu-west-2 eu-west-3 eu-central-1 eu-south-1 marseille eu-west-3 lisbon',
  'eu-west-2 eu-central-1 eu-north-1',
  'ap-northeast-1 ap-northeast-3 busan ap-northeast-2',
  // Atlantic: AEC-1, Apollo, Dunant, GlobeNet and WACS
  'eu-west-1 newYork eu-west-2',
  'eu-west-3 us-east-1',
  'newYork fortaleza sa-east-1',
  'eu-west-2 lisbon dakar af-south-1',
  // Europe to Asia: SEA-ME-WE 4, FALCON, APG and Indigo
  'marseille suez djibouti ap-south-1 colombo ap-southeast-1 ap-east-1 taiwan ap-northeast-1',
  'djibouti muscat me-south-1',
  'muscat ap-south-1',
  'taiwan busan',
  'ap-southeast-1 perth ap-southeast-2',
  // Pacific: Jupiter, Unity, Australia-Japan Cable and Southern Cross
  'us-west-2 ap-northeast-1 us-west-1',
  'ap-northeast-1 guam ap-southeast-2 hawaii us-west-1',
  'hawaii us-west-2',
];

const EARTH_RADIUS_KM = 6371;
/** Light in glass travels 200 km in a millisecond, and a round trip covers the distance twice. */
const RTT_PER_KM = (2 * MILLISECOND) / 200;
/** The assumed length of the fibre relative to the great circle: between two stops of a route, and on an unknown route. */
const DETOUR = { betweenStops: 1.25, unknownRoute: 1.5 };

/** Estimates the round-trip time between two places whose route is unknown. */
export const rttByDistance = (a: Coordinates, b: Coordinates): Duration =>
  Math.round(distanceKm(a, b) * DETOUR.unknownRoute * RTT_PER_KM);

/** The typical round-trip time between two of the {@link CLOUD_REGIONS}. */
export function typicalRtt(a: string, b: string): Duration {
  const stops = Object.keys(CLOUD_REGIONS);
  return Math.round(pathsKm(ROUTES)[stops.indexOf(a)]![stops.indexOf(b)]! * DETOUR.betweenStops * RTT_PER_KM);
}

/** The lengths of the shortest paths, by the Floyd-Warshall algorithm. The cloud regions have the first indexes. */
const pathsKm = cached((routes: readonly string[]): readonly (readonly number[])[] => {
  const places = { ...CLOUD_REGIONS, ...WAYPOINTS };
  const stops = Object.keys(places);
  const areAdjacent = (a: string, b: string) =>
    routes.some((route) => ` ${route} `.includes(` ${a} ${b} `) || ` ${route} `.includes(` ${b} ${a} `));
  const km = stops.map((a) =>
    stops.map((b) => (a === b || areAdjacent(a, b) ? distanceKm(places[a]!, places[b]!) : Infinity)),
  );
  for (const [via, onward] of km.entries())
    for (const row of km)
      for (const [to, rest] of onward.entries()) row[to] = Math.min(row[to]!, row[via]! + rest);
  return km;
});

const radians = (degrees: number): number => (degrees * Math.PI) / 180;

/** The great-circle distance, by the haversine formula. */
function distanceKm([latA, lonA]: Coordinates, [latB, lonB]: Coordinates): number {
  const east = Math.abs(lonA - lonB);
  const x = sin(radians(latA - latB) / 2);
  const y = sin(radians(Math.min(east, 360 - east)) / 2);
  const haversine = Math.min(1, x * x + cos(radians(latA)) * cos(radians(latB)) * y * y);
  return 2 * EARTH_RADIUS_KM * atan2(Math.sqrt(haversine), Math.sqrt(1 - haversine));
}
