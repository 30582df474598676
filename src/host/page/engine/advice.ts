/** Runs the search for remedies one run at a time, so that an edit can cancel it. */
import type { ReportData } from '../../../analysis/results/result.js';
import { type Failing, withAdvice } from '../../../experiment/explain/interventions/advise.js';
import { shortHuntOf } from '../../../experiment/hunt/remedies.js';
import type { Executor, Runner } from '../../../experiment/run/runs.js';
import type { Reply } from '../messages.js';

/** Replies before each run, and starts that run only when the caller asks for the next reply. */
export async function* searchInSteps(
  report: ReportData,
  design: Failing,
  local: Runner,
): AsyncGenerator<Reply, ReportData, void> {
  const executor = await local.executor(undefined);
  const { readable, writable } = new TransformStream<() => void, () => void>();
  const waiting = readable.getReader();
  const queue = writable.getWriter();
  const run: Executor['run'] = (job) =>
    new Promise<void>((start) => queue.write(start)).then(() => executor.run(job));
  const runner = { ...local, executor: async () => ({ ...executor, run }) };
  const search = withAdvice(report, design, runner, shortHuntOf(design, runner));
  for (let done = 0; ; done++) {
    const next = await Promise.race([search, waiting.read()]);
    if ('result' in next) return next;
    yield { kind: 'searching', done };
    next.value!();
  }
}

/** Copies the result of a search to a report of more or longer runs, if those fail too. */
export function withEarlierAdvice(report: ReportData, advised: ReportData | undefined): ReportData {
  const { result, diagram } = report;
  const { advice, diagnosis } = advised?.result ?? {};
  if (!advice || !diagnosis || result.verdict !== 'fail') return report;
  const [cause] = diagnosis.causes;
  const marked = diagram && cause && { diagram: { ...diagram, failure: { ...diagram.failure, cause } } };
  return { ...report, ...marked, result: { ...result, advice, diagnosis } };
}
