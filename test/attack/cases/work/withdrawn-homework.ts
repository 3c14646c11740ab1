import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { solve } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openHomeworkClass } from '../loop/homework-codes.ts'
import { firstWrite } from './fixtures.ts'
import { holdWrite } from './replaced-token.ts'

export const withdrawnHomework: Attack = {
  description: 'a hand-in begins before its homework is withdrawn, and finishes afterwards',
  async run({ target: { url } }) {
    const { code, secret, request, task, ada } = await openHomeworkClass(url, { mission: 'election' })
    const itemUrl = `${url}/api/classes/${code}/work/own/${itemKey(roundItemOf(task.exercise))}`
    const finish = await holdWrite(itemUrl, ada.token, firstWrite(encodeAttempt(task, solve(task).solution)))
    await request(secret, 'DELETE', `/homework/${task.exercise.id}`)
    const { status } = await finish()
    const { pieces } = (await request<ClassWork>(secret, 'GET', '')).body
    const summary = `it was answered ${status}, and left ${pieces.length} submissions`
    assertBlocked(status === 422 && pieces.length === 0, summary)
    return summary
  },
}
