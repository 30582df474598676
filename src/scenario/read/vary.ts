/**
 * Reads `hunt.vary`: paths with lists of values, as in a sweep, or with a range that is sampled for each seed.
 *
 *     nodes.db.params.reads: [log, lease]
 *     clients.users.arrivals: poisson(50/s..400/s)
 *     nodes.shop.calls.payments.timeout: 100ms..5s
 */
import type { Entry, Node } from '../../language/document.js';
import { join } from '../../language/section.js';
import type { ScenarioContext } from '../context.js';
import type { Hunting } from '../scenario.js';
import { parseVary, textOf, type Varied } from '../vary.js';
import { type Check, readSweep } from './sweep.js';

/** A range without a number of steps. */
const RANGE = /\d[A-Za-zµμ%/]*\s*\.\.\s*[\d.]/;
const STEPS = /\.\.[^,()]*:/;

/** @param textAt Returns the text of the value at a path of the file. */
export function readVary(
  context: ScenarioContext,
  section: Node | undefined,
  check: Check,
  textAt: (path: string) => string | undefined,
): Hunting['vary'] {
  if (section?.kind !== 'map') return readSweep(context, section, check, 'hunt.vary');
  const ranges = new Map<string, Varied>();
  // Replace each range with its two ends, so that both ends are checked like listed values.
  const entries = section.entries.flatMap((entry): readonly Entry[] => {
    const { key, value } = entry;
    if (value.kind !== 'scalar' || !RANGE.test(value.text) || STEPS.test(value.text)) return [entry];
    const read = parseVary(`${key}=${value.text}`, (path) => ({ text: textAt(path) }));
    if (!read.ok) {
      const { offset, ...problem } = read.problem;
      context.reportAt(value.offset + offset - key.length - 1, join('hunt.vary', key), problem);
      return [];
    }
    ranges.set(key, read.value);
    const ends = [read.value.from, read.value.to].map((end) => endOf(value, textOf(read.value, end)));
    return [{ ...entry, value: { kind: 'list', items: ends, offset: value.offset } }];
  });
  return readSweep(context, { ...section, entries }, check, 'hunt.vary').map((each) => {
    const range = ranges.get(each.path);
    return range === undefined ? each : { ...each, range };
  });
}

function endOf({ offset }: Node, text: string): Node {
  const number = Number(text);
  return { kind: 'scalar', value: Number.isNaN(number) ? text : number, text, offset, exact: false };
}
