import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildDebriefInSteps, evaluateInSteps } from '#shared/review/debrief/debrief.ts'
import { playWithStudents } from './students.ts'

const SEATS = [0, 1, 2, 3]

/** Returns the reviews of four careless students, each with the message that explains it. */
function reviewRound(missionId: string) {
  const mission = missions[missionId]!
  const { recording } = playWithStudents(mission, { seed: 1, seats: SEATS, mistakePercent: 25, durationMs: 200_000 })
  const evaluation = runToCompletion(evaluateInSteps(mission, recording))
  const reviews = SEATS.flatMap(
    seat => runToCompletion(buildDebriefInSteps(mission, recording, seat, evaluation)).reviews,
  ).map(review => ({ ...review, missed: review.getMissedMessage() }))
  return { reviews, trace: evaluation.results.trace }
}

describe('the message that explains a mistake', () => {
  test('is a blocked message of the request that the student answered too early', () => {
    const { reviews, trace } = reviewRound('quorum-store')
    const explained = reviews.filter(({ missed }) => missed !== null)
    expect(explained.map(({ source }) => source?.mistake?.code)).toContain('earlyRead')
    for (const { source, missed, atMs } of explained) {
      const { exchange, dueMs, endings } = trace.messageOf(missed!.message)!
      expect(source?.mistake).not.toBeNull()
      expect(exchange).toBe(source?.request)
      expect(dueMs).toBeLessThanOrEqual(atMs)
      expect(endings.filter(ending => ending.kind === 'delivered' && ending.atMs < atMs)).toEqual([])
    }
  })

  test('is the one that exposed a harmful mistake', { tags: 'slow' }, () => {
    const exposed = reviewRound('logical-clocks').reviews.filter(({ getMoment }) => getMoment().incident?.fault)
    expect(new Set(exposed.map(({ missed }) => missed?.effect))).toEqual(new Set(['lost', 'delayed']))
    for (const { missed, getMoment } of exposed) expect(missed).toEqual(getMoment().incident?.fault)
  })

  test("is not one that the node awaited as a proposer, for an acceptor's mistake", { tags: 'slow' }, () => {
    const rejections = reviewRound('paxos').reviews.filter(
      ({ source }) => source?.mistake?.code === 'needlessRejection',
    )
    expect(new Set(rejections.map(({ missed }) => missed))).toEqual(new Set([null]))
  })
})
