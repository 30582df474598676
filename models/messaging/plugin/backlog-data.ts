/** Backlog and lag of each subscription over time, compared with the fluid model where it applies. */

import { overAt, waitsOf } from '../../../src/analysis/toolkit.js';
import type { Instant } from '../../../src/model/index.js';
import { countHolding, SECOND } from '../../../src/model/index.js';
import type { DatasetRun } from '../../../src/plugin.js';
import { classifier, defineDataset, resultOf } from '../../../src/plugin.js';
import { calmSince } from './check-delivery.js';
import { lagBoundOf } from './expectations.js';
import { fluidOf } from './fluid-model.js';
import type { Flow } from './history-types.js';
import { deliveries } from './observer.js';

/** The unacknowledged messages of a subscription at one time, and the age of the oldest. */
export interface BacklogRow {
  /** The name of the subscription, such as `orders → billing`. */
  readonly of: string;
  readonly time_s: number;
  readonly messages: number;
  readonly lag_s: number;
  readonly theory?: { readonly messages: number; readonly lag_s: number };
  /** The `lag` expectations that do not apply at this time, as written in the scenario. */
  readonly exempt?: readonly string[];
}

const SAMPLES = 300;
/** The maximum number of subscriptions in the chart. A topic may have thousands. */
const FLOWS_MAX = 20;

export const backlogData = defineDataset({ name: 'backlog', needs: [deliveries], detail: backlogRows });

function backlogRows({ scenario, record }: DatasetRun): readonly BacklogRow[] {
  const { faults, endedAt } = record;
  const end = Math.min(endedAt, scenario.duration);
  const even = Array.from({ length: SAMPLES + 1 }, (_, i) => Math.round((i * end) / SAMPLES));
  // Also sample at the end of each fault, because that is when a backlog peaks.
  const ends = faults.slice(0, SAMPLES).map(({ to }) => Math.min(to, end));
  const times = [...new Set([...even, ...ends])].sort((a, b) => a - b);
  const shown = resultOf(record, deliveries)
    .filter(({ source, messages }) => source === undefined && messages.length > 0)
    .slice(0, FLOWS_MAX);
  const names = shown.map(({ broker, consumers }) => `${broker} → ${consumers.join(', ') || 'no consumer'}`);
  const bounds = scenario.expect.flatMap((each) => {
    const bound = lagBoundOf(each);
    return bound === undefined ? [] : { ...bound, text: each.text };
  });
  // The chart draws the lag bounds, so it shows only the key classes to which these bounds apply.
  const classes = bounds.length === 0 ? [undefined] : [...new Set(bounds.map(({ keyClass }) => keyClass))];
  const classOf = classifier(scenario.keyClasses ?? []);
  const calm = calmSince(record);
  const exempt = times.map((at) =>
    bounds
      .filter(
        ({ within, outsideFaults }) =>
          (within !== undefined && at < calm + within) ||
          (outsideFaults && faults.some((fault) => fault.from <= at && at <= overAt(fault))),
      )
      .map(({ text }) => text),
  );
  return shown.flatMap((flow, i) => {
    const nth = names.slice(0, i + 1).filter((name) => name === names[i]).length;
    const name = nth === 1 ? names[i]! : `${names[i]} (${nth})`;
    return classes.flatMap((keyClass) => {
      const isWhole = keyClass === undefined;
      const theory = isWhole ? fluidOf(scenario, flow, faults) : undefined;
      const messages = isWhole ? flow.messages : flow.messages.filter(({ key }) => classOf(key) === keyClass);
      return samplesOf(messages, times).map((sample, at) => ({
        of: isWhole ? name : `${name}, class ${keyClass}`,
        ...sample,
        ...(exempt[at]!.length > 0 && { exempt: exempt[at]! }),
        ...(theory && { theory: theory(times[at]!) }),
      }));
    });
  });
}

function samplesOf(messages: Flow['messages'], times: readonly Instant[]) {
  const waits = waitsOf(messages).toSorted((a, b) => a.from - b.from);
  const ends = Float64Array.from(waits, ({ to }) => to).sort();
  let oldest = 0;
  return times.map((at) => {
    const begun = countHolding(waits.length, (i) => waits[i]!.from <= at);
    while (oldest < begun && waits[oldest]!.to <= at) oldest++;
    return {
      time_s: at / SECOND,
      messages: begun - countHolding(ends.length, (i) => ends[i]! <= at),
      lag_s: oldest < begun ? (at - waits[oldest]!.from) / SECOND : 0,
    };
  });
}
