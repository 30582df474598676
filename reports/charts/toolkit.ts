/** Building blocks for the charts of model families, published as `foretell/plugin/charts`. Unstable. */
export {
  highest,
  metricsUpTo,
  nameAxis,
  shareAxis,
  spreadsWidely,
  tidy,
  timeAxis,
  valueScale,
} from './axes.js';
export { boundLine, periodsOf } from './bound.js';
export { colorIn } from './cells.js';
export { barMarks, barTable } from './bar-table.js';
export { cellsOf, limitsOf, measuredText, rangeText, valuesAt } from './sweep-values.js';
export { faultBands } from './fault-bands.js';
export { outlinedTextsAt } from './pixels.js';
export { reasonText } from './unmeasured.js';
export { timePanel } from './fault-bands.js';
export {
  byName,
  frame,
  notDrawn,
  type Remarks,
  runFrame,
  sentences,
  stacked,
} from './frame.js';
export { ARROWS_LEGEND, type Latency, latencyOf, raised } from './lower-bounds.js';
export { curves, group, has, marksLegend, metricsIn, type Row } from './marks.js';
export { levelName } from './sweep-times.js';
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
export { counted, listed, number, percent, quantity, seconds, wrap } from './text.js';
export { FAILING, INK, OKABE_ITO, SERIES, textWidth, WIDTH, widthBeside } from './theme.js';
export { windowStep } from './windows.js';
