/** The type of a translation of the catalogue `T`: the same keys and function parameters, with any strings. */
export type Translation<T> = T extends string
  ? string
  : T extends (...args: infer A) => infer R
    ? (...args: A) => Translation<R>
    : { readonly [K in keyof T]: Translation<T[K]> }
