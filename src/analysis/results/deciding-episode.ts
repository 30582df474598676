/** Finds the episode because of which a result fails. It is apart from the definitions, which the page's first script does not need. */
import type { FollowUp, TestedEpisode } from './follow-up.js';

export const decidingEpisode = ({ episodes }: FollowUp = {}): TestedEpisode | undefined =>
  episodes?.find(({ isDeciding }) => isDeciding);
