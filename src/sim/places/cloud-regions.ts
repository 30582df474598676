/** Common cloud regions, and the round-trip times between places on the globe. */
import { atan2, cos, sin } from '../../kernel/math.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';

/** Latitude and longitude in degrees. */
export type Coordinates = readonly [latitude: number, longitude: number];

export const CLOUD_REGIONS: Readonly<Record<string, Coordinates>> = {
  'us-east-1': [39, -77.5],
  'us-west-2': [45.8, -119.7],
  'eu-west-1': [53.3, -6.3],
};

const EARTH_RADIUS_KM = 6371;
/** Light in glass travels 200 km in a millisecond, and cables are about half again as long as the great circle. */
const RTT_PER_KM = (2 * 1.5 * MILLISECOND) / 200;

const radians = (degrees: number): number => (degrees * Math.PI) / 180;

/** Estimates the round-trip time from the great-circle distance, by the haversine formula. */
export function rttByDistance([latA, lonA]: Coordinates, [latB, lonB]: Coordinates): Duration {
  const east = Math.abs(lonA - lonB);
  const [x, y] = [sin(radians(latA - latB) / 2), sin(radians(Math.min(east, 360 - east)) / 2)];
  const haversine = Math.min(1, x * x + cos(radians(latA)) * cos(radians(latB)) * y * y);
  return Math.round(2 * EARTH_RADIUS_KM * atan2(Math.sqrt(haversine), Math.sqrt(1 - haversine)) * RTT_PER_KM);
}

/** The typical round-trip time between two of the {@link CLOUD_REGIONS}. */
export const typicalRtt = (a: string, b: string): Duration =>
  rttByDistance(CLOUD_REGIONS[a]!, CLOUD_REGIONS[b]!);
