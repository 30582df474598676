/** The charts that apply to the fixtures, which have no broker, lock, schedule, rare episode or random fault. The others have tests of their own. */
import { charts as all } from '../../support/charts.js';

export const charts = all.filter(
  ({ name }) =>
    !['deliveries', 'error-budget', 'holders', 'rare-episode', 'scheduled-runs', 'sensitivity'].includes(
      name,
    ),
);
