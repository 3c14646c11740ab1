import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { fetchHistory, fetchRounds, fetchSeatings, saveRoundCounted } from '#client/api/rounds.ts'
import { cueAt, cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { expectOk, textOf, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'
import { pausedLesson } from '../harness/lesson.ts'
import { httpRequest } from '../harness/played-class.ts'
import { routeFetchTo, unwrap } from '../coursework/work-fixtures.ts'

let server: HeldServer
beforeAll(async () => {
  server = await startHeldServer()
})
beforeEach(() => routeFetchTo(() => server.url))

/** Plays the first round of a lesson, in which a student makes a mistake. */
async function playRound() {
  const { opened, instructor, students } = await pausedLesson(server.url, server.clock)
  await server.apply(instructor.command({ kind: 'end' }))
  await until('the debrief', () => instructor.lobby.phase === 'debrief')
  const { token } = await students[0]!.first('welcome')
  return { instructor, token, access: { code: opened.code, key: opened.secret } }
}

describe('a round that does not count', () => {
  test('is in neither the term table nor the summaries, also after a crash', async () => {
    const { access } = await playRound()
    await unwrap(saveRoundCounted(access, 1, false))
    await server.crashAndRestart()
    expect((await unwrap(fetchSeatings(access))).rounds).toEqual([])
    expect((await unwrap(fetchHistory(access))).rounds.map(({ summary }) => summary)).toEqual([undefined])
  })

  test("stays in a student's list, with its replay", async () => {
    const { access, token } = await playRound()
    await unwrap(saveRoundCounted(access, 1, false))
    const { id, name } = (await unwrap(fetchHistory(access))).rounds[0]!.clusters[0]!
    expect(await fetchRounds(access.code, token)).toEqual([
      expect.objectContaining({ isUncounted: true, clusters: [{ id, name }] }),
    ])
    expect((await httpRequest(server.url, `/api/recordings/${id}`)).status).toBe(200)
  })

  test('has all its results once it counts again, also in a closed class', async () => {
    const { access, instructor } = await playRound()
    const fetchResults = async () => [
      (await unwrap(fetchSeatings(access))).rounds,
      (await unwrap(fetchHistory(access))).rounds,
    ]
    const before = await fetchResults()
    await unwrap(saveRoundCounted(access, 1, false))
    await expectOk(instructor.command({ kind: 'close' }))
    await unwrap(saveRoundCounted(access, 1, true))
    expect(await fetchResults()).toEqual(before)
  })

  test('leaves the slide of the most common mistakes while that is shown', async () => {
    const { access, instructor } = await playRound()
    const plan = missionLesson('election')
    const position = cuePositionsOf(plan).find(at => cueAt(plan, at)?.kind === 'mistakes')!
    await expectOk(instructor.command({ kind: 'session-go', ...position }))
    await expect.poll(() => instructor.lobby.shown?.trends.length).toBeGreaterThan(0)
    await unwrap(saveRoundCounted(access, 1, false))
    await expect.poll(() => instructor.lobby.shown?.trends.length).toBe(0)
  })
})

describe('leaving a round out', () => {
  test('is refused to a student', async () => {
    const { access, token } = await playRound()
    const result = await saveRoundCounted({ ...access, key: token }, 1, false)
    expect(result).toMatchObject({ reason: textOf({ code: 'instructor-only' }) })
  })

  test('is refused until the round has finished', async () => {
    const { opened } = await pausedLesson(server.url, server.clock)
    const result = await saveRoundCounted({ code: opened.code, key: opened.secret }, 1, false)
    expect(result).toMatchObject({ reason: textOf({ code: 'round-not-finished', round: 1 }) })
  })
})
