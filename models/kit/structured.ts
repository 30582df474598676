/** Reads structured parameters from a scenario, whose node groups do not know the types of their models. */

/** The value of a structured parameter, or `undefined` if the group has no such parameter or leaves it out. */
export const structuredIn = <T>(
  { params }: { readonly params: Readonly<Record<string, unknown>> },
  name: string,
): T | undefined => (params[name] as { readonly value?: T } | undefined)?.value;
