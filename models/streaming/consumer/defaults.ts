/** The counters that show that an unstated parameter of a consumer acted. */
import { defaultRules } from '../../../src/model/index.js';

export const WAITED = 'batches of records that waited for a handler';
export const SILENT = 'consumers removed for missed heartbeats';
export const LATE = 'consumers removed for a late poll';

export const consumerDefaults = defaultRules({
  events: ({ handlers, threads }) => ({
    handlers: Number(handlers) < Number(threads) && WAITED,
    sessionTimeout: SILENT,
    maxPollInterval: LATE,
  }),
});
