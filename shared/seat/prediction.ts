import type { Answer } from '../classroom/questions/question.ts'
import type { Input } from '../sim/model/inputs.ts'
import { NODES_MAX } from '../sim/model/limits.ts'
import type { StatePanelValue } from '../sim/model/view/screen.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Self } from '../sim/model/types.ts'

/** A question for a student who waits for a restart: which value survives the crash, or which is lost. */
export interface CrashQuestion {
  target: 'kept' | 'gone'
  options: readonly string[]
  answer: string
}

const OPTIONS_MAX = 3

/**
 * Builds the question from the node's state panel before the crash, so that exactly one option differs from the others
 * in durability. Returns null if the values are all on disk or all in memory.
 */
export function crashQuestionOf(statePanel: readonly StatePanelValue[]): CrashQuestion | null {
  const disk = statePanel.filter(value => value.where === 'disk')
  const memory = statePanel.filter(value => value.where === 'memory')
  const target = memory.length <= disk.length ? 'gone' : 'kept'
  const [odd, others] = target === 'gone' ? [memory[0], disk] : [disk[0], memory]
  if (odd === undefined || others.length === 0) return null
  const options = statePanel
    .filter(value => value === odd || others.slice(0, OPTIONS_MAX - 1).includes(value))
    .map(value => value.label)
  return { target, options, answer: odd.label }
}

/**
 * The lowest question number of a crash question. Every crash of every node gets its own number. The instructor's
 * questions to the class have lower numbers.
 */
export const FIRST_CRASH_QUESTION_NUMBER = 1_000

/**
 * Converts a student's answer to the crash question into a `prediction` input. `lastState` is the state that the page
 * held, from which it built the question. Returns null if the node is up, there is no question, or the option does not
 * exist. The text is in English, like all text that the program writes into a recording.
 */
export function toCrashPredictionInput(
  { mission, sim }: { mission: Mission; sim: Simulation },
  seat: number,
  lastState: Self,
  { option, confidence }: Answer,
): Omit<Extract<Input, { kind: 'prediction' }>, 'atMs'> | null {
  const node = sim.world.nodes[seat]
  if (node === undefined || node.isUp) return null
  const crashQuestion = crashQuestionOf(mission.view.student(lastState).statePanel)
  const answer = crashQuestion?.options[option]
  if (crashQuestion === null || answer === undefined) return null
  return {
    kind: 'prediction',
    seat,
    n: FIRST_CRASH_QUESTION_NUMBER + node.restartCount * NODES_MAX + seat,
    question: `${lastState.id} has crashed. Which of these will be ${crashQuestion.target}?`,
    answer,
    option,
    confidence,
  }
}
