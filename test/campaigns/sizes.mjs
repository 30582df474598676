/** The number of generated cases in the campaigns that have known failures. Cases are numbered from 0. */
export const SIZES = { agreement: 100, badScenarios: 5000, collapse: 50, generator: 100, metamorphic: 200 };
