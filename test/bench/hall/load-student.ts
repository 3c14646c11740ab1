// A scripted student on a load test's connection, in real time. Hundreds can run in one process.

import { systemClock } from '#server/infra/clock.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { CardStudent } from '../../server/harness/card-student.ts'
import { until } from '../../server/harness/classroom.ts'
import type { Strategy } from '../../shared/missions/card-students.ts'
import { decodeFrame, deferRead, LoadClient, PING_EVERY_MS } from '../delay/load-client.ts'
import type { Frame, ServerMessage } from '../delay/load-client.ts'

export interface LoadStudent {
  token: string
  /** The recording of the student's cluster, once the round is over. */
  recording?: MessagesToClient['recordings']['recordings'][number] | undefined
  readonly isConnected: boolean
  /** Chooses the first option of the vote with this number. */
  vote(question: number): void
  leave(): void
}

/** Joins a class, and plays each of its rounds until `leave`. Rejects if the server refuses the student. */
export async function joinLoadStudent(
  url: string,
  code: string,
  name: string,
  options: { strategy: Strategy; onMessage(message: ServerMessage, frame: Frame): void },
): Promise<LoadStudent> {
  const page = await LoadClient.join(url, code, { role: 'student', name }, frame => deferRead(frame, read))
  const player = new CardStudent({
    name,
    clock: systemClock,
    strategy: options.strategy,
    send: (type, body) => page.send(type, { ...body, seq: page.nextSeq() }),
  })
  const pings = setInterval(() => page.send('ping', { n: 1 }), PING_EVERY_MS).unref()
  const student: LoadStudent = {
    token: '',
    get isConnected() {
      return page.open
    },
    vote: question => void page.send('answer', { seq: page.nextSeq(), question, option: 0, confidence: null }),
    leave() {
      clearInterval(pings)
      player.stop()
      page.leave()
    },
  }
  function read(frame: Frame): void {
    const message = decodeFrame(frame)
    if (message.type === 'welcome') student.token = message.body.token
    else if (message.type === 'recordings') [student.recording] = message.body.recordings
    player.receive(message)
    options.onMessage(message, frame)
  }
  await until('a welcome', () => student.token !== '' || !page.open)
  if (page.open) return student
  student.leave()
  return fail(`${name} was refused`)
}
