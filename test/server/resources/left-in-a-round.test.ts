import { expect, onTestFinished, test } from 'vitest'
import type { PlayedRounds } from '#shared/wire/rounds.ts'
import { createTestClass, expectOk, startTestServer, startRound } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'
import { parseReplayable } from '../../shared/recording/parse-replayable.ts'
import { replay } from '../../helpers/recordings.ts'

test('an unfinished round can be replayed once its class is closed for its age', async () => {
  const store = { ...memoryStore(), async close() {} }
  let server = await startTestServer({ store })
  onTestFinished(() => server.stop())
  const { opened, instructor, students } = await createTestClass(server.url, 1)
  await startRound(instructor, 5, false, { level: 'L2' })
  await expectOk(students[0]!.act({ kind: 'start-election' }))
  await server.stop()
  // Close the class as the sweep does, whether it is in memory or dormant.
  await store.closeClass(opened.code, (await store.acquire(opened.code)).ownerEpoch, Date.now())

  server = await startTestServer({ store })
  const keys = [opened.secret]
  const { rounds } = (await httpRequest<PlayedRounds>(server.url, `/api/classes/${opened.code}/recordings`, { keys }))
    .body
  expect(rounds).toHaveLength(1)
  const { text } = await httpRequest(server.url, `/api/recordings/${rounds[0]?.clusters[0]?.id}`, { keys })
  const replayed = replay(parseReplayable(text)!)
  expect(replayed).toMatchObject({ digestOk: true, damage: null })
  expect(replayed.facts.map(({ kind }) => kind)).toContain('sent')
})
