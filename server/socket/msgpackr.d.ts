/** The package has no types for its build that compiles nothing. */
declare module 'msgpackr/unpack-no-eval' {
  export function unpack(bytes: Uint8Array): unknown
}
