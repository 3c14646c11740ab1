// Attacks by somebody who joins the game of a class under further names.

import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { PersonalLinks } from '#shared/wire/work.ts'
import { joinAt } from '../../../server/harness/classroom.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { solve, taskOf } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { COSTLIEST_EXERCISE, openHomeworkClass } from '../loop/homework-codes.ts'
import { createClassWithAdaAndEve, firstWrite, SHEET } from './fixtures.ts'

const NICKNAMES = 16
const LISTED = 15

export const fullReplayQueue: Attack = {
  description: 'forged homework codes under 16 names fill the replay queue while listed students hand in',
  async run({ target: { url } }) {
    const { secret, request, enrol, forge, handIn } = await openHomeworkClass(url, COSTLIEST_EXERCISE)
    const { id: _id, ...spec } = taskOf('election').exercise
    const task = taskOf('election', (await request<Exercise>(secret, 'POST', '/homework', spec)).body)
    const write = firstWrite(encodeAttempt(task, solve(task).solution))
    const people = Array.from({ length: LISTED }, (_, n) => ({ key: `id${n}`, name: `Student ${n}` }))
    await request(secret, 'POST', '/list', { people })
    const { links } = (await request<PersonalLinks>(secret, 'GET', '/links')).body
    const nicknames = await Promise.all(Array.from({ length: NICKNAMES }, (_, n) => enrol(`Nickname ${n}`)))
    const hangUp = new AbortController()
    try {
      // The first response is a refusal, which shows that the queue is full.
      await Promise.race(nicknames.map(nickname => handIn(nickname, forge([]), hangUp.signal)))
      const path = `/own/${itemKey(roundItemOf(task.exercise))}`
      const responses = await Promise.all(links.map(({ token }) => request(token, 'PUT', path, write)))
      const acceptedCount = responses.filter(({ status }) => status === 200).length
      const summary = `${acceptedCount} of ${LISTED} listed students handed in at the first attempt`
      assertBlocked(acceptedCount === LISTED, summary)
      return summary
    } finally {
      hangUp.abort()
    }
  },
}

export const closedList: Attack = {
  description: 'a nickname joins the game after the list was closed, and hands in work',
  async run({ target: { url } }) {
    const { code, secret, request, ada } = await createClassWithAdaAndEve(url)
    const handIn = async (token: string): Promise<number> =>
      (await request(token, 'PUT', `/own/${SHEET}`, firstWrite(makeWorksheet('mine')))).status
    await request(secret, 'PUT', '/list', { isClosed: true })
    const { token } = await (await joinAt(url, code, { role: 'student', name: 'Otter' })).first('welcome')
    assertBlocked((await handIn(token)) === 422, 'its work was accepted')
    assertBlocked((await handIn(ada.token)) === 200, 'an earlier name was refused')
    await request(secret, 'PUT', '/list', { isClosed: false })
    assertBlocked((await handIn(token)) === 200, 'it was still refused after the list was opened')
    return 'it was refused until the list was opened, and earlier names were not'
  },
}
