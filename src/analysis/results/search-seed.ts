/** The seeds under which a hunt lists the failures of its exhaustive search. */

const PREFIX = 'exhaustive-';

export const searchSeed = (number: number): string => `${PREFIX}${number}`;

export const isOfSearch = (seed: string): boolean => seed.startsWith(PREFIX);
