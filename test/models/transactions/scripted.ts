/** Runs scripts on the transactional store. */
import { evaluated } from '../../support/evaluated.js';

/** The script starts in line 7, column 7. */
export const scripted = (script: string, params = '', count = 1): string => `duration: 20s
nodes: { db: { model: transactions/store, count: ${count}, params: { ${params} } } }
clients:
  app:
    target: db
    script: |
${script.trim().replace(/^ *(?=.)/gm, '      ')}
expect: [as-scripted(app)]`;

/** The statements that differ from their comments; empty if none does. */
export function differences(script: string, params: string, count = 1): string {
  const { verdict, reason } = evaluated(scripted(script, params, count)).evaluations[0]!;
  return verdict === 'pass' ? '' : `${verdict}: ${reason}`;
}
