import { CRASH_QUESTIONS_FROM, crashQuestionOf } from '#shared/seat/prediction.ts'
import type { CrashQuestion } from '#shared/seat/prediction.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { missionOf } from '#shared/recording/replay.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { Round } from './replay.ts'

/**
 * A student's prediction, made while their node was down, that `answer` would be lost in the crash or survive it. The
 * question type and `isCorrect` are null if the question cannot be reconstructed.
 */
export interface Foreseen {
  atMs: SimMs
  node: NodeId
  asks: CrashQuestion['target'] | null
  answer: string
  right: boolean | null
  surePercent: number
}

/**
 * Returns the last prediction for each crash, in time order. Recordings store answers in English, so each question is
 * rebuilt from the node's state in order to translate its answer.
 */
export function foreseenIn({ replayed, mission, cursor }: Pick<Round, 'replayed' | 'mission' | 'cursor'>): Foreseen[] {
  const { header } = replayed.recording
  const last = new Map<number, Extract<Input, { kind: 'prediction' }>>()
  for (const input of inputsOf(replayed.recording))
    if (input.kind === 'prediction' && input.n >= CRASH_QUESTIONS_FROM) last.set(input.n, input)
  return [...last.values()]
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, seat, answer, confidence }) => {
      const node = header.nodes[seat] ?? ''
      const crash = replayed.facts.findLast(fact => fact.kind === 'crashed' && fact.node === node && fact.atMs <= atMs)
      const self = crash === undefined ? undefined : cursor.at(crash.atMs - 1).selves[seat]
      const [recordedQuestion, own] =
        self === undefined
          ? []
          : [missionOf(header), mission].map(mission => crashQuestionOf(mission.view(self).statePanel))
      const at = recordedQuestion?.options.indexOf(answer) ?? -1
      return {
        atMs,
        node,
        asks: recordedQuestion?.target ?? null,
        answer: own?.options[at] ?? answer,
        right: at < 0 ? null : answer === recordedQuestion?.answer,
        surePercent: confidence,
      }
    })
}
