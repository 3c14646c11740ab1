/**
 * `T` with every field optional, at any depth. A function keeps its parameters, and may return a part of its result.
 */
export type DeepPartial<T> = T extends (...args: infer Args) => infer Result
  ? (...args: Args) => DeepPartial<Result>
  : T extends readonly (infer Item)[]
    ? readonly DeepPartial<Item>[]
    : T extends object
      ? { [K in keyof T]?: DeepPartial<T[K]> }
      : T

/**
 * Returns `fields` as a whole `T`, for a unit that reads only those fields. Their names and types are still checked.
 */
export const partial = <T>(fields: DeepPartial<NoInfer<T>>): T => fields as T
