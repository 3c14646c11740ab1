import type { ToClient } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'

/** A connected browser page. Code outside `server/socket` sees a WebSocket only through this interface. */
export interface Page {
  /** The network that the connection comes from, as `networkOf` returns it, if known. */
  readonly network?: string
  /** For a student, an id of the page load that stays the same across reconnects, if known. */
  readonly load?: string | undefined
  send<K extends keyof ToClient>(type: K, body: ToClient[K]): void
  /** Closes the connection. */
  close(code: number, reason: ServerError): void
}
