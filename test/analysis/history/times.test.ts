import { describe, expect, it } from 'vitest';
import { readHistory } from '../../../src/analysis/history/read-history.js';
import type { TimeUnit } from '../../../src/analysis/history/times.js';

/** The history of one process whose reads have these times. */
function read(times: readonly unknown[], timeUnit?: TimeUnit, field = 'time') {
  const lines = times.map((time, at) =>
    JSON.stringify({ process: 0, type: at % 2 ? 'ok' : 'invoke', f: 'read', value: at, [field]: time }),
  );
  const { events, notes, problems, timesWarning } = readHistory(
    lines.join('\n'),
    timeUnit === undefined ? {} : { timeUnit },
  );
  return { at: events.map(({ time }) => time), notes: notes.join('; '), problems, timesWarning };
}

describe('units', () => {
  it.each([
    ['seconds', [1766070000, 1766070002], 2e9],
    ['seconds', [1766070000.25, 1766070000.5], 25e7],
    ['milliseconds', [1766070000000, 1766070000010], 1e7],
    ['microseconds', [1766070000000000, 1766070000000010], 1e4],
    ['nanoseconds', ['1766070000000000001', '1766070000000005003'], 5002],
  ])('%s since 1970 are recognised by their magnitude: %j', (unit, times, apart) => {
    const { at, notes } = read(times);
    expect(at).toEqual([at[0], at[0]! + apart]);
    expect(notes).toContain(`as ${unit} since 1970`);
  });

  it('clients may use different units', () => {
    const { at, notes } = read([1766070000, 1766070002, 1766070003000, 1766070004000]);
    expect(at).toEqual([0, 2e9, 3e9, 4e9]);
    expect(notes).toContain('seconds and milliseconds');
  });

  it('dates need a time zone', () => {
    expect(read(['2026-12-18T17:35:24.123456789Z', '2026-12-18T18:35:25+0100']).at).toEqual([123456789, 1e9]);
    expect(read(['2026-12-18T17:35:24']).problems[0]?.expected).toContain('2026-12-18T17:35:24.123Z');
  });

  it('Jepsen’s nanoseconds since the start are accepted without a note', () => {
    expect(read([1_500_000_000, 1_503_000_000])).toMatchObject({
      at: [1_500_000_000, 1_503_000_000],
      notes: '',
    });
  });

  it('implausibly short latencies are flagged, and fractional times are read as seconds', () => {
    expect(read([1000, 1012]).timesWarning).toContain('the median latency only 12.0 ns');
    expect(read([0.5, 1.25])).toMatchObject({
      at: [5e8, 125e7],
      timesWarning: expect.stringContaining('--time-unit'),
    });
  });

  it('an explicit unit overrides detection', () => {
    expect(read([1000, 1012], 'ms')).toMatchObject({
      at: [1e9, 1.012e9],
      notes: '',
      timesWarning: undefined,
    });
    expect(read([1000, 1012], undefined, 'time_us').at).toEqual([1e6, 1.012e6]);
  });

  it('times are ignored if numbers and dates are mixed', () => {
    expect(read([5, '2026-12-18T17:35:24Z'])).toMatchObject({
      at: [0, 0],
      notes: expect.stringContaining('others are not'),
    });
  });
});
