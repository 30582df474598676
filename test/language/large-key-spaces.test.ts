/** Key spaces that are too large for a table. */
import { expect, test } from 'vitest';
import { numbersFrom } from '../../src/kernel/collect.js';
import { zipfLaw } from '../../src/language/distributions/zipf.js';
import { classifier, type KeyClass, keysOfClass } from '../../src/language/keys/classes.js';
import { ownKey, unownedKey } from '../../src/language/keys/own.js';

test.each([0, 0.9, 1, 1.5])('beyond its table, zipf(%d) agrees with the exact sums', (exponent) => {
  const { below, quantile } = zipfLaw(500_000, exponent);
  let total = 0;
  const sums = numbersFrom(1, 500_000).map((rank) => (total += rank ** -exponent));
  for (const rank of [131_071, 131_072, 300_000, 499_999]) {
    expect(below(rank)).toBeCloseTo(sums[rank]! / total, 11);
    expect(quantile((sums[rank - 1]! + sums[rank]!) / 2 / total)).toBe(rank);
  }
});

test('ten billion keys follow the harmonic numbers', () => {
  const { below, quantile } = zipfLaw(1e10, 1);
  const harmonic = (n: number) => Math.log(n) + 0.5772156649;
  expect(below(1e8 - 1)).toBeCloseTo(harmonic(1e8) / harmonic(1e10), 8);
  expect(quantile(1 - 2 ** -53)).toBe(1e10 - 1);
});

const classes: KeyClass[] = [
  { name: 'stars', kind: 'top', count: 7 },
  { name: 'rare', kind: 'share', share: 0.003 },
  { name: 'paid', kind: 'share', share: 0.25 },
  { name: 'free', kind: 'rest' },
];

test.each([3, 7, 50, 2345])('the computed members of each class are those among %d keys', (count) => {
  for (const { name } of classes) {
    const { length, at } = keysOfClass({ name, classes }, count);
    expect(numbersFrom(0, length).map(at)).toEqual(
      numbersFrom(0, count).filter((key) => classifier(classes)(key) === name),
    );
  }
});

test('a class of ten billion keys has its share', () => {
  const { length, at } = keysOfClass({ name: 'paid', classes }, 1e10);
  expect(length / 1e10).toBeCloseTo(0.25, 8);
  expect(classifier(classes)(at(length - 1))).toBe('paid');
});

test('the own key of a client is never drawn for another', () => {
  expect(unownedKey(ownKey(4), 5)).toBeLessThan(ownKey(0));
  expect(unownedKey(ownKey(5), 5)).toBe(ownKey(5));
});
