import { beforeEach, describe, expect, test } from 'vitest'
import type { ClassAccess } from '#client/api/http.ts'
import { fetchHistory, fetchSeatings } from '#client/api/rounds.ts'
import { createPieceWriter, fetchClassWork } from '#client/api/work.ts'
import { loadRecordingById } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { buildTermTable } from '#shared/lesson/term/table.ts'
import { missions } from '#shared/missions/index.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { routeFetchTo, unwrap } from '../coursework/work-fixtures.ts'
import { expectOk, joinAt, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestPage, TestServer } from '../harness/classroom.ts'
import stored from './version-2.0.1/classes.json' with { type: 'json' }
import { createDataFolder } from './version-2.0.1/data-folder.ts'

const { finished, running, briefed } = stored
let server: TestServer

const openView = ({ code, key }: ClassAccess) => joinAt(server.url, code, { role: 'instructor', secret: key })
const roundsOf = async (access: ClassAccess) => (await unwrap(fetchSeatings(access))).rounds

async function participationIn(access: ClassAccess) {
  return buildTermTable(await unwrap(fetchClassWork(access)), await roundsOf(access)).rows[0]?.participations[0]
}

async function expectOrdinaryRound(view: TestPage, round: number): Promise<void> {
  await expectOk(view.command({ kind: 'start', chaos: true }))
  await until(
    'the round to run',
    () => view.lobby.round === round && view.lobby.phase === 'round' && !view.lobby.paused,
  )
  expect(view.lobby).toMatchObject({ stage: 'unguided', level: 'L2', speed: 1 })
}

describe('a class of version 2.0.1', { tags: 'slow' }, () => {
  beforeEach(async () => {
    server = await startTestServer({ folder: createDataFolder() })
    closeLater(() => server.stop())
    routeFetchTo(() => server.url)
  })

  test('in the briefing of a challenge plays an ordinary round from the same position', async () => {
    const view = await openView(briefed)
    await expectOrdinaryRound(view, 1)
    expect(view.lobby.position).toBe('figure-8')
  })

  test('in the debrief of a challenge goes on with an ordinary round', async () => {
    const view = await openView(finished)
    await joinAt(server.url, finished.code, { role: 'student', name: 'Student 1', token: stored.studentKey })
    await expectOk(view.command({ kind: 'brief' }))
    await expectOrdinaryRound(view, 2)
  })

  test('in the middle of a challenge closes it, and keeps the attendance without inventing a result', async () => {
    const view = await openView(running)
    await until('the debrief', () => view.lobby.phase === 'debrief')
    await expect.poll(() => participationIn(running)).toMatchObject({ status: 'played', score: null, result: null })
    await expectOk(view.command({ kind: 'brief' }))
    await expectOrdinaryRound(view, 2)
  })

  test('keeps the result of its challenge, also in the table of the term', async () => {
    expect((await roundsOf(finished))[0]?.clusters.map(({ metrics }) => metrics)).toEqual(stored.metrics)
    expect(await participationIn(finished)).toMatchObject({
      stage: 'challenge',
      status: 'played',
      result: stored.metrics[0]?.result,
    })
  })

  test('has the stored safety and availability of its round on the class home', async () => {
    const { availability, safety, shortfall } = stored.metrics[0]!.result!
    expect((await unwrap(fetchHistory(finished))).rounds[0]?.clusters[0]?.result).toEqual({
      availability,
      safety,
      shortfall,
    })
  })

  test('replays its challenge, and does not score it again for the report', async () => {
    const states: LoadState[] = []
    const id = (await roundsOf(finished))[0]!.clusters[0]!.id
    await loadRecordingById(id, state => states.push(state), new AbortController().signal)
    const loaded = states.at(-1)
    assert(loaded?.state === 'ready', 'the replay opens')
    const { replayed, mission } = loaded.round
    expect(buildReport(replayed, mission).result).toBeNull()
  })

  test('keeps its homework at L3 as it was graded, and accepts no further round for it', async () => {
    const { exercises } = await unwrap(fetchClassWork(finished))
    const writer = createPieceWriter({ ...finished, key: stored.studentKey }, roundItemOf(exercises[0]!), 1)
    const code = encodeAttempt(
      { exercise: exercises[0]!, mission: missions['election']! },
      { seed: 1, moves: [], fingerprint: 0 },
    )
    expect(await writer.submit(code)).toMatchObject({ reason: textOf({ code: 'round-outdated' }) })
    expect((await unwrap(fetchClassWork(finished))).pieces).toEqual(stored.pieces)
  })
})
