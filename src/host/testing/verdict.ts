/** Gives the runs of `runScenarios` the verdict of `foretell run`, which also tries later periods and other times of faults. */
import { lateFailureText } from '../../../reports/follow-up-text.js';
import { reasonText } from '../../../reports/reason-text.js';
import { settingText } from '../../experiment/run/seeds.js';
import { simulate } from '../../experiment/run/simulate.js';
import { runProcedureHere } from '../../experiment/run-one.js';
import { hasOpenTimes } from '../../experiment/verdict/times/horizon.js';
import { checking, type Trial } from '../../experiment/verdict/trials.js';
import { type Decision, decide } from '../../experiment/verdict/verdict.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { type EvaluatedExpectation, evaluatedIn, evaluateRuns, trialOfRuns } from './evaluate.js';
import { questions, type Run, runScenarios } from './run.js';

export interface Decided {
  readonly decision: Decision;
  /** The runs that show the verdict. */
  readonly shown: readonly Run[];
  evaluated(index: number): EvaluatedExpectation;
}

/** Decides a list of runs that is in `questions`, for the expectations of its file or for `only`. */
export function decideRuns(runs: readonly Run[], only?: Expectation): Decided {
  const question = questions.get(runs)!;
  const scenario = only ? checking(question.scenario, [only]) : question.scenario;
  const measured = trialOfRuns(runs, only);
  const decision = runProcedureHere(decide({ ...question, scenario }, measured), question.models);
  const shown = decision.shown === measured ? runs : runsOf(decision, runs[0]!);
  const evaluated = (index: number) => {
    const result = decision.expectations[index]!;
    const indexIn = (trial: Trial) => trial.scenario.expect.indexOf(scenario.expect[index]!);
    if (indexIn(decision.shown) < 0) return evaluatedIn(measured, runs, index, result);
    const when = lateFailureText(decision.followUp);
    return { ...evaluatedIn(decision.shown, shown, indexIn(decision.shown), result), when };
  };
  return { decision, shown, evaluated };
}

/**
 * Evaluates an expectation as if it were the only one of the file. Runs that are not a whole result of `runScenarios`, or
 * that have generated parts, are evaluated as they are.
 */
export function decideExpectation(runs: readonly Run[], expectation: Expectation): EvaluatedExpectation {
  if (!questions.has(runs)) return evaluateRuns(runs, expectation);
  const { decision, evaluated } = decideRuns(withTimesFor(expectation, runs), expectation);
  const own = evaluated(0);
  const [reason] = decision.reasons;
  return own.finding === 'holds' && reason
    ? { ...own, finding: 'undecided', reason: reasonText(reason) }
    : own;
}

/** Automatic times depend on the expectations, so one that is not in the file needs its own runs. */
function withTimesFor(expectation: Expectation, runs: readonly Run[]): readonly Run[] {
  const { scenario, hasFixedRuns } = questions.get(runs)!;
  if (!hasOpenTimes(scenario) || scenario.expect.some(({ text }) => text === expectation.text)) return runs;
  const { record, settings = [], ...origin } = runs[0]!;
  return runScenarios(
    {
      ...origin,
      scenario: checking(scenario, [expectation]),
      settings: [...settings, `expect=${JSON.stringify([expectation.text])}`],
    },
    { seed: record.seed, ...(hasFixedRuns && { runs: runs.length }) },
  );
}

/** A decision keeps only summaries. A run is repeated if a message needs its record. */
function runsOf({ shown: { scenario, evaluator }, settings }: Decision, origin: Run): readonly Run[] {
  return evaluator.runs.map(({ seed }) => {
    let record: Run['record'] | undefined;
    return {
      ...origin,
      scenario,
      settings: [...(origin.settings ?? []), ...settings.map(settingText)],
      get record() {
        record ??= simulate(scenario, origin.models, { seed }).record;
        return record;
      },
    };
  });
}
