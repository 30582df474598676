/** Warns about what sessions lose, because the latency and the errors of their operations do not show it. */
import { formatRatio } from '../../../src/model/index.js';
import { type NoteWriter, type Scenario, withoutWindow } from '../../../src/plugin.js';

export const SESSION_MEASURES = ['connected', 'reconnect-time', 'delivery', 'missed'] as const;
export const OPEN_CONNECTIONS = 'open-connections';

export const sessionsNote: NoteWriter = (scenario, { rows }) =>
  scenario.clients.flatMap(({ name, sessions }) => {
    if (sessions === undefined) return [];
    const unboundedMean = (measure: string, ...alike: string[]) =>
      isBounded(scenario, name, [measure, ...alike])
        ? undefined
        : rows.find((row) => row.of === name && row.measured === measure && row.quantile === undefined)
            ?.value;
    const connected = unboundedMean('connected', 'reconnect-time');
    const missed = unboundedMean('missed');
    const losses = [
      connected != null && connected < 1 && `are disconnected for ${formatRatio(1 - connected)} of the time`,
      missed != null && missed > 0 && `miss ${formatRatio(missed)} of the messages that are pushed to them`,
    ].filter((loss) => loss !== false);
    return losses.length === 0
      ? []
      : { text: `The sessions of ${name} ${losses.join(', and ')}. No expectation bounds that` };
  });

const isBounded = ({ expect, observe }: Scenario, group: string, measures: readonly string[]): boolean =>
  [...expect, ...observe]
    .map(withoutWindow)
    .some((each) => each.kind === 'measured' && each.group === group && measures.includes(each.measure));
