/**
 * Amounts of CPU and memory, in the notation of Kubernetes. See "Resource Management for Pods and Containers" in its
 * documentation.
 */
import { fail, ok } from './expression.js';
import { withPlainQuantities } from './loose-quantity.js';
import type { Read } from './problem.js';

const QUANTITY = /^(\d+(?:\.\d+)?|\.\d+)(e[+-]?\d+)?\s*([A-Za-z]*)$/;
const CPU = 'an amount of CPU such as 250m, 0.5 or 2';
const MEMORY = 'an amount of memory such as 512Mi or 1Gi';
const CORES_MAX = 1024;

/** Reads an amount of CPU, and returns it in cores. Its precision is one millicore. */
export function readCpu(text: string): Read<number> {
  const wrong = (hint?: string) => fail({ offset: 0 }, CPU, text, hint);
  const [, digits, exponent, unit] = QUANTITY.exec(text.trim()) ?? [];
  if (digits === undefined || exponent !== undefined) return wrong();
  if (unit !== '' && unit !== 'm') return wrong(`write ${digits}m for millicores, or ${digits} for cores`);
  const millicores = Number(unit === 'm' ? digits : `${digits}e3`);
  if (millicores < 1 || !Number.isInteger(millicores))
    return wrong('the amount must be a whole number of millicores, and at least 1m');
  if (millicores > 1000 * CORES_MAX) return wrong(`a node has at most ${CORES_MAX} cores`);
  return ok(millicores / 1000);
}

export function printCpu(cores: number): string {
  const millicores = Math.round(1000 * cores);
  return millicores % 1000 === 0 ? String(millicores / 1000) : `${millicores}m`;
}

const KIB = 1024;
/** Largest first. */
const BINARY_UNITS = { Ti: KIB * KIB * KIB * KIB, Gi: KIB * KIB * KIB, Mi: KIB * KIB, Ki: KIB };
const MEMORY_UNITS = new Map(Object.entries({ ...BINARY_UNITS, T: 1e12, G: 1e9, M: 1e6, k: 1e3, '': 1 }));

/** Reads an amount of memory, and returns it in bytes. A final `B`, as in `512MiB`, is allowed. */
export function readMemory(text: string): Read<number> {
  const wrong = (hint?: string) => fail({ offset: 0 }, MEMORY, text, hint);
  const [, digits, exponent = '', unit = ''] = QUANTITY.exec(withPlainQuantities(text.trim())) ?? [];
  if (digits === undefined) return wrong();
  // Kubernetes prints an amount with a fraction of a byte, such as 1.2Gi, in thousandths.
  if (unit === 'm' && Number(digits) >= 1000 * BINARY_UNITS.Mi) return readMemory(`${digits}e-3`);
  if (unit === 'm')
    return wrong(
      `m stands for a thousandth of a byte, so this is ${Number(`${digits}e-3`)} bytes; write ${digits}Mi`,
    );
  const size = MEMORY_UNITS.get(unit.replace(/B$/, ''));
  if (size === undefined) return wrong('the units are Ki, Mi, Gi and Ti, or k, M, G and T');
  const bytes = Math.ceil(Number(digits + exponent) * size);
  return Number.isSafeInteger(bytes) ? ok(bytes) : wrong('the largest size is 2^53 bytes');
}

export function printMemory(bytes: number): string {
  const [unit = '', size = 1] = [...MEMORY_UNITS].find(([, each]) => bytes > 0 && bytes % each === 0) ?? [];
  return `${bytes / size}${unit}`;
}
