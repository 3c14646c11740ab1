import { describe, expect, test } from 'vitest'
import { fetchOwnWork } from '#client/api/own-work.ts'
import { fetchHistory, fetchSeatings, saveRoundCounted } from '#client/api/rounds.ts'
import * as api from '#client/api/work.ts'
import { ADMISSION_POLICIES } from '#shared/classroom/class-record.ts'
import { ITEM, routeFetchTo, unwrap } from '../coursework/work-fixtures.ts'
import { createTestClass, expectOk, joinAt, startRound, textOf, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import { leadWithoutMajority } from '../harness/large-class.ts'

const NAME = 'Trial student'

async function openClass() {
  const server = await startHeldServer()
  routeFetchTo(() => server.url)
  const { opened, instructor } = await createTestClass(server.url, 0)
  const { code } = opened
  const access = { code, key: opened.secret }
  const join = (name: string, token?: string) =>
    joinAt(server.url, code, { role: 'student', name, ...(token && { token }) })
  async function joinAsTrial() {
    const { token } = await unwrap(api.requestTrialStudent(access, NAME))
    return { page: await join(NAME, token), access: { code, key: token } }
  }
  async function endRound(): Promise<void> {
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
  }
  const seatedNames = () => [...instructor.lobby.clusters[0]!.seats].map(({ name }) => name).filter(Boolean)
  return { server, instructor, code, access, join, joinAsTrial, endRound, seatedNames }
}

describe('the trial student', () => {
  test.each(ADMISSION_POLICIES)('takes a seat under the admission policy "%s"', async policy => {
    const { access, joinAsTrial, seatedNames } = await openClass()
    await unwrap(api.setAdmission(access, policy))
    await joinAsTrial()
    await expect.poll(seatedNames).toEqual([NAME])
  })

  test('is refused to a student and to a stranger', async () => {
    const { code } = await openClass()
    const { token } = await unwrap(api.enrol(code, 'Ana'))
    for (const key of [token, ''])
      expect(await api.requestTrialStudent({ code, key }, NAME)).toMatchObject({
        reason: textOf({ code: 'instructor-only' }),
      })
  })

  test('is the same one in a second tab', async () => {
    const { joinAsTrial } = await openClass()
    const first = await joinAsTrial()
    expect((await joinAsTrial()).access).toEqual(first.access)
  })

  test('is on no roster and has no personal link, also after a restart', async () => {
    const { server, access, join, joinAsTrial } = await openClass()
    const trial = await joinAsTrial()
    await server.restart()
    await join(NAME, trial.access.key)
    expect((await unwrap(api.fetchClassWork(access))).students).toEqual([])
    expect((await unwrap(api.fetchPersonalLinks(access))).links).toEqual([])
  })

  test('cannot hand in work', async () => {
    const { joinAsTrial } = await openClass()
    const { access } = await joinAsTrial()
    expect(await api.createPieceWriter(access, ITEM, 0).submit({})).toMatchObject({
      reason: textOf({ code: 'trial-submission' }),
    })
  })

  test("adds no round to the term's attendance, and no mistake to the class's history", async () => {
    const { server, instructor, access, joinAsTrial, endRound } = await openClass()
    const { page } = await joinAsTrial()
    await startRound(instructor)
    await leadWithoutMajority(page)
    await server.clock.advance(1_000)
    await endRound()
    await server.restart()
    expect((await unwrap(fetchSeatings(access))).rounds).toEqual([])
    expect((await unwrap(fetchHistory(access))).rounds.map(({ summary }) => summary)).toEqual([undefined])
  })

  test('plays a round that cannot be counted, also after a student has joined the class', async () => {
    const { instructor, access, join, joinAsTrial, endRound } = await openClass()
    await joinAsTrial()
    await startRound(instructor)
    await endRound()
    await join('Ana')
    expect(await saveRoundCounted(access, 1, true)).toMatchObject({ reason: textOf({ code: 'trial-round', round: 1 }) })
    expect((await unwrap(fetchHistory(access))).rounds).toMatchObject([{ isTrial: true }])
  })

  test('starts a round that can be counted if a student joins it', async () => {
    const { instructor, access, join, joinAsTrial, endRound, seatedNames } = await openClass()
    await joinAsTrial()
    await startRound(instructor)
    await join('Ana')
    await expect.poll(seatedNames).toEqual(['Ana'])
    await endRound()
    await unwrap(saveRoundCounted(access, 1, true))
    expect((await unwrap(fetchSeatings(access))).rounds).toHaveLength(1)
  })

  test("leaves no vote in the class's history", async () => {
    const { instructor, access, joinAsTrial } = await openClass()
    const { page } = await joinAsTrial()
    await expectOk(instructor.command({ kind: 'ask', text: 'Safe?', options: ['Yes', 'No'] }))
    page.room.send('answer', { seq: 1, question: 1, option: 0, confidence: 1 })
    await expectOk(page.answer(1))
    await expectOk(instructor.command({ kind: 'close-question' }))
    expect((await unwrap(fetchHistory(access))).votes).toBeUndefined()
  })

  test('is not replaced by a bot while its tab is unattended', async () => {
    const { server, instructor, joinAsTrial } = await openClass()
    await joinAsTrial()
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 15 }))
    await startRound(instructor, 3, false, { mission: 'quorum-store', level: 'L2' })
    await server.clock.advance(30_000)
    await expectOk(instructor.command({ kind: 'pause' }))
    expect(instructor.lobby.clusters[0]?.seats[0]?.playedBy).toBe('student')
  })

  test('gives up its seat and its token when a student joins', async () => {
    const { instructor, join, joinAsTrial, seatedNames } = await openClass()
    const trial = await joinAsTrial()
    await expectOk(instructor.command({ kind: 'brief' }))
    await join('Ana')
    await expect.poll(() => trial.page.closed?.reason).toBe(textOf({ code: 'trial-ended' }))
    await expect.poll(seatedNames).toEqual(['Ana'])
    expect(await fetchOwnWork(trial.access)).toMatchObject({ ok: false })
  })

  test('does not keep the next round of a student from counting, even under its name', async () => {
    const { instructor, access, join, joinAsTrial, endRound } = await openClass()
    await (await joinAsTrial()).page.leave()
    await join(NAME)
    await startRound(instructor)
    await endRound()
    expect((await unwrap(fetchSeatings(access))).rounds).toHaveLength(1)
    expect((await unwrap(api.fetchClassWork(access))).students).toHaveLength(1)
  })

  test("is refused while a student is connected, and during that student's round", async () => {
    const { instructor, access, join } = await openClass()
    const refusal = { reason: textOf({ code: 'trial-unavailable' }) }
    const student = await join('Ana')
    expect(await api.requestTrialStudent(access, NAME)).toMatchObject(refusal)
    await startRound(instructor)
    await student.leave()
    await until('the student to leave', () => instructor.lobby.here === 0)
    expect(await api.requestTrialStudent(access, NAME)).toMatchObject(refusal)
  })
})
