/** American spellings. Names are defined with their British spelling, and both spellings are accepted. */

/** Each pattern needs a stem, so that words such as `rise`, `promise` and `hour` stay as they are. */
const RULES: readonly (readonly [british: RegExp, american: string])[] = [
  [/(?<=[a-z]{2}(?:[lnt]|[ao]r|im|dom))is(?=(?:e[drs]?|ing|ations?|able)(?![a-z]))/g, 'iz'],
  [/(?<=[a-z]{2}[bilv])our/g, 'or'],
  [/(?<=[a-z]{3}e)ll(?=ed|ing)/g, 'l'],
  [/(?<=[cC]ent)re(?=s?(?![a-z]))/g, 'er'],
];

/** The American spelling of a name such as `utilisation`. Most names have only one spelling. */
export const american = (name: string): string =>
  RULES.reduce((text, [british, replacement]) => text.replace(british, replacement), name);

/** For each of these names that has another American spelling, that spelling (`from`) and the name (`to`). */
export const spellingsOf = (names: readonly string[]): { readonly from: string; readonly to: string }[] =>
  names
    .map((to) => ({ from: american(to), to }))
    .filter(({ from, to }) => from !== to && !names.includes(from));
