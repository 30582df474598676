/** Applies a change to the list of members. */
import { invariant } from '../../../src/kernel/invariant.js';
import type { Change, Layout, Member } from './types.js';

export const withMembers = (layout: Layout, change: Change): Layout => ({
  ...layout,
  members: membersAfter(layout.members, change),
});

export function membersAfter(members: readonly Member[], change: Change): readonly Member[] {
  if (change.kind === 'add') {
    invariant(!members.some(({ id }) => id === change.member.id), 'the member to add is not a member yet');
    return [...members, change.member];
  }
  invariant(
    members.some(({ id }) => id === change.id),
    'the member to change or remove exists',
  );
  if (change.kind === 'remove') return members.filter(({ id }) => id !== change.id);
  return members.map((each) => (each.id === change.id ? { ...each, weight: change.weight } : each));
}
