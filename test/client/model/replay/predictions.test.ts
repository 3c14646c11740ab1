import { describe, expect, test } from 'vitest'
import { createLocalConnection } from '#client/link/room/local-connection.ts'
import { crashPredictions } from '#client/model/replay/predictions.ts'
import { recordedQuestions } from '#client/model/replay/bookmarks.ts'
import { createSettings } from '#shared/recording/header.ts'
import { FIRST_CRASH_QUESTION_NUMBER } from '#shared/seat/prediction.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { spanishMissions } from '../../../shared/missions/spanish-missions.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { replay } from '../../../recordings.ts'

const election = missions['election']!
const crash: Input = {
  kind: 'fault',
  atMs: 20_000,
  id: 'crash',
  type: 'crash',
  params: { nodes: ['A'] },
  durationMs: 10_000,
}
const prediction = (atMs: number, answer: string, confidence: number, option?: number): Input => ({
  ...(option !== undefined && { option }),
  kind: 'prediction',
  atMs,
  seat: 0,
  n: FIRST_CRASH_QUESTION_NUMBER,
  question: 'A has crashed. Which of these will be gone?',
  answer,
  confidence,
})

function replayWith(inputs: readonly Input[], mission: Mission = election) {
  const replayed = replay(
    play(election, { seed: 2, level: 'L2', strategy: 'idle', minutes: 1, chaos: false, extraInputs: inputs }).recording,
  )
  return {
    predictions: crashPredictions({ replayed, mission, cursor: createReplayCursor(replayed) }),
    questions: recordedQuestions(replayed.recording),
  }
}

describe('crashPredictions', () => {
  test("grades the last answer against the node's state, and is not listed as a class question", () => {
    const { predictions, questions } = replayWith([
      crash,
      prediction(22_000, 'Term', 50),
      prediction(23_000, 'Timeout', 95),
    ])
    expect(predictions).toEqual([
      { atMs: 23_000, node: 'A', asks: 'gone', answer: 'Timeout', isCorrect: true, confidencePercent: 95 },
    ])
    expect(questions).toEqual([])
    expect(replayWith([crash, prediction(22_000, 'Term', 50)]).predictions).toMatchObject([
      { answer: 'Term', isCorrect: false },
    ])
  })

  test('translates the answer, and leaves an unknown answer as it is and ungraded', () => {
    expect(
      replayWith([crash, prediction(22_000, 'Term', 50, 0)], spanishMissions['election']).predictions,
    ).toMatchObject([{ answer: 'Mandato', isCorrect: false }])
    expect(replayWith([crash, prediction(22_000, 'Lease', 50)]).predictions).toMatchObject([
      { answer: 'Lease', isCorrect: null },
    ])
    // There is no question before a crash.
    expect(replayWith([prediction(10_000, 'Term', 50)]).predictions).toMatchObject([
      { asks: null, answer: 'Term', isCorrect: null },
    ])
  })

  test('solo practice records a prediction only while the node is down', async () => {
    const settings = createSettings(election, 7, 3, 60_000, 'L2', ['student', 'bot', 'bot'])
    const link = createLocalConnection(
      { mission: election, seed: 7, settings, steps: [], seat: 0, name: 'Ann', cluster: 'Practice' },
      {},
      () => undefined,
    )
    const answer = (option: number) => link.request('answer', { question: null, option, confidence: 95 })
    await Promise.resolve()
    expect(await answer(0)).toMatchObject({ ok: false })
    link.submit({ kind: 'fault', id: 'crash', type: 'crash', params: { nodes: ['A'] }, durationMs: 30_000 })
    expect([await answer(2), await answer(3)]).toMatchObject([{ ok: true }, { ok: false }])
    link.close()
    expect(link.inputs.filter(({ kind }) => kind === 'prediction')).toMatchObject([
      { seat: 0, n: FIRST_CRASH_QUESTION_NUMBER, answer: 'Timeout', option: 2, confidence: 95 },
    ])
  })
})
