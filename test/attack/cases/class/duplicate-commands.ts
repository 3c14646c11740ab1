import { createTestClass, expectOk, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const TIMES = 5

export const duplicateCommands: Attack = {
  description: 'one command comes several times at once, as after a broken line',
  async run({ target: { url } }) {
    const {
      opened: { code },
      instructor,
      students: [ada],
    } = await createTestClass(url, 1)
    await startRound(instructor, 3)
    // Resuming first dismisses the open question, and the duplicates arrive in between.
    const commands = [
      { kind: 'resume' },
      { kind: 'pause' },
      { kind: 'speed', speed: 2 },
      { kind: 'halt', cluster: null },
    ] as const
    for (const [index, command] of commands.entries()) {
      await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] }, 10 + 10 * index))
      const seq = 11 + 10 * index
      for (let n = 0; n < TIMES; n++) instructor.room.send('command', { seq, command })
      await until(
        'all answers',
        () =>
          instructor.closed !== null ||
          [...instructor.all('ack'), ...instructor.all('nack')].filter(response => response.seq === seq).length ===
            TIMES,
      )
      assertBlocked(
        instructor.closed === null &&
          ada!.closed === null &&
          (await fetch(`${url}/api/classes/${code}`)).status === 200,
        `${command.kind}, sent twice, ended the class for everybody`,
      )
      await expectOk(instructor.command({ kind: 'dismiss' }, 15 + 10 * index))
    }
    return `${commands.length} commands came ${TIMES} times each, and were done once`
  },
}
