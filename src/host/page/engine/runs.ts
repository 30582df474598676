/** Runs a scenario as `foretell run` does, and then with more seeds. A reply precedes each run. */

import { formatCount } from '../../../analysis/format.js';
import type { ReportData, Result } from '../../../analysis/results/result.js';
import type { Collector } from '../../../experiment/experiment.js';
import type { Executor, Runner } from '../../../experiment/run/runs.js';
import { runScenario, type ScenarioRequest, type Source } from '../../../experiment/run-scenario.js';
import { SEEDS } from '../../../experiment/verdict/constants.js';
import { addsRuns } from '../../../experiment/verdict/stopping.js';
import type { Reply } from '../messages.js';
import { earlyAnswerOf, metricsOf } from './metrics.js';
import type { Send } from './steps.js';

/** Provisional charts delay the final verdict, so those of the first run are renewed only if this many runs remain. */
const RUNS_LEFT_MIN = 8;

export async function sendRuns(
  source: Source,
  { follow, advice = false }: Pick<ScenarioRequest, 'follow' | 'advice'>,
  local: Runner,
  send: Send,
): Promise<void> {
  const loaded = source.loadAgain([]);
  const { scenario } = loaded;
  let status: Reply = { kind: 'progress', done: 0, total: scenario.runs ?? 1, isOfFile: true };
  const executor = await local.executor(undefined);
  const run: Executor['run'] = async (job) => {
    await send(status);
    if (status.kind === 'searching' || status.kind === 'checking')
      status = { ...status, done: status.done + 1 };
    return executor.run(job);
  };
  const runner = { ...local, executor: async () => ({ ...executor, run }) };
  const ofFile: ScenarioRequest = {
    follow,
    advice,
    onRun(experiment) {
      if (status.kind !== 'progress') return;
      const { done } = experiment;
      const total = addsRuns(scenario) ? experiment.needed : status.total;
      status = done < total ? { ...status, done, total } : { kind: 'checking', done: 0 };
      if (done < total && !Number.isInteger(Math.log2(done))) return;
      send(earlyAnswerOf('partial', experiment.result()));
      if (total - done >= (done === 1 ? 1 : RUNS_LEFT_MIN))
        send(metricsOf('partial', scenario, experiment.conclude().report));
    },
    async onDecision(result) {
      if (status.kind !== 'searching') await send(earlyAnswerOf('complete', result));
    },
    onStudy({ report }, study) {
      if (study !== 'remedies') return;
      status = { kind: 'searching', done: 0 };
      send(metricsOf('complete', scenario, report));
    },
  };
  const first = (await runScenario(source, loaded, ofFile, runner))!.report;
  await send(metricsOf('complete', scenario, first));
  let { result } = first;
  const onRun = ({ done }: Pick<Collector, 'done'>) => {
    status = {
      kind: 'progress',
      done: Math.max(done, result.seeds.length),
      total: SEEDS.max,
      isOfFile: false,
    };
  };
  while (isRefinable(result)) {
    const runs = Math.min(SEEDS.max, 2 * result.seeds.length);
    onRun({ done: 0 });
    const { report } = (await runScenario(source, loaded, { follow, runs, onRun }, runner))!;
    result = report.result;
    await send(metricsOf('refined', scenario, withEarlierAdvice(report, first)));
  }
  await send({ kind: 'ended', why: `Done after ${formatCount(result.seeds.length, 'run')}.` });
}

/** More seeds of the measured period add nothing to a verdict that comes from other times. */
const isRefinable = ({ seeds, reasons, followUp = {} }: Result): boolean =>
  seeds.length < SEEDS.max &&
  (followUp.moved ?? followUp.heldUntil_s ?? followUp.longerDay ?? followUp.extendedFrom_s) === undefined &&
  (followUp.episodes ?? followUp.leader) === undefined &&
  reasons.every(({ kind }) => kind !== 'drift');

/** Copies the result of a search to a report of more runs, if those fail too. */
export function withEarlierAdvice(report: ReportData, advised: ReportData): ReportData {
  const { result, diagram } = report;
  const { advice, diagnosis } = advised.result;
  if (!advice || !diagnosis || result.verdict !== 'fail') return report;
  const [cause] = diagnosis.causes;
  const marked = diagram && cause && { diagram: { ...diagram, failure: { ...diagram.failure, cause } } };
  return { ...report, ...marked, result: { ...result, advice, diagnosis } };
}
