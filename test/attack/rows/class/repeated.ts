import { classOf, done, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const TIMES = 5

export const repeated: Attack = {
  tried: 'one command comes several times at once, as after a broken line',
  async run({ victim: { url } }) {
    const {
      opened: { code },
      instructor,
      students: [ada],
    } = await classOf(url, 1)
    await startRound(instructor, 3)
    // Resuming first dismisses the open question, and the duplicates arrive in between.
    const commands = [
      { kind: 'resume' },
      { kind: 'pause' },
      { kind: 'speed', speed: 2 },
      { kind: 'halt', cluster: null },
    ] as const
    for (const [index, command] of commands.entries()) {
      await done(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] }, 10 + 10 * index))
      const seq = 11 + 10 * index
      for (let n = 0; n < TIMES; n++) instructor.room.send('command', { seq, command })
      await until(
        'all answers',
        () =>
          instructor.closed !== null ||
          [...instructor.all('ack'), ...instructor.all('nack')].filter(one => one.seq === seq).length === TIMES,
      )
      foiled(
        instructor.closed === null &&
          ada!.closed === null &&
          (await fetch(`${url}/api/classes/${code}`)).status === 200,
        `${command.kind}, sent twice, ended the class for everybody`,
      )
      await done(instructor.command({ kind: 'dismiss' }, 15 + 10 * index))
    }
    return `${commands.length} commands came ${TIMES} times each, and were done once`
  },
}
