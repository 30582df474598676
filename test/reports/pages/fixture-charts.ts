/** The charts that apply to the fixtures, which have no broker, lock or schedule. The others have tests of their own. */
import { charts as all } from '../../support/charts.js';

export const charts = all.filter(
  ({ name }) => !['deliveries', 'holders', 'scheduled-runs', 'sensitivity'].includes(name),
);
