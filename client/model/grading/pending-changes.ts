// The changes to a class that this page has begun and not yet finished. An export waits for them.

const pending = new Set<Promise<unknown>>()

/** Registers a change until it settles, and returns it. */
export function trackChange<T>(change: Promise<T>): Promise<T> {
  const untrack = (): boolean => pending.delete(change)
  pending.add(change)
  change.then(untrack, untrack)
  return change
}

/** Resolves once no change is pending, whether or not they succeeded. */
export async function waitForChanges(): Promise<void> {
  while (pending.size > 0) await Promise.allSettled(pending)
}
