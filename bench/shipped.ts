/** The bundle's `bench` entry point, which benchmarks call. Users run the bundle, so its speed is the one to measure. */
export { builtinModels } from '../models/index.js';
export { checkLinearizable } from '../src/analysis/check/linearizability.js';
export { casRegister, register } from '../src/analysis/check/objects/register.js';
export { runCase } from '../src/experiment/hunt/case.js';
export { generateScenario } from '../src/experiment/hunt/generate.js';
export { shrink } from '../src/experiment/hunt/shrink.js';
export { simulate } from '../src/experiment/run/simulate.js';
export { parseScenario } from '../src/host/builtin.js';
