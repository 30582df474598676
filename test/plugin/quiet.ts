/** A custom expectation that every operation of a client group gets a response. */
import {
  defineKeyword,
  type ExpectationData,
  type ExpectationKeyword,
  evaluation,
  ok,
  wholeGroup,
} from '../../src/plugin.js';

interface Quiet extends ExpectationData {
  readonly kind: 'quiet';
  readonly client: string;
}

const quiet: ExpectationKeyword<Quiet> = {
  name: 'quiet',
  about: 'Every operation gets a response.',
  example: 'quiet(app)',
  groups: 'clients',
  read: (subject) =>
    wholeGroup(subject, 'a client group') ?? ok({ kind: 'quiet', text: subject.text, client: subject.of }),
  groupOf: ({ client }) => client,
  evaluate({ client }, { record }) {
    const operations = record.clients.find(({ name }) => name === client)?.operations ?? [];
    const open = operations.filter(({ outcome }) => outcome === 'info').length;
    return evaluation(open === 0 ? 'pass' : 'fail', `${open} open`, operations.length, {
      reason: `${open} operations got no response`,
    });
  },
  summary: 'operations',
  needs: [],
};

export default defineKeyword('expectation', quiet);
