// A page extrapolates the time of a class's round between the server's updates, on the assumption that the server's
// clock runs as fast as its own. Whatever holds the server's clock must therefore hold this one too.

declare global {
  /** Only tests and the demo class define it. */
  var classClock: { now(): number } | undefined
}

/** Returns the page time in ms by which a class's round is extrapolated. */
export const classTimeMs = (): number => (globalThis.classClock ?? performance).now()
