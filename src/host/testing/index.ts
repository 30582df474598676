/**
 * `foretell/testing`: property tests of distributed designs with vitest and fast-check.
 *
 * See docs/tutorials/write-a-model.md.
 */
import './vitest.js';
import { checkOptional } from '../files/optional-packages.js';

checkOptional('vitest');

export { faultPlans, networks, scenarios, workloads } from './arbitraries.js';
export { checkDeterminism } from './determinism.js';
export { loadScenario } from './load.js';
export { matchers } from './matchers.js';
export { assertHolds } from './property.js';
export { type Run, runScenario, runScenarios } from './run.js';
export { testScenario } from './test-scenario.js';
