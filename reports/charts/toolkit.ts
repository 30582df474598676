/** Building blocks for the charts of model families, published as `foretell/plugin/charts`. Unstable. */

export { frame } from './frame.js';
export { defineSweepChart } from './sweep-chart.js';
