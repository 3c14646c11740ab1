import type { Exercise } from '#shared/classroom/exercises.ts'
import { encodeAttempt, fingerprintOf } from '#shared/lesson/homework/code/solution.ts'
import { replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import type { HomeworkMove } from '#shared/lesson/homework/play.ts'
import { homeworkResultOf } from '#shared/lesson/homework/result.ts'
import { DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { missionOf } from '#shared/missions/index.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, firstWrite } from './fixtures.ts'

const PRESSES = [
  { id: 'election', count: 130, action: { kind: 'start-election', durable: true } },
  { id: 'quorum-store', count: 40, action: { kind: 'retransmit' } },
]

export const unpromptedActions: Attack = {
  description: 'a student presses one key over and over, skips the rest of the homework, and hands it in',
  async run({ target: { url } }) {
    const { secret, request, eve } = await createClassWithAdaAndEve(url)
    const results: string[] = []
    for (const { id, count, action } of PRESSES) {
      const spec = { mission: id, level: 'L2', nodes: 5, minutes: 2, seed: 7, sheets: [], dueAtMs: 1 }
      const exercise = (await request<Exercise>(secret, 'POST', '/homework', spec)).body
      const mission = missionOf({ missionId: id })
      const moves: HomeworkMove[] = Array.from({ length: count }, (_, index) => ({ atMs: 500 + 200 * index, action }))
      const played = runToCompletion(replayAttemptInSteps(mission, exercise, moves))
      if (!played.ok) throw new Error(`the presses in ${id} are impossible: ${JSON.stringify(played.refusal)}`)
      const code = encodeAttempt({ exercise, mission }, { moves, fingerprint: fingerprintOf(played.outcome.digest) })
      await request(eve.token, 'PUT', `/own/${itemKey(roundItemOf(exercise))}`, firstWrite(code))
      const piece = (await request<ClassWork>(secret, 'GET', '')).body.pieces.find(({ item }) => item.name === id)
      if (piece === undefined) throw new Error(`the round of ${id} was not accepted`)
      const result = homeworkResultOf(exercise, piece.submission)
      const summary = `${result.quality}% in ${id}`
      assertBlocked(gradeLevelOf(result, DEFAULT_THRESHOLDS) === 'not-yet', `she got ${summary}`)
      results.push(summary)
    }
    return `her decision quality was ${results.join(' and ')}`
  },
}
