// Confines an exception to the connection that caused it. Node ends the process when an event listener throws, or when
// the promise of an asynchronous one rejects. Many listeners of a connection belong to libraries, so the guard is in
// the `emit` of its sockets, requests and responses. An exception anywhere else still ends the process.

import type { EventEmitter } from 'node:events'
import { WebSocket } from 'ws'
import { logger } from './logger.ts'
import type { LogFields } from './logger.ts'
import { disconnectsCounter } from './metrics.ts'
import { RateLimiter } from './rate-limiter.ts'

/** Whoever finds a request that fails could otherwise fill the disk with stack traces. */
const logLimiter = new RateLimiter({ points: 100, windowS: 100 })

/** Counts a connection that is closed because of an exception, and logs the exception subject to a rate limit. */
export function reportConnectionError(error: unknown, fields: LogFields = {}): void {
  disconnectsCounter.inc({ reason: 'internal-error' })
  void logLimiter.consume('log').then(isAllowed => {
    if (isAllowed) logger.error({ ...fields, err: error }, 'Closed a connection after an internal error.')
  })
}

/** Runs a handler of one connection. If it throws or its promise rejects, reports that and calls `close`. */
export function runGuarded(handler: () => unknown, close: () => void, fields?: LogFields): void {
  const fail = (error: unknown): void => {
    reportConnectionError(error, fields)
    close()
  }
  try {
    const result = handler()
    if (result instanceof Promise) result.catch(fail)
  } catch (error) {
    fail(error)
  }
}

/**
 * Like `emitter.emit`, with `runGuarded` around each listener. The listeners after a failed one still run, because they
 * may release resources. An `error` event without a listener counts as an exception, as it does in Node.
 */
export function emitGuarded(
  emitter: EventEmitter,
  event: string | symbol,
  args: unknown[],
  close: () => void,
): boolean {
  const listeners = emitter.rawListeners(event)
  for (const listener of listeners) runGuarded(() => listener.apply(emitter, args), close)
  if (event === 'error' && listeners.length === 0) {
    reportConnectionError(args[0])
    close()
  }
  return listeners.length > 0
}

/** Makes all events of an emitter that Node has created pass through `emitGuarded`. */
export function guardEvents(emitter: EventEmitter, close: () => void): void {
  emitter.emit = (event: string | symbol, ...args: unknown[]) => emitGuarded(emitter, event, args, close)
}

/** A WebSocket that is terminated if one of its listeners fails. */
export class GuardedSocket extends WebSocket {
  override emit(event: string | symbol, ...args: unknown[]): boolean {
    return emitGuarded(this, event, args, () => this.terminate())
  }
}
