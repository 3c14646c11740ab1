import type { CreatedClass, InstructorCommand, MessagesToClient } from '#shared/wire/messages.ts'
import { until } from '../../server/harness/classroom.ts'
import { INSTRUCTOR_PAGE } from './frame-log.ts'
import type { FrameLog } from './frame-log.ts'
import { decodeFrame, frameTypeOf, LoadClient } from './load-client.ts'

export interface LoadInstructor {
  readonly page: LoadClient
  /** Resolves once the server has run the command. Rejects if it is refused. */
  command(command: InstructorCommand): Promise<void>
}

/** Joins a class as its instructor, and adds the clusters' facts to `frameLog` without decoding them. */
export async function joinAsInstructor(
  url: string,
  { code, secret }: CreatedClass,
  frameLog: FrameLog,
): Promise<LoadInstructor> {
  const answers = new Map<number, MessagesToClient['nack'] | null>()
  let isWelcomed = false
  const page = await LoadClient.join(url, code, { role: 'instructor', secret }, frame => {
    const type = frameTypeOf(frame)
    isWelcomed ||= type === 'instructorWelcome'
    if (type === 'instructorView' || type === 'facts') frameLog.add(INSTRUCTOR_PAGE, frame)
    if (type !== 'ack' && type !== 'nack') return
    const message = decodeFrame(frame)
    if (message.type === 'ack') answers.set(message.body.seq, null)
    if (message.type === 'nack') answers.set(message.body.seq, message.body)
  })
  await until('a welcome', () => isWelcomed)
  return {
    page,
    async command(command) {
      const seq = page.nextSeq()
      page.send('command', { seq, command })
      await until(`an answer to ${command.kind}`, () => answers.has(seq))
      const reason = answers.get(seq) ?? null
      if (reason !== null) throw new Error(`${command.kind} was refused: ${JSON.stringify(reason)}`)
    },
  }
}
