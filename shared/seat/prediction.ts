import type { Input } from '../sim/model/inputs.ts'
import { NODES_MAX } from '../sim/model/limits.ts'
import type { PlateValue } from '../sim/model/shown/screen.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Self } from '../sim/model/types.ts'

/** A question for whoever waits for a restart: which value outlives the crash, or which does not. */
export interface Prediction {
  asks: 'kept' | 'gone'
  options: readonly string[]
  answer: string
}

const optionsMax = 3

/**
 * Makes the question of what the node knew before it crashed: one value is kept where the others are not. Null when all
 * its values share one fate, for then there is nothing to foresee.
 */
export function predictionOf(plate: readonly PlateValue[]): Prediction | null {
  const disk = plate.filter(value => value.where === 'disk')
  const memory = plate.filter(value => value.where === 'memory')
  const asks = memory.length <= disk.length ? 'gone' : 'kept'
  const [odd, others] = asks === 'gone' ? [memory[0], disk] : [disk[0], memory]
  if (odd === undefined || others.length === 0) return null
  const options = plate
    .filter(value => value === odd || others.slice(0, optionsMax - 1).includes(value))
    .map(value => value.label)
  return { asks, options, answer: odd.label }
}

/** What a whole class is asked has lower numbers. From here on each crash of each node has one of its own. */
export const CRASH_QUESTIONS_FROM = 1_000

/**
 * What a student foresees while their node is down, as an input of the recording. `told`: the node as their page knew
 * it last, of which it made the question. Null where the node is up, nothing is asked, or there is no such answer. In
 * English, as all that a recording says by itself.
 */
export function foreseen(
  { scenario, sim }: { scenario: Scenario; sim: Simulation },
  seat: number,
  told: Self,
  { option, confidence }: { option: number; confidence: number },
): Omit<Extract<Input, { kind: 'prediction' }>, 'atMs'> | null {
  const node = sim.world.nodes[seat]
  if (node === undefined || node.up) return null
  const asked = predictionOf(scenario.view(told).plate)
  const answer = asked?.options[option]
  if (asked === null || answer === undefined) return null
  return {
    kind: 'prediction',
    seat,
    n: CRASH_QUESTIONS_FROM + node.boots * NODES_MAX + seat,
    question: `${told.id} has crashed. Which of these will be ${asked.asks}?`,
    answer,
    confidence,
  }
}
