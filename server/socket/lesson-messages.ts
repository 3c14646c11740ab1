// A lesson with slides is the only message that may exceed `MESSAGE_BYTES_MAX`. Every connection starts with that
// limit, which `ws` checks in a frame's header, so the server buffers no large message before an instructor has joined.

import type { WebSocket } from 'ws'
import { z } from 'zod'
import { assert } from '#shared/sim/model/assert.ts'
import { LESSON_MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'

/** WebSocket close code for a message that is too big (RFC 6455, section 7.4.1). */
export const TOO_BIG_CODE = 1009

/** Raises the size limit of one connection. `ws` has an option only for the whole server, so this sets its field. */
export function allowLessonMessages(socket: WebSocket): void {
  const receiver: unknown = Reflect.get(socket, '_receiver')
  assert(receiver instanceof Object && '_maxPayload' in receiver, 'ws no longer stores its limit in _maxPayload')
  receiver['_maxPayload'] = LESSON_MESSAGE_BYTES_MAX
}

const lessonCommand = z.object({
  type: z.literal('command'),
  body: z.object({ command: z.object({ kind: z.enum(['session', 'session-edit']) }) }),
})

/** Returns whether a decoded message is of a kind that carries a lesson. It does not validate the lesson. */
export const isLessonCommand = (message: unknown): boolean => lessonCommand.safeParse(message).success
