/** Scales the size of samples, hunts and searches: small in `npm test`, and full in `npm run soak -- full`. */

const isCampaign = process.env.CAMPAIGN !== undefined;

/** `few` is enough to detect the bugs that the test names. `many` also finds rare or small errors. */
export const effort = <T>(few: T, many: T): T => (isCampaign ? many : few);
