/** The kinds of causal consistency violation. Each number is the index of an operation or of a version. */
export type Finding =
  /** The causal order has a cycle: each of these operations precedes the next. */
  | { readonly kind: 'cycle'; readonly nodes: readonly number[] }
  /** A read returned a value that was never written. */
  | { readonly kind: 'unwritten'; readonly read: number }
  /** A read returned a version although a later version is in the read's causal past. */
  | { readonly kind: 'overwritten'; readonly read: number; readonly version: number; readonly by: number }
  /** A read lacks an element whose append is in the read's causal past. */
  | { readonly kind: 'lacking'; readonly read: number; readonly version: number }
  /** A read lists two elements in the opposite order to their causal order. */
  | { readonly kind: 'order'; readonly read: number; readonly first: number; readonly then: number }
  /** Two reads returned lists of which neither is a prefix of the other. */
  | { readonly kind: 'apart'; readonly read: number; readonly other: number }
  /** A read has an element twice. */
  | { readonly kind: 'twice'; readonly read: number; readonly version: number };

/** Why no contradiction was found. `too large` means that the causal past exceeded the memory limit. */
export type NotFound = 'nothing' | 'too large';
