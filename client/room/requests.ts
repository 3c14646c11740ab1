import type { MessagesToServer } from '#shared/wire/messages.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { texts } from '#text/common'

export type RequestType = 'act' | 'play' | 'table' | 'answer' | 'attack' | 'propose' | 'command'
/** `reason` is localised text, or the simulation's structured refusal. */
export type RequestResult = { ok: true } | { ok: false; reason: string | Rejection }
/** Limits the requests that can pile up on a dead connection. */
export const PENDING_REQUESTS_MAX = 64

/** Request bodies by type, without the sequence number. */
export type RequestBodies = { [K in RequestType]: Omit<MessagesToServer[K], 'seq'> }

interface PendingRequest {
  type: RequestType
  seq: number | null
  body: RequestBodies[RequestType]
  resolve(result: RequestResult): void
}

export interface RequestQueue {
  /** Queues a request until it gets a response, and sends it now if connected. */
  add(type: RequestType, body: RequestBodies[RequestType]): Promise<RequestResult>
  /**
   * Handles the room's welcome message after each connect. Adopts its next free sequence number and resends all pending
   * requests, in order and with their original numbers.
   */
  onWelcome(nextSeq: number): void
  onResponse(seq: number, result: RequestResult): void
  /** Holds back new requests until the next `onWelcome`. */
  onDisconnect(): void
  /** Fails all pending and future requests. */
  failAll(reason: string): void
}

/**
 * Creates a queue of numbered requests. A request keeps its sequence number when resent, so the room applies it once. A
 * duplicate response is ignored.
 */
export function createRequestQueue(
  send: (type: RequestType, message: MessagesToServer[RequestType]) => void,
): RequestQueue {
  let pending: PendingRequest[] = []
  let seqCounter = 1
  let isConnected = false
  let failureReason: string | null = null
  const withSeq = (request: PendingRequest): MessagesToServer[RequestType] => {
    const seq = request.seq ?? seqCounter++
    request.seq = seq
    return { ...request.body, seq }
  }
  return {
    add(type, body) {
      if (failureReason !== null) return Promise.resolve({ ok: false, reason: failureReason })
      if (pending.length >= PENDING_REQUESTS_MAX) return Promise.resolve({ ok: false, reason: texts.link.tooMuch })
      return new Promise(resolve => {
        const request: PendingRequest = { type, seq: null, body, resolve }
        pending.push(request)
        if (isConnected) send(type, withSeq(request))
      })
    },
    onWelcome(nextSeq) {
      seqCounter = Math.max(seqCounter, nextSeq)
      isConnected = true
      for (const request of pending) send(request.type, withSeq(request))
    },
    onResponse(seq, result) {
      const request = pending.find(candidate => candidate.seq === seq)
      if (request === undefined) return
      pending = pending.filter(candidate => candidate !== request)
      request.resolve(result)
    },
    onDisconnect: () => {
      isConnected = false
    },
    failAll(reason) {
      failureReason = reason
      isConnected = false
      const remaining = pending
      pending = []
      for (const request of remaining) request.resolve({ ok: false, reason })
    },
  }
}
