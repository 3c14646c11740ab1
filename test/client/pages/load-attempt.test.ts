import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { fetchHistory, importSubmission } from '#client/api/work.ts'
import type { ClassAccess } from '#client/api/http.ts'
import { attemptPath, parseAttemptQuery } from '#client/navigation/attempt-address.ts'
import type { Attempt } from '#client/navigation/attempt-address.ts'
import { loadAttempt } from '#client/pages/replay/load-attempt.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { storedResultOf } from '#shared/lesson/homework/result.ts'
import { missions } from '#shared/missions/index.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { texts } from '#text/replay-attempt'
import { createClassWithHomework } from '../../e2e/homework/steps.ts'
import { routeFetchTo, unwrap } from '../../server/coursework/work-fixtures.ts'
import { startTestServer } from '../../server/harness/classroom.ts'
import type { TestServer } from '../../server/harness/classroom.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import { stubPage } from '../fake-browser.ts'

let server: TestServer
let access: ClassAccess
let first: SubmittedPiece
let latest: SubmittedPiece

beforeAll(async () => {
  server = await startTestServer()
  const { code, exercise, tab } = await createClassWithHomework(server.url)
  access = { code, key: tab.split('#')[1]! }
  const task = taskOf('heartbeat', exercise)
  routeFetchTo(() => server.url)
  const handIn = (seed: number) => {
    const content = encodeAttempt(task, solve(task, { seed }).solution)
    return unwrap(importSubmission(access, roundItemOf(exercise), { who: { name: 'Ana' }, content }))
  }
  first = await handIn(1)
  latest = await handIn(2)
})
afterEach(() => void vi.restoreAllMocks())
afterAll(() => server.stop())

/** Follows the link to an attempt in a browser that has saved no key. */
function open(attempt: Attempt, editPath = (path: string) => path) {
  stubPage()
  const { location } = stubPage(editPath(attemptPath(access, attempt)))
  routeFetchTo(() => server.url)
  return loadAttempt(parseAttemptQuery(location.search)!, new AbortController().signal)
}

function seatOf({ submission }: SubmittedPiece) {
  const { stars, shortfall, moves, percent, answers } = storedResultOf(submission).result!
  expect(answers?.list.length).toBeGreaterThan(0)
  return { node: 'C', name: 'Ana', isOwn: false, score: { stars, shortfall, moves, percent }, answers }
}

test("opens on the student's node, with their name and stored result, and leaves no key in the URL", async () => {
  const { info, text } = await open(latest)
  const bots = ['A', 'B', 'D', 'E'].map(node => ({ node, name: null, isOwn: false }))
  expect(info.seats).toEqual([...bots.slice(0, 2), seatOf(latest), ...bots.slice(2)])
  expect(text).toContain('"seed":2,')
  expect(location.hash).toBe('#node=C')
})

test('opens an attempt that a later one replaced, with its own result', async () => {
  routeFetchTo(() => server.url)
  const [earlier] = await unwrap(fetchHistory(access, latest))
  const { info, text } = await open({ ...latest, ordinal: earlier!.ordinal })
  expect(info.seats[2]).toEqual(seatOf(first))
  expect(text).toContain('"seed":1,')
})

test('has the stored result but no recording after an update has changed the mission', async () => {
  const mission = missions['heartbeat']!
  vi.spyOn(mission, 'version', 'get').mockReturnValue(mission.version + 1)
  expect(await open(latest)).toMatchObject({ text: null, info: { missionId: 'heartbeat', seats: [seatOf(latest)] } })
})

test.each([
  ['', texts.needsKey],
  ['#ABC234.wrong', 'Only the instructor can do this.'],
])('refuses a link whose fragment is %j', async (fragment, errorText) => {
  await expect(open(latest, path => path.replace(/#.*/, fragment))).rejects.toThrow(errorText)
})
