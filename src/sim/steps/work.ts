/** The steps that occupy a resource for some time: `3ms`, or `10ms + 0.5ms per item` for a batch. */

import {
  type Distribution,
  isZero,
  mean,
  parseDistribution,
  printDistribution,
} from '../../language/distributions/index.js';
import { fail, ok } from '../../language/expression.js';
import { andThen, type Read } from '../../language/problem.js';
import { demand } from '../../model/demand.js';
import type { WorkOptions } from '../../model/job.js';
import type { Draw } from '../../model/params.js';
import type { RunStep } from './execution.js';
import type { Phrase, Step, StepDraw, StepKeyword } from './step.js';

interface Cost {
  readonly time: Distribution;
  /** Drawn once for each item of the request, and added to `time`. */
  readonly perItem?: Distribution;
}

export type Work<K extends string> = Cost & { readonly kind: K };

const PER_ITEM = /\s+per item$/;
const PER_OTHER = /\bper[\s-]+[a-z]+$/i;
const NO_TIME: Distribution = { kind: 'constant', value: 0 };

/** Defines a step that queues a job at the resource and waits for its completion. */
export const workStep = <K extends string>(
  name: K,
  resource: string,
  documentation: { readonly about: string; readonly example: string },
): StepKeyword<Work<K>> => ({
  name,
  ...documentation,
  inside: false,
  read({ text, context }) {
    const cost = text((args) => readCost(args, context));
    return cost && { kind: name, ...cost };
  },
  print: ({ time, perItem }) => ({
    args: `${printDistribution(time)}${perItem === undefined ? '' : ` + ${printDistribution(perItem)} per item`}`,
  }),
  demand({ time, perItem = NO_TIME }, { params }) {
    const servers = params[resource];
    return typeof servers === 'number'
      ? demand.use(resource, servers, mean(time), { perItem: mean(perItem) })
      : demand.wait(mean(time), mean(perItem));
  },
  compile: ({ time, perItem }, node) =>
    workAt(resource, node.draw(time), perItem && node.draw(perItem, 'per item')),
  withParts: ({ kind, time, perItem }, other) => ({
    kind,
    ...costOf(other.time(time), perItem && other.time(perItem)),
  }),
});

export const hasCostPerItem = (step: Step): boolean => 'perItem' in step;

const costOf = (time: Distribution, perItem: Distribution | undefined): Cost =>
  perItem === undefined || isZero(perItem) ? { time } : { time, perItem };

function readCost(args: string, context: Phrase['context']): Read<Cost> {
  const duration = (from: number, to: number): Read<Distribution> =>
    // Pad the text, so that errors keep their positions in the original arguments.
    parseDistribution(args.slice(from, to).padStart(to), { ...context, of: 'duration' });
  const end = args.search(PER_ITEM);
  const other = end < 0 ? PER_OTHER.exec(args) : null;
  if (other !== null) {
    const hint = `write ${args.slice(0, other.index).trim()} per item; each request in a batch is one item`;
    return fail({ offset: other.index }, 'per item', other[0], hint);
  }
  if (end < 0) return andThen(duration(0, args.length), (time) => ok({ time }));
  const plus = lastPlus(args);
  return andThen(plus < 0 ? ok(NO_TIME) : duration(0, plus), (time) =>
    andThen(duration(plus + 1, end), (perItem) => ok(costOf(time, perItem))),
  );
}

/** The position of the last `+` outside parentheses that is not the sign of an exponent, or -1. */
function lastPlus(text: string): number {
  let depth = 0;
  for (let at = text.length - 1; at > 0; at--) {
    if (text[at] === ')') depth++;
    else if (text[at] === '(') depth--;
    else if (text[at] === '+' && depth === 0 && text[at - 1] !== 'e') return at;
  }
  return -1;
}

function workAt(resource: string, duration: StepDraw, perItem: Draw | undefined): RunStep {
  // All requests share this object, because the node reads it before any other step runs.
  const wait = {
    kind: 'serve' as const,
    resource,
    duration: Number.NaN,
    options: undefined as WorkOptions | undefined,
  };
  if (perItem === undefined)
    return (execution) => {
      wait.options = execution.work;
      wait.duration = duration(execution);
      return wait;
    };
  return (execution) => {
    let time = 0;
    for (let left = execution.request.items ?? 1; left > 0; left--) time += perItem();
    execution.itemTime += time;
    wait.options = execution.work;
    wait.duration = duration(execution) + time;
    return wait;
  };
}
