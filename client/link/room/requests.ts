import type { ToServer } from '#shared/wire/messages.ts'
import type { Rejection } from '#shared/wire/refused.ts'
import { texts } from '../../texts/common.ts'

export type RequestType = 'act' | 'play' | 'answer' | 'survey' | 'bet' | 'command'
/** `reason` is localised text, or the simulation's structured refusal. */
export type Answer = { ok: true } | { ok: false; reason: string | Rejection }
/** Limits the requests that can pile up on a dead connection. */
export const OPEN_REQUESTS_MAX = 64

/** Request bodies by type, without the sequence number. */
export type Bodies = { [K in RequestType]: Omit<ToServer[K], 'seq'> }

interface Open {
  type: RequestType
  seq: number | null
  body: Bodies[RequestType]
  resolve(answer: Answer): void
}

export interface Requests {
  /** Queues a request until it gets a response, and sends it now if connected. */
  add(type: RequestType, body: Bodies[RequestType]): Promise<Answer>
  /**
   * Takes the room's next free sequence number and resends all pending requests, in order and with their original
   * numbers.
   */
  welcomed(nextSeq: number): void
  answered(seq: number, answer: Answer): void
  /** Holds back new requests until the next welcome. */
  parted(): void
  /** Fails all pending and future requests. */
  giveUp(reason: string): void
}

/**
 * Creates a queue of numbered requests. A request keeps its sequence number when resent, so the room applies it once. A
 * duplicate response is ignored.
 */
export function makeRequests(send: (type: RequestType, message: ToServer[RequestType]) => void): Requests {
  let open: Open[] = []
  let next = 1
  let live = false
  let over: string | null = null
  const numbered = (one: Open): ToServer[RequestType] => {
    const seq = one.seq ?? next++
    one.seq = seq
    return { ...one.body, seq }
  }
  return {
    add(type, body) {
      if (over !== null) return Promise.resolve({ ok: false, reason: over })
      if (open.length >= OPEN_REQUESTS_MAX) return Promise.resolve({ ok: false, reason: texts.link.tooMuch })
      return new Promise(resolve => {
        const one: Open = { type, seq: null, body, resolve }
        open.push(one)
        if (live) send(type, numbered(one))
      })
    },
    welcomed(nextSeq) {
      next = Math.max(next, nextSeq)
      live = true
      for (const one of open) send(one.type, numbered(one))
    },
    answered(seq, answer) {
      const one = open.find(each => each.seq === seq)
      if (one === undefined) return
      open = open.filter(each => each !== one)
      one.resolve(answer)
    },
    parted: () => {
      live = false
    },
    giveUp(reason) {
      over = reason
      live = false
      const left = open
      open = []
      for (const one of left) one.resolve({ ok: false, reason })
    },
  }
}
