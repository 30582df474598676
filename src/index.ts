/**
 * The public API for programs that run scenarios or check histories.
 *
 * `runFile` gives the verdict of `foretell run`. `simulate`, `runOne` and `createExperiment` are its building blocks: they
 * choose no times, and their verdict covers only the runs that they are given.
 *
 * Models use `foretell/model` instead. `foretell/kit` and `foretell/theory` are separate libraries.
 * Anything that these entry points do not export may change without notice.
 */

export { builtinFamilies, builtinModels } from '../models/index.js';
export { summary } from '../reports/pages/run-page.js';
export { reasonText } from '../reports/reason-text.js';
export { steadinessText } from '../reports/steadiness-text.js';
export { checkCountingHistory } from './analysis/check/counting/from-text.js';
export { checkLinearizable } from './analysis/check/linearizability.js';
export { specificationOf } from './analysis/check/objects/index.js';
export { defineSpecification } from './analysis/check/objects/own.js';
export { ILLEGAL, type Specification } from './analysis/check/objects/specification.js';
export { readEdnHistory } from './analysis/history/edn.js';
export { readJsonlHistory } from './analysis/history/jsonl.js';
export { pairOperations } from './analysis/history/pair.js';
export type { Result } from './analysis/results/result.js';
export { warningText } from './analysis/warnings.js';
export { createExperiment } from './experiment/experiment.js';
export { seedsOf, simulate } from './experiment/run/simulate.js';
export { runOne } from './experiment/run-one.js';
export { parseScenario, renderReport } from './host/builtin.js';
export { runFile } from './host/run-file.js';
export { formatProblems } from './scenario/format-problems.js';
export { printScenario } from './scenario/print.js';
