/** Building blocks for the charts of model families, published as `foretell/plugin/charts`. Unstable. */

export { lineOf, loadPanel, panelsOf } from './autoscaling.js';
export { highest, metricsUpTo, tidy, timeAxis, timeScale } from './axes.js';
export { barChart, barMarks, barTable } from './bar-table.js';
export { boundLine } from './bound.js';
export { counterexampleChart } from './counterexample.js';
export { faultBands, timePanel } from './fault-bands.js';
export { byName, frame, notDrawn, runFrame, sentences, stacked } from './frame.js';
export { curves, group, has, metricsIn, type Row } from './marks.js';
export { outlinedTextsAt } from './pixels.js';
export { isReported, levelName } from './sweep-times.js';
export {
  boundOn,
  cellOf,
  cellsOf,
  curveOf,
  limitsOf,
  meanOfMeasure,
  measuredText,
  rangeText,
  valuesAt,
} from './sweep-values.js';
export {
  axisOf,
  parameterTitle,
  settingsInSentence,
  settingsText,
  valueText,
  variantsAlone,
  variantsOf,
  variantTitle,
  varyingParameters,
} from './sweep-variants.js';
export { curvePanel } from './swept-panel.js';
export { counted, number, percent, quantity, seconds, wrap } from './text.js';
export { FAILING, INK, OKABE_ITO, SERIES, WIDTH } from './theme.js';
export { boundsOf, verdictTitle } from './verdicts.js';
export { type Panel, windowPanels, windowStep } from './windows.js';
