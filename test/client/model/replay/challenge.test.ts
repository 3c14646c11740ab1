import { expect, test } from 'vitest'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { replayStudentScreen } from '#client/model/replay/student-screen.ts'
import { missionOf } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { replay } from '../../../helpers/recordings.ts'
import { playDecisionCards } from '../../../shared/missions/card-students.ts'

test.each(['quorum-store', 'crdt'])(
  "the replay of %s's challenge shows the student's goal",
  { tags: 'slow' },
  missionId => {
    const mission = missionOf({ missionId })
    const recording = playDecisionCards(mission, { seed: 1, stage: 'challenge', isSolo: true, untilMs: 60_000 })
    const round = runToCompletion(buildReplayRound(replay(recording)))
    const screen = replayStudentScreen(round, 'A')
    const { student } = screen.game
    screen.seek(30_000)
    expect(student.round.seat.value?.stage).toBe('challenge')
    screen.seek(60_000)
    expect(student.round.standing.value).toMatchObject({ challenge: round.result!.challenge })
  },
)
