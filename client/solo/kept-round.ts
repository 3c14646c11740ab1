import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { setTabItem, getTabItem } from '../link/storage/tab.ts'
import { choiceIn, searchOf } from './choice-address.ts'
import { startSolo } from './solo-game.ts'
import type { Solo, SoloChoice } from './solo-game.ts'
import { parseReplayable } from '#shared/recording/replay.ts'

/**
 * Lets a practice round survive a reload. Session storage holds a line with the query string, then the serialised
 * round.
 */

/**
 * Serialises a round in progress: a line with the simulated time and the previous attempt's score, then the recording.
 */
export const textOfRound = ({ choice, soFar, link: { sim } }: Solo): string =>
  `${`${sim.world.nowMs} ${choice.before ?? ''}`.trim()}\n${encodeRecording(soFar())}`

/**
 * Resumes a serialised round. Returns null if it is corrupt, or from another version, in which the same inputs would
 * give a different round.
 */
export function roundInText(text: string, choice: Omit<SoloChoice, 'seed' | 'level' | 'nodes'>): Solo | null {
  const [time = '', ...lines] = text.split('\n')
  const [untilMs = NaN, before] = time.split(' ').map(Number)
  const recording = untilMs >= 0 ? parseReplayable(lines.join('\n')) : null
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

export function saveRound(solo: Solo): void {
  setTabItem('practice', `${searchOf(solo.choice)}\n${textOfRound(solo)}`)
}

export function forgetRound(): void {
  setTabItem('practice', null)
}

/**
 * Resumes the round that this tab saved for this query string. Returns null if there is none or it cannot be restored.
 */
export function resumeRound(search: string, missions: { readonly [id: string]: Mission }): Solo | null {
  const [address, ...lines] = (getTabItem('practice') ?? '').split('\n')
  const { mission, minutes, chaos = false, hidden = false, role } = choiceIn(search, missions)
  if (address !== search || mission === undefined || minutes === undefined) return null
  return roundInText(lines.join('\n'), { mission, minutes, chaos, hidden, role })
}
