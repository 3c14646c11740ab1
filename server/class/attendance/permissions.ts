import type { ToServer } from '#shared/wire/messages.ts'
import type { Who } from './admission.ts'

type Only = { role: Who['role']; refusal: string }

const INSTRUCTOR: Only = { role: 'host', refusal: 'Only the instructor can do this.' }
const PLAYER: Only = { role: 'student', refusal: 'Only a student has a node to act on.' }
const RESPONDENT_ONLY: Only = { role: 'student', refusal: 'Only students answer.' }

/** The role required for each message type, or null if any role may send it. */
const senders: ReadonlyMap<unknown, Only | null> = new Map(
  Object.entries({
    command: INSTRUCTOR,
    look: INSTRUCTOR,
    alike: INSTRUCTOR,
    act: PLAYER,
    play: PLAYER,
    answer: RESPONDENT_ONLY,
    bet: RESPONDENT_ONLY,
    survey: RESPONDENT_ONLY,
    ping: null,
    resync: null,
  } satisfies Record<keyof ToServer, Only | null>),
)

/**
 * Returns the reason why a user may not send this type of message, or null if they may or the type is unknown. Called
 * before the message body is parsed.
 */
export function forbidden({ role }: Who, type: unknown): string | null {
  const only = senders.get(type) ?? null
  return only === null || only.role === role ? null : only.refusal
}
