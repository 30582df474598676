/** Runs a file whose faults have rates, as `foretell run` does. */
import { advised } from '../../support/advice.js';

export async function budgetOf(text: string, runs?: number) {
  const report = await advised(text, {}, { advice: false, ...(runs && { runs }) });
  const budget = report.result.errorBudgets![0]!;
  return { ...budget, report, verdict: report.result.verdict, lost: 1 - budget.mean.value };
}

/** One node that fails all operations while it is down. */
export const oneNode = (fault: string, bound = 'availability(users) > 99.9%', rest = '') => `
nodes: { api: { model: service, params: { operations: [ wait 5ms ] } } }
clients: { users: { target: api, arrivals: poisson(20/s) } }
faults: [ ${fault} ]
expect: [ ${bound} ]
${rest}`;
