import type { ToServer } from '#shared/wire/messages.ts'
import type { Who } from './admission.ts'

type Only = { role: Who['role']; refusal: string }

const INSTRUCTOR: Only = { role: 'host', refusal: 'Only the instructor can do this.' }
const PLAYER: Only = { role: 'student', refusal: 'Only a student has a node to act on.' }
const ASKED: Only = { role: 'student', refusal: 'Only students answer.' }

/** Who may send each type of message; null: everybody. */
const senders: ReadonlyMap<unknown, Only | null> = new Map(
  Object.entries({
    command: INSTRUCTOR,
    look: INSTRUCTOR,
    alike: INSTRUCTOR,
    act: PLAYER,
    play: PLAYER,
    answer: ASKED,
    bet: ASKED,
    survey: ASKED,
    ping: null,
    resync: null,
  } satisfies Record<keyof ToServer, Only | null>),
)

/**
 * Why somebody may not send a type of message, whatever stands in it: asked before its body is parsed. Null when they
 * may, and for a type that does not exist.
 */
export function forbidden({ role }: Who, type: unknown): string | null {
  const only = senders.get(type) ?? null
  return only === null || only.role === role ? null : only.refusal
}
