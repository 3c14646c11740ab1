import type { VisibleFact } from '#shared/seat/visibility.ts'
import { departShownMs } from '../../stage/flight.ts'
import type { StagePacket } from '../../stage/scene.ts'
import type { Seat } from './known.ts'

export const ANIMATED_PACKETS_MAX = 48

/** The packets on a student's stage, which are shown only as they leave or approach the student's node. */
export interface Flights {
  add(here: Seat, one: Extract<VisibleFact, { kind: 'sent' | 'delivered' }>, atMs: number): void
  at(nowMs: number): StagePacket[]
  clear(): void
}

export function makeFlights(): Flights {
  let flights: StagePacket[] = []
  let count = 0
  return {
    add({ mission, self }, one, atMs) {
      const spec = mission.messages[one.body.kind]
      if (spec === undefined) return
      const sent = one.kind === 'sent'
      const packet: StagePacket = {
        key: String(++count),
        from: sent ? self.id : one.from,
        to: sent ? one.to : self.id,
        family: spec.family,
        letter: spec.letter,
        hollow: spec.isHollow?.(one.body) ?? false,
        departMs: atMs,
        arriveMs: sent ? atMs + departShownMs : atMs,
        fate: sent ? 'fades' : 'arrives',
      }
      flights = [...flights, packet].slice(-ANIMATED_PACKETS_MAX)
    },
    at(nowMs) {
      if (flights.some(one => nowMs - one.arriveMs > departShownMs))
        flights = flights.filter(one => nowMs - one.arriveMs <= departShownMs)
      return flights
    },
    clear() {
      flights = []
    },
  }
}
