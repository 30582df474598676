/** Building blocks for the charts of model families, published as `foretell/plugin/charts`. Unstable. */

export { highest, inTimeUnit, metricsUpTo, tidy, timeAxis } from './axes.js';
export { boundLine } from './bound.js';
export { type Counterexample, counterexampleChart } from './counterexample.js';
export { faultBands, timePanel } from './fault-bands.js';
export { byName, frame, notDrawn, runFrame, stacked } from './frame.js';
export { curves, group, metricsIn } from './marks.js';
export { outlinedTextsAt } from './pixels.js';
export { defineSweepChart } from './sweep-chart.js';
export { isReported } from './sweep-times.js';
export { boundOn, measuredText } from './sweep-values.js';
export { variantsOf } from './sweep-variants.js';
export { counted, number, percent, quantity, seconds, wrap } from './text.js';
export { FAILING, INK, OKABE_ITO, SERIES, WIDTH } from './theme.js';
export { windowStep } from './windows.js';
