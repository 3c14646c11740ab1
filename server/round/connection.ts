import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'

/**
 * One browser tab's WebSocket connection. Code outside `server/socket` sees a WebSocket only through this interface.
 */
export interface Connection {
  /** The network that the connection comes from, as `networkOf` returns it, if known. */
  readonly network?: string
  /** The id that the browser tab generated when it loaded, if known. It stays the same across reconnects. */
  readonly load?: string | undefined
  /** Returns whether the connection has closed, which can happen while its join is still waiting. */
  isClosed?(): boolean
  /** Returns the size of the messages that have been sent but not yet left the server. */
  unreadBytes?(): number
  send<K extends keyof MessagesToClient>(type: K, body: MessagesToClient[K]): void
  /** Closes the connection. */
  close(code: number, reason: ServerError): void
}
