/** The type of a translation of the catalogue `T`: the same keys and function parameters, with any strings. */
export type Words<T> = T extends string
  ? string
  : T extends (...given: infer A) => infer R
    ? (...given: A) => Words<R>
    : { readonly [K in keyof T]: Words<T[K]> }
