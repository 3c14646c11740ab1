/** A programming error, after which the simulation cannot continue. A player's mistake is a refusal instead. */
export class AssertionFailed extends Error {
  override name = 'AssertionFailed'
}

/** Throws `AssertionFailed` with `message` unless `condition` holds. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailed(message)
}

/** Throws `AssertionFailed`. Use `if (...) fail(...)` on hot paths, where `assert` would build its text every time. */
export function fail(message: string): never {
  throw new AssertionFailed(message)
}

/** Marks the `default` of an exhaustive switch, which the compiler then proves unreachable. */
export function unreachable(value: never): never {
  throw new AssertionFailed(`unreachable: ${JSON.stringify(value)}`)
}
