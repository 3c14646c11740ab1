/** Message handlers by message type. */
type Handlers = { [name: string]: (message: never) => void }

/**
 * Wraps handlers so that a message can wait for an asynchronous prerequisite. Later messages queue behind it and are
 * handled in arrival order. `getPrerequisite` returns a promise that never rejects, or null if there is nothing to wait
 * for.
 */
export function inOrder<H extends Handlers>(
  handlers: H,
  needs: (name: keyof H, message: unknown) => Promise<unknown> | null,
): H {
  const waiting: (() => void)[] = []
  let busy = false
  const take = (name: keyof H, message: never): void => {
    if (busy) {
      waiting.push(() => take(name, message))
      return
    }
    const needed = needs(name, message)
    if (needed === null) {
      handlers[name]?.(message)
      return
    }
    busy = true
    void needed.then(() => {
      busy = false
      handlers[name]?.(message)
      // A queued message may block in turn. Those behind it are then queued again, in order.
      for (const next of waiting.splice(0)) next()
    })
  }
  return Object.fromEntries(Object.keys(handlers).map(name => [name, (message: never) => take(name, message)])) as H
}
