/** A label moves away from its preferred place only to avoid marks and curves. */
import { expect, test } from 'vitest';
import { type Box, freePlace } from '../../../reports/charts/free-place.js';

const place = (taken: readonly Box[], curve: Parameters<typeof freePlace>[3] = []) =>
  freePlace(
    { width: 60, height: 14 },
    { width: 300, height: 150 },
    taken,
    curve,
    ({ x, y }) => Math.abs(x - 90) + Math.abs(y - 60),
  );

test('a label stays at its preferred place if that is free', () => {
  expect(place([{ x: 10, x2: 20, y: 0, y2: 150 }])).toMatchObject({ x: 90, y: 60 });
});

test('a label moves beside an interval, and off a curve', () => {
  expect(place([{ x: 96, x2: 102, y: 0, y2: 150 }])).toMatchObject({ x: 102, y: 60 });
  expect(
    place(
      [],
      [0, 300].map((x) => ({ x, y: 62 })),
    ),
  ).toMatchObject({ x: 90, y: 63 });
});
