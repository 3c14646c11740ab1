// Attacks by somebody who joins the game of a class under further names.

import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { joinAt, until } from '../../../server/harness/classroom.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { solve } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket, reserveSeat } from '../../raw-socket.ts'
import { COSTLIEST_EXERCISE, openHomeworkClass } from '../loop/homework-codes.ts'
import { createClassWithAdaAndEve, addListedStudents, firstWrite, setHomework, SHEET } from './fixtures.ts'

const NICKNAMES = 16
const LISTED = 15

export const fullReplayQueue: Attack = {
  description: 'forged homework codes under 16 names fill the replay queue while listed students hand in',
  async run({ target: { url } }) {
    const { secret, request, enrol, forge, handIn } = await openHomeworkClass(url, COSTLIEST_EXERCISE)
    const { task, item } = await setHomework(request, secret)
    const write = firstWrite(encodeAttempt(task, solve(task).solution))
    const links = await addListedStudents(request, secret, LISTED)
    const nicknames = await Promise.all(Array.from({ length: NICKNAMES }, (_, n) => enrol(`Nickname ${n}`)))
    const hangUp = new AbortController()
    try {
      // The first response is a refusal, which shows that the queue is full.
      await Promise.race(nicknames.map(nickname => handIn(nickname, forge(), hangUp.signal)))
      const path = `/own/${item}`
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

export const lockedClass: Attack = {
  description: 'a removed student returns to a locked class, and a typed name to one for personal links only',
  async run({ target: { url } }) {
    const { code, secret, request, ada, eve } = await createClassWithAdaAndEve(url)
    const canJoin = async (options: { name: string; token?: string }): Promise<boolean> =>
      (await joinAt(url, code, { role: 'student', ...options }).catch(() => null)) !== null
    const canHandIn = async (token: string): Promise<boolean> =>
      (await request(token, 'PUT', `/own/${SHEET}`, firstWrite(makeWorksheet('mine')))).status === 200
    const reservation = await reserveSeat(url, code, { role: 'student', name: 'Early' })
    await request(secret, 'PUT', '/admission', { admission: 'locked' })
    await request(secret, 'DELETE', '/students', { students: [eve.student.id] })
    assertBlocked(!(await canJoin({ name: 'Eve' })), 'a new name joined the game')
    assertBlocked(!(await canJoin({ name: 'Eve', token: eve.token })), 'the removed student joined the game')
    assertBlocked((await request('', 'POST', '/students', { name: 'Eve' })).status !== 200, 'a new name enrolled')
    const early = await RawSocket.open(url, reservation)
    await until('the earlier reservation to be answered', () => early.received.length > 0)
    const { students } = (await request<ClassWork>(secret, 'GET', '')).body
    assertBlocked(students.length === 1, 'a reservation from before the lock added a name')
    assertBlocked(await canHandIn(ada.token), 'an earlier name was refused')

    const page = await joinAt(url, code, { role: 'student', name: '', token: ada.token })
    await request(secret, 'PUT', '/admission', { admission: 'links' })
    await until('the typed name to be disconnected', () => page.closed)
    assertBlocked(!(await canJoin({ name: '', token: ada.token })), 'a typed name joined without a link')
    assertBlocked(!(await canHandIn(ada.token)), 'a typed name handed in without a link')
    return 'the lock held for the game, for work and for an earlier reservation, and so did personal links only'
  },
}
