/** How much of a sample, a hunt or a proof is done: little in `npm test`, all of it in `npm run campaigns`. */

const isCampaign = process.env.CAMPAIGN !== undefined;

/** `few` is enough to notice the faults that the test names; `many` also finds what is rare or small. */
export const effort = <T>(few: T, many: T): T => (isCampaign ? many : few);
