import type { Exercise } from '#shared/classroom/exercises.ts'
import { newCode } from '#server/infra/secrets.ts'
import { openClassAt } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const GUESSES = 70
const EXERCISE = { mission: 'heartbeat', level: 'L0', nodes: 3, sheets: [] }

export const homeworkLockout: Attack = {
  description: 'codes are guessed from a campus network, so that nobody there can open the homework',
  async run({ startServer }) {
    const first = await startServer()
    const { code, secret } = await openClassAt(first.url)
    const work = `/api/classes/${code}/work`
    const options = { keys: [secret], method: 'POST', body: { ...EXERCISE, dueAtMs: Date.now() } }
    const { id } = (await httpRequest<Exercise>(first.url, `${work}/homework`, options)).body
    // After a restart, the server does not know which networks the class uses.
    await first.end()
    const { url } = await startServer({ folder: first.folder })
    for (let n = 0; n < GUESSES; n++) await httpRequest(url, `/api/classes/${newCode()}`)
    const enrol = async (exercise: string): Promise<number> =>
      (await httpRequest(url, `${work}/students?exercise=${exercise}`, { method: 'POST', body: { name: 'Ana' } }))
        .status
    const read = async (exercise: string, ...keys: string[]): Promise<number> =>
      (await httpRequest(url, `${work}/homework/${exercise}`, { keys })).status
    const wrong = [await read('0000000000'), await enrol('0000000000')]
    assertBlocked(wrong.join() === '429,429', `a wrong exercise id got ${wrong.join(' and ')}`)
    const right = [await enrol(id), await read(id), await read(id, 'outdated-token')]
    assertBlocked(right.join() === '200,200,200', `the right exercise id got ${right.join(', ')}`)
    return 'the homework link still opened and enrolled a student, and a wrong one did not'
  },
}
