import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { keepInTab, keptInTab } from '../link/storage/tab.ts'
import { choiceIn, searchOf } from './choice-address.ts'
import { startSolo } from './solo-game.ts'
import type { Solo, SoloChoice } from './solo-game.ts'
import { playableIn } from '#shared/recording/replay.ts'

/** A practice round outlives a reload. The tab keeps a line with its address, then the round as text. */

/** A round as far as it is played: a line with its time and what the try before earned, then its recording. */
export const textOfRound = ({ choice, soFar, link: { sim } }: Solo): string =>
  `${`${sim.world.nowMs} ${choice.before ?? ''}`.trim()}\n${encodeRecording(soFar())}`

/**
 * Takes up the round of such a text. Null where it is damaged, and where another version played it: the same inputs
 * would make another round.
 */
export function roundInText(text: string, choice: Omit<SoloChoice, 'seed' | 'level' | 'nodes'>): Solo | null {
  const [time = '', ...lines] = text.split('\n')
  const [untilMs = NaN, before] = time.split(' ').map(Number)
  const recording = untilMs >= 0 ? playableIn(lines.join('\n')) : null
  if (recording === null) return null
  const { seed, settings } = recording.header
  return startSolo(
    {
      ...choice,
      seed,
      level: settings.level,
      nodes: settings.nodes,
      position: settings.position,
      before: Number.isInteger(before) ? before : undefined,
    },
    { inputs: inputsOf(recording), untilMs },
  )
}

export function keepRound(solo: Solo): void {
  keepInTab('practice', `${searchOf(solo.choice)}\n${textOfRound(solo)}`)
}

export function forgetRound(): void {
  keepInTab('practice', null)
}

/** Takes up the round that this tab played at this address; null where there is none, and as `roundInText` says. */
export function resumeRound(search: string, missions: { readonly [id: string]: Scenario }): Solo | null {
  const [address, ...lines] = (keptInTab('practice') ?? '').split('\n')
  const { mission, minutes, chaos = false, hidden = false, role } = choiceIn(search, missions)
  if (address !== search || mission === undefined || minutes === undefined) return null
  return roundInText(lines.join('\n'), { mission, minutes, chaos, hidden, role })
}
