/** Reads the variants and the answer of any study, whatever keys it publishes them under. It does not load zod. */
import type { Assumed } from './assumed.js';
import type { TypeOf } from './definition.js';
import type { study, Variant } from './study.js';

const VARIANT_KEYS = ['variants', 'points', 'a', 'b', 'failureModes'] as const;

/** The keys of a study that hold a variant, another result, or a list of these. */
export const PART_KEYS = [...VARIANT_KEYS, 'answer', 'nextCheaper', 'curve', 'run', 'limit'] as const;

/** A study states these for itself, or for each variant. */
type Evidence = { readonly digest?: string; readonly assumed?: readonly Assumed[] };
type Member = Variant & Evidence;

export type Study = TypeOf<typeof study> &
  Evidence & { readonly kind: string; readonly answer?: Variant | null } & {
    readonly [Key in (typeof VARIANT_KEYS)[number]]?: Member | readonly Member[];
  };

/** The variants in the order of the study. Only a search can have an answer. */
export const contentsOf = (result: Study): { variants: Member[]; answer: Variant | null } => ({
  variants: VARIANT_KEYS.flatMap((key) => result[key] ?? []),
  answer: result.answer ?? null,
});
