/** The charts that apply to the fixtures, which have no broker; `reports/message-charts.test.ts` tests the others. */
import { charts as all } from '../../support/charts.js';

export const charts = all.filter(({ name }) => !['backlog', 'deliveries'].includes(name));
