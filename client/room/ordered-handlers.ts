import { tryOrReport } from '../boot/report-errors.ts'

/** Message handlers by message type. */
type Handlers = { [name: string]: (message: never) => void }

/**
 * Wraps handlers so that a message can wait for an asynchronous prerequisite. Later messages queue behind it and are
 * handled in arrival order. `getPrerequisite` returns a promise that never rejects, or null if there is nothing to wait
 * for. A handler that throws does not hold up later messages.
 */
export function withPrerequisites<H extends Handlers>(
  handlers: H,
  getPrerequisite: (name: keyof H, message: unknown) => Promise<unknown> | null,
): H {
  const queue: (() => void)[] = []
  let isBlocked = false
  const dispatch = (name: keyof H, message: never): void => {
    if (isBlocked) {
      queue.push(() => dispatch(name, message))
      return
    }
    const prerequisite = getPrerequisite(name, message)
    if (prerequisite === null) {
      tryOrReport(() => handlers[name]?.(message))
      return
    }
    isBlocked = true
    void prerequisite.then(() => {
      isBlocked = false
      tryOrReport(() => handlers[name]?.(message))
      // A queued message may block in turn. Those behind it are then queued again, in order.
      for (const next of queue.splice(0)) next()
    })
  }
  return Object.fromEntries(Object.keys(handlers).map(name => [name, (message: never) => dispatch(name, message)])) as H
}
