/** The parts of a result that describe groups that change size. */
import { count, list, number, numberOrNull, record, type TypeOf, text } from './definition.js';

export const groupSize = record('The number of ready nodes of one group after the warm-up, over all runs.', {
  group: text('The node group.'),
  min: count('The smallest number in any run.'),
  mean: number('The mean over time and over the runs.'),
  peak: count('The largest number in any run.'),
  oscillation: record(
    'Present if, in at least half of the runs, the desired size rises and falls repeatedly while the load does not.',
    {
      low: count('The usual desired size at the bottom of a swing.'),
      high: count('The usual desired size at the top of a swing.'),
      period_s: number('The usual time from one top to the next.'),
    },
  ).exactOptional(),
});

const values = (about: string) =>
  list(about, numberOrNull('The value in one window, or null if there is none.'));

const panel = record('One metric.', {
  name: text('The name of the metric.'),
  of: text('For an error rate, the client group. Absent if the scenario has only one.').exactOptional(),
  unit: text('The unit: ms, ratio or count.'),
  step_s: number('Length of a window.'),
  values: values('The metric in each window.'),
  unanswered: list('The windows in which a percentile falls on a failed operation.', count('An index.')),
  bound: number('The upper bound that an expectation sets.').exactOptional(),
  expectation: text('The text of that expectation.').exactOptional(),
});

export const sizeCourse = record('Load, group sizes and service level over time, averaged over the runs.', {
  step_s: number('Length of a window. The first window starts at time 0.'),
  duration_s: number('Length of a run.'),
  load: values('The operations per second that all clients started.'),
  groups: list(
    'The groups that change size.',
    record('One group.', {
      name: text('The node group.'),
      desired: values('The desired number of nodes.'),
      ready: values('The number of ready nodes.'),
    }),
  ),
  metrics: list('Latency and error rate, or the length of the longest queue.', panel),
  missed: list(
    'The periods in which one of these metrics was above its bound.',
    record('One period.', { from_s: number('Its start.'), to_s: number('Its end.') }),
  ),
});

export type GroupSize = TypeOf<typeof groupSize>;
export type SizeCourse = TypeOf<typeof sizeCourse>;

/** The fields of a result. */
export const sizeFields = {
  sizes: list('The groups that change size. Absent if there are none.', groupSize).exactOptional(),
};
