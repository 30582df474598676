/** The units of facts. They are apart from the schemas, so that reading a scenario does not load those. */

/** A count is a number of servers or places, and a speed is the operations per second of one server. */
export const FACT_UNITS = ['count', 'speed', 'bandwidth', 'memory', 'duration', 'size'] as const;
