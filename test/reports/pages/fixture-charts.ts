/** The charts that apply to the fixtures, which have no broker, lock, schedule or random fault. The others have tests of their own. */
import { charts as all } from '../../support/charts.js';

export const charts = all.filter(
  ({ name }) => !['deliveries', 'error-budget', 'holders', 'scheduled-runs', 'sensitivity'].includes(name),
);
