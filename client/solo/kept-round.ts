import { encodeRecording, inputsOf } from '../../shared/recording/format.ts'
import type { Scenario } from '../../shared/sim/model/scenario.ts'
import { keepInTab, keptInTab } from '../link/storage/tab.ts'
import { choiceIn, searchOf } from './choice-address.ts'
import { startSolo } from './solo-game.ts'
import type { Solo } from './solo-game.ts'
import { playableIn } from '../../shared/recording/replay.ts'

/**
 * A practice round outlives a reload. The tab keeps a line with its address, one with its time and what the try before
 * earned, then its recording.
 */

export function keepRound({ choice, soFar, link: { sim } }: Solo): void {
  const recording = encodeRecording(soFar())
  keepInTab('practice', [searchOf(choice), `${sim.world.nowMs} ${choice.before ?? ''}`.trim(), recording].join('\n'))
}

export function forgetRound(): void {
  keepInTab('practice', null)
}

/**
 * Takes up the round that this tab played at this address. Null where there is none, where it is damaged, and where
 * another version played it: the same inputs would make another round.
 */
export function resumeRound(search: string, missions: { readonly [id: string]: Scenario }): Solo | null {
  const [address, time, ...lines] = (keptInTab('practice') ?? '').split('\n'),
    { mission, minutes, chaos = false, hidden = false, role } = choiceIn(search, missions),
    [untilMs = NaN, before] = time?.split(' ').map(Number) ?? []
  if (address !== search || mission === undefined || minutes === undefined || !(untilMs >= 0)) return null
  const recording = playableIn(lines.join('\n'))
  if (recording === null) return null
  const { seed, settings } = recording.header
  return startSolo(
    {
      mission,
      minutes,
      chaos,
      hidden,
      role,
      seed,
      level: settings.level,
      nodes: settings.nodes,
      before: Number.isInteger(before) ? before : undefined,
    },
    { inputs: inputsOf(recording), untilMs },
  )
}
