import { isVerified } from '#shared/recording/replay.ts'
import { createTestClass, expectOk, joinAt, startRound } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { parseReplayable } from '../../../shared/recording/parse-replayable.ts'
import { replay } from '../../../helpers/recordings.ts'

/** Far more than a replay can hold: each move requests votes from six nodes. */
const MOVES_MAX = 40_000
const BATCH_SIZE = 50

export const fullReplay: Attack = {
  description: 'a student makes the moves of half an hour at the highest rate, to cut the replay short',
  isSlow: true,
  async run({ startServer }) {
    const victim = await startServer({ hasRateLimits: false })
    const { url } = victim
    const {
      instructor,
      opened: { code, secret },
      students: [eve, ada],
    } = await createTestClass(url, 2)
    await startRound(instructor, 7, false, { level: 'L2' })
    await expectOk(instructor.command({ kind: 'speed', speed: 1 }))
    // Disconnect the instructor, who would be sent every fact.
    await instructor.leave()
    let moves = 0
    let isThrottled = false
    for (; moves < MOVES_MAX && !isThrottled; moves += BATCH_SIZE) {
      eve!.clearReceived()
      const responses = await Promise.all(
        Array.from({ length: BATCH_SIZE }, () => eve!.act({ kind: 'start-election' })),
      )
      isThrottled = responses.some(
        response => !response.ok && response.reason.startsWith('The recording is nearly full'),
      )
    }
    await expectOk(ada!.act({ kind: 'start-election' }))
    const rejoined = await joinAt(url, code, { role: 'instructor', secret })
    await expectOk(rejoined.command({ kind: 'end' }))
    const { recordings } = await ada!.first('recordings')
    const recording = parseReplayable((await httpRequest(url, `/api/recordings/${recordings[0]?.id}`)).text)
    assertBlocked(recording !== null, 'the recording cannot be read')
    const replayed = replay(recording)
    assertBlocked(isVerified(replayed), `the replay is cut short: ${replayed.damage}`)
    assertBlocked(isThrottled, `nobody stopped ${moves} moves`)
    return `told to wait after ${moves} moves; a classmate played on, and all ${replayed.facts.length} facts replay`
  },
}
