import type { MessagesToServer } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { Identity } from './admission.ts'

type RoleRequirement = { role: Identity['role']; refusal: ServerError }

const INSTRUCTOR_ONLY: RoleRequirement = { role: 'instructor', refusal: { code: 'instructor-only' } }
const PLAYER_ONLY: RoleRequirement = { role: 'student', refusal: { code: 'only-students-act' } }
const RESPONDENT_ONLY: RoleRequirement = { role: 'student', refusal: { code: 'only-students-answer' } }

/** The role required for each message type, or null if any role may send it. */
const requiredRoles: ReadonlyMap<unknown, RoleRequirement | null> = new Map(
  Object.entries({
    command: INSTRUCTOR_ONLY,
    watch: INSTRUCTOR_ONLY,
    look: INSTRUCTOR_ONLY,
    act: PLAYER_ONLY,
    play: PLAYER_ONLY,
    table: PLAYER_ONLY,
    answer: RESPONDENT_ONLY,
    attack: RESPONDENT_ONLY,
    bet: RESPONDENT_ONLY,
    ping: null,
    resync: null,
  } satisfies Record<keyof MessagesToServer, RoleRequirement | null>),
)

/**
 * Returns the reason why a user may not send this type of message, or null if they may or the type is unknown. Called
 * before the message body is parsed.
 */
export function checkPermission({ role }: Identity, type: unknown): ServerError | null {
  const requirement = requiredRoles.get(type) ?? null
  return requirement === null || requirement.role === role ? null : requirement.refusal
}
