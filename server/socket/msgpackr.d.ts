/** msgpackr ships no types for its no-eval build. */
declare module 'msgpackr/unpack-no-eval' {
  export function unpack(bytes: Uint8Array): unknown
}
