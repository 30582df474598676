/** Collects the sizes of payloads, and writes them in the notation of scenario files. */
import { greatest, put, sumOf } from '../kernel/collect.js';

export const PAYLOADS = ['requestSize', 'responseSize'] as const;

export type ByPayload<T> = { [Key in (typeof PAYLOADS)[number]]?: T | undefined };

/** Shares are written in hundredths of a percent. */
const WHOLE = 10_000;
const BYTES_MAX = 1e12;

/** Tools write an unknown size as -1, or leave it out. */
export const isSize = (bytes: number | undefined): bytes is number => bytes! >= 0 && bytes! < BYTES_MAX;

/** Sizes cluster around those of a few documents, so they are counted in classes, each four times as wide as the last. */
export class SizeCounts {
  private readonly classes = new Map<number, { count: number; bytes: number }>();

  add(bytes: number | undefined): void {
    if (!isSize(bytes)) return;
    const key = Math.round(bytes).toString(4).length;
    const own = this.classes.get(key) ?? put(this.classes, key, { count: 0, bytes: 0 });
    own.count++;
    own.bytes += bytes;
  }

  /** A size or a mixture with the measured mean, or `undefined` if no size was added. */
  text(): string | undefined {
    const all = [...this.classes].sort(([a], [b]) => a - b).map(([, each]) => each);
    const total = sumOf(all, ({ count }) => count);
    if (all.length <= 1) return all[0] && sizeText(all[0].bytes / total);
    const parts = all.map(({ count, bytes }) => ({
      share: Math.max(1, Math.round((WHOLE * count) / total)),
      bytes,
    }));
    greatest(parts, ({ share }) => share)!.share += WHOLE - sumOf(parts, ({ share }) => share);
    const texts = parts.map(
      ({ share, bytes }) => `${share / 100}% ${sizeText((bytes * WHOLE) / (share * total))}`,
    );
    return `mixture(${texts.join(', ')})`;
  }
}

export const NO_BYTES = '0B';

/** Writes a size with three digits. Returns `undefined` for an unknown size. */
export function sizeText(bytes: number): string | undefined {
  if (!(bytes >= 0 && bytes < Number.MAX_SAFE_INTEGER)) return undefined;
  const [unit, size] = bytes >= 1e6 ? ['MB', 1e6] : bytes >= 1e3 ? ['kB', 1e3] : ['B', 1];
  return `${Number((Math.round(bytes) / size).toPrecision(3))}${unit}`;
}
