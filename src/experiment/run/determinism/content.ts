/**
 * A 32-bit hash of an event's payload.
 *
 * Accepts any value, because a model under test may send messages that are not JSON.
 */
import { createDigest, type Digest } from '../../../kernel/digest.js';

/** Limits on the number of parts and the depth, because messages may be cyclic. */
const PARTS_MAX = 100_000;
const DEPTH_MAX = 100;

const OTHER = 8;
const ABSENT = 1;
const OBJECT = 7;

export function fingerprint(value: unknown): number {
  const digest = createDigest();
  const left = { parts: PARTS_MAX };
  mix(digest, value, DEPTH_MAX, left);
  return digest.glance();
}

function mix(digest: Digest, value: unknown, depth: number, left: { parts: number }): void {
  if (--left.parts < 0 || depth === 0) return;
  if (typeof value === 'object' && value !== null) mixObject(digest, value, depth, left);
  else if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean')
    digest.json(value);
  else digest.word(value === null || value === undefined ? ABSENT : OTHER);
}

function mixObject(digest: Digest, value: object, depth: number, left: { parts: number }): void {
  if (value instanceof Map || value instanceof Set) {
    digest.word(OBJECT);
    for (const part of value) mix(digest, part, depth - 1, left);
    return;
  }
  digest.word(Array.isArray(value) ? value.length : OBJECT);
  for (const [key, part] of Object.entries(value)) {
    if (!Array.isArray(value)) digest.text(key);
    mix(digest, part, depth - 1, left);
  }
}
