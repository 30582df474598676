/**
 * Which hot keys cool down and when, and that no read misses a write while parts are merged and copies are dropped.
 *
 * The negative controls are in the zoo, which hunts this scenario with each step of cooling down removed.
 */
import { describe, expect, test } from 'vitest';
import { dropOthers } from '../../../models/partitioning/hot-keys/cool.js';
import { read } from '../../../models/partitioning/hot-keys/read.js';
import type { Ctx, State } from '../../../models/partitioning/hot-keys/state.js';
import type { Cell } from '../../../models/partitioning/shard.js';
import type { CallResult, Json, Process, Request, RequestSpec } from '../../../src/model/index.js';
import type { Call } from '../../../src/model/process.js';
import { effort } from '../../support/effort.js';
import { runHotKeys } from './hot-keys.js';

/** Two hot keys, whose share of the requests later falls from 30 % each to 10 %. */
const cooling = { hotAbove: '25%', keys: 'hot(50, 2, 60%)', later: 'uniform(200)' };
const params = (more: string) => ` coldBelow: 80%, window: 200ms, requestsMin: 60, ${more}`;

describe('guarantees', () => {
  test.each(['mitigation: split', 'mitigation: copy, cleanReads: true', 'mitigation: none'])(
    '%s: no read misses a write while keys become hot and cool down',
    (mitigation) => {
      for (const seed of effort(['1'], ['1', '2', '3'])) {
        const {
          statistic: metric,
          linearizable,
          invariant,
        } = runHotKeys({
          ...cooling,
          params: params(mitigation),
          seed,
          latency: '3ms',
        });
        expect({ linearizable, invariant }).toEqual({ linearizable: 'pass', invariant: 'pass' });
        expect(metric('keys cooled down')).toBeGreaterThanOrEqual(2);
        expect(metric('reads that missed an acknowledged write')).toBe(0);
      }
    },
  );
});

describe('cooling down', () => {
  test('does not happen to a key whose share does not fall', () => {
    const count = (later: string) =>
      runHotKeys({ ...cooling, params: params('mitigation: split'), later }).statistic('keys cooled down');
    expect(count('')).toBe(0);
    expect(count(cooling.later)).toBeGreaterThanOrEqual(2);
  });

  test('hysteresis: a key between the two thresholds stays hot', () => {
    const count = (coldBelow: string) =>
      runHotKeys({
        ...cooling,
        params: `mitigation: split, coldBelow: ${coldBelow}, window: 200ms, requestsMin: 60`,
      }).statistic('keys cooled down');
    expect(count('60%')).toBe(2);
    expect(count('20%')).toBe(0);
    expect(count('0%')).toBe(0);
  });

  test('takes a time that depends on how often counts are halved', () => {
    const time = (window: string) =>
      runHotKeys({
        ...cooling,
        params: `mitigation: copy, coldBelow: 60%, window: ${window}, requestsMin: 60`,
      }).statistic('time until a key is no longer treated as hot');
    expect(time('100ms')).toBeGreaterThan(0);
    expect(time('400ms')).toBeGreaterThan(1.5 * time('100ms'));
  });
});

describe('rare races, driven by hand', () => {
  /** A read of key k on three shards, driven by hand. */
  function reading(
    mitigation: 'split' | 'copy',
    parts: { readonly cooling?: boolean; readonly writing?: boolean },
  ) {
    const heat = {
      period: 1,
      hotAt: 0,
      cooling: parts.cooling ?? false,
      writes: 0,
      reads: 0,
      merging: false,
    };
    const state = {
      hot: new Map([['k', heat]]),
      shardsOf: (_key: string, count: number) => [1, 2, 3].slice(0, count),
      writing: new Map(parts.writing === true ? [['k', 1]] : []),
      unknownWrite: new Map(),
      sent: new Map([1, 2, 3].map((shard) => [shard, 0])),
      acknowledged: new Map(),
    } as unknown as State;
    const responses: Json[] = [];
    const sent: unknown[] = [];
    const dropped: number[] = [];
    const ctx = {
      params: { mitigation, copies: 3, processes: 1, waitForCopies: true, cleanReads: false },
      monotonicClock: () => 0,
      random: () => 0.5,
      *callAll(calls: readonly Call[]): Process<readonly CallResult[]> {
        return (yield { kind: 'calls', calls, need: undefined }) as readonly CallResult[];
      },
      ok: (_request: Request, value: Json) => responses.push(value),
      notify: (to: number, request: RequestSpec) => sent.push({ to, ...request }),
      send: (to: number) => dropped.push(to),
    } as unknown as Ctx;
    const process = read(state, { session: 0 } as Request, 'k', ctx);
    /** The calls that the read makes, given the results of its earlier calls. */
    const next = (cells: readonly (Cell | null)[]) => {
      const results = cells.map((value): CallResult => {
        return { ok: true, value: value as unknown as Json, degraded: false };
      });
      const step = process.next(cells.length === 0 ? undefined : results);
      if (step.done === true || step.value.kind !== 'calls') return [];
      return step.value.calls.map(({ to, request }) => `${request.f} ${to}`);
    };
    const coolDown = () => {
      state.hot.delete('k');
      dropOthers(state, 'k', heat, ctx);
    };
    return { next, responses, sent, coolDown, dropped };
  }

  test.each(['split', 'copy'] as const)(
    '%s: data that is being read is dropped only after the response',
    (mitigation) => {
      const { next, coolDown, dropped } = reading(mitigation, {});
      const calls = next([]);
      coolDown();
      // An abandoned write might arrive after the drop, and would be taken for the newest.
      expect(dropped).toEqual([]);
      next(calls.map(() => [7, 'new']));
      expect(dropped).toEqual([2, 3]);
    },
  );

  test('control: data that is not being read is dropped immediately', () => {
    const { coolDown, dropped } = reading('copy', {});
    coolDown();
    expect(dropped).toEqual([2, 3]);
  });

  test('during a merge, the value of a part is written to the owner before the response', () => {
    const { next, responses } = reading('split', { cooling: true });
    expect(next([])).toEqual(['read 1', 'read 2', 'read 3']);
    expect(next([[4, 'old'], [7, 'new'], null])).toEqual(['write 1']);
    expect(responses).toEqual([]);
    expect(next([[7, 'new']])).toEqual([]);
    expect(responses).toEqual(['new']);
  });

  test('before a merge, or if the owner has the value, the response is immediate', () => {
    for (const [parts, owned] of [
      [{}, 4],
      [{ cooling: true }, 7],
    ] as const) {
      const { next, responses } = reading('split', parts);
      next([]);
      expect(next([[owned, 'new'], [7, 'new'], null])).toEqual([]);
      expect(responses).toEqual(['new']);
    }
  });

  test('an empty copy is filled from the owner, but not while a write may overtake the response', () => {
    for (const writing of [false, true]) {
      const { next, responses, sent } = reading('copy', { writing });
      expect(next([])).toEqual(['read 2']);
      expect(next([null])).toEqual(['read 1']);
      next([[4, 'owned']]);
      expect(responses).toEqual(['owned']);
      expect(sent).toEqual(writing ? [] : [{ to: 2, f: 'write', key: ['k', 1], value: [4, 'owned'] }]);
    }
  });
});
