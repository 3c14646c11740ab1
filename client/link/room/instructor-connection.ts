import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { connectToRoom } from './connection.ts'
import type { MessageHandlers, RoomConnection } from './connection.ts'
import { isClassCode } from '#shared/classroom/class-code.ts'

/** Parses `#CODE.SECRET` or `#CODE`. Returns null for anything else. */
export function parseInstructorHash(hash: string): { code: string; secret: string | null } | null {
  const [code = '', ...rest] = hash.replace(/^#/, '').split('.')
  const secret = rest.join('.')
  return isClassCode(code.toUpperCase()) ? { code: code.toUpperCase(), secret: secret === '' ? null : secret } : null
}

export interface InstructorConnection extends RoomConnection {
  /** Sends a command. Resolves to null on success, otherwise to the reason for the refusal. */
  command(command: InstructorCommand): Promise<string | Rejection | null>
}

export function connectAsInstructor(code: string, secret: string, handlers: MessageHandlers): InstructorConnection {
  // A new id for each page load, so that a duplicated tab does not displace the original.
  const device = Math.random().toString(36).slice(2, 10)
  const connection = connectToRoom(code, () => ({ role: 'instructor', secret, device }), handlers)
  return {
    ...connection,
    async command(command) {
      const result = await connection.request('command', { command })
      return result.ok ? null : result.reason
    },
  }
}
