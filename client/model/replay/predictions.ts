import { FIRST_CRASH_QUESTION_NUMBER, crashQuestionOf } from '#shared/seat/prediction.ts'
import type { CrashQuestion } from '#shared/seat/prediction.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { ReplayRound } from './replay.ts'

/**
 * A student's prediction, made while their node was down, that `answer` would be lost in the crash or survive it. The
 * question type and `isCorrect` are null if the question cannot be reconstructed.
 */
export interface CrashPrediction {
  atMs: SimMs
  node: NodeId
  asks: CrashQuestion['target'] | null
  answer: string
  isCorrect: boolean | null
  confidencePercent: number | null
}

/**
 * Returns the last prediction for each crash, in time order. Each question is rebuilt from the node's state, in the
 * page's language.
 */
export function crashPredictions({
  replayed,
  mission,
  cursor,
}: Pick<ReplayRound, 'replayed' | 'mission' | 'cursor'>): CrashPrediction[] {
  const { header } = replayed.recording
  const lastAnswers = new Map<number, Extract<Input, { kind: 'prediction' }>>()
  for (const input of inputsOf(replayed.recording))
    if (input.kind === 'prediction' && input.n >= FIRST_CRASH_QUESTION_NUMBER) lastAnswers.set(input.n, input)
  return [...lastAnswers.values()]
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, seat, answer, option, confidence }) => {
      const node = header.nodes[seat] ?? ''
      const crash = replayed.facts.findLast(fact => fact.kind === 'crashed' && fact.node === node && fact.atMs <= atMs)
      const self = crash === undefined ? undefined : cursor.at(crash.atMs - 1).selves[seat]
      const question = self && crashQuestionOf(mission.view.student(self).statePanel)
      const chosen = question?.options[option ?? question.options.indexOf(answer)]
      return {
        atMs,
        node,
        asks: question?.target ?? null,
        answer: chosen ?? answer,
        isCorrect: chosen === undefined ? null : chosen === question?.answer,
        confidencePercent: confidence,
      }
    })
}
