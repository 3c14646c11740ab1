import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { play } from '../../shared/analysis/scripted-students.ts'

export const QUESTION = 'Who leads in ten seconds?'

/** Plays one minute of `election`, with a question at 0:20 and a bookmark at 0:33. */
export function playAnnotatedRound(): Recording {
  const prediction = { kind: 'prediction', atMs: 20_000, n: 1, question: QUESTION } as const
  const extraInputs = [
    { ...prediction, seat: 0, answer: 'D', confidence: 90 },
    { ...prediction, seat: 1, answer: 'nobody', confidence: 50 },
    { kind: 'bookmark', atMs: 33_000, text: 'The first leader' },
  ] as const
  return play(missions['election']!, { seed: 3, level: 'L2', strategy: 'good', minutes: 1, extraInputs }).recording
}
