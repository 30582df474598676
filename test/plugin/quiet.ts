/** An expectation: clients are never refused more often than so many times. */
import { type ClaimData, type ClaimWord, defineWord, judgement, ok, wholeGroup } from '../../src/plugin.js';

interface Quiet extends ClaimData {
  readonly kind: 'quiet';
  readonly client: string;
}

const quiet: ClaimWord<Quiet> = {
  name: 'quiet',
  about: 'No operation is left without an answer.',
  example: 'quiet(app)',
  groups: 'clients',
  read: (subject) =>
    wholeGroup(subject, 'a client group') ?? ok({ kind: 'quiet', text: subject.text, client: subject.of }),
  groupOf: ({ client }) => client,
  judge({ client }, { record }) {
    const operations = record.clients.find(({ name }) => name === client)?.operations ?? [];
    const open = operations.filter(({ outcome }) => outcome === 'info').length;
    return judgement(open === 0 ? 'pass' : 'fail', `${open} open`, operations.length, {
      reason: `${open} operations were not answered`,
    });
  },
  tells: 'operations',
  needs: [],
};

export default defineWord('expectation', quiet);
