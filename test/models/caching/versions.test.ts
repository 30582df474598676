/** The keys under which a cache keeps the versions of its keys. */
import { expect, test } from 'vitest';
import { versionOf } from '../../../models/caching/cache/versions.js';
import type { Json } from '../../../src/model/index.js';

function versionKeyOf(key: Json): string {
  const sent: string[] = [];
  // biome-ignore lint/correctness/useYield: the call fails without waiting
  function* call(_store: unknown, request: { key: string }) {
    sent.push(request.key);
    return { ok: false };
  }
  versionOf(key, { params: { versionStore: [0] }, call } as never).next();
  return sent[0]!;
}

test('a key grows by a constant length each time that a version store passes it back to the cache', () => {
  const keys = [versionKeyOf('a')];
  while (keys.length < 10) keys.push(versionKeyOf(keys.at(-1)!));
  expect(new Set(keys.slice(1).map((key, i) => key.length - keys[i]!.length)).size).toBe(1);
});

test('different keys have different versions', () => {
  const keys = [1, '1', 'version of 1', '"version of 1"', ['version of 1']];
  expect(new Set(keys.map(versionKeyOf)).size).toBe(keys.length);
});
