// Lets a practice round survive a reload. Session storage holds a line with the query string, then the serialised
// round.

import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { parseOutdatedRecording, parseOwnRecording } from '#shared/recording/header.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { setTabItem, getTabItem } from '../storage/tab-storage.ts'
import { formatSoloChoice } from './choice-url.ts'
import { startSolo } from './solo-game.ts'
import type { SoloGame, SoloChoice } from './solo-game.ts'
import { isPlayable } from '#shared/sim/model/stages.ts'

/**
 * Serialises a round in progress: a line with the simulated time and the previous attempt's stars, then the recording.
 */
export const serializeRound = ({ choice, partialRecording, link: { sim } }: SoloGame): string =>
  `${`${sim.world.nowMs} ${choice.previousStars ?? ''}`.trim()}\n${encodeRecording(partialRecording())}`

/**
 * Resumes a serialised round. Returns null if it is corrupt, no longer playable, or from another version, in which the
 * same inputs would give a different round.
 */
export function deserializeRound(
  text: string,
  choice: Pick<SoloChoice, 'mission' | 'role' | 'isHomework'>,
): SoloGame | null {
  const [time = '', ...lines] = text.split('\n')
  const [untilMs = NaN, previousStars] = time.split(' ').map(Number)
  const recording = untilMs >= 0 ? parseOwnRecording(lines.join('\n'), choice.mission) : null
  if (recording === null || !isPlayable(recording.header.settings)) return null
  const { seed, settings } = recording.header
  // Homework of version 2.0 had a running clock.
  if (choice.isHomework && !settings.isHomework) return null
  return startSolo(
    {
      ...choice,
      seed,
      stage: settings.stage,
      isSelfPaced: settings.isSelfPaced === true,
      level: settings.level,
      nodes: settings.nodes,
      minutes: settings.durationMs / minutesToSimulatedMs(choice.mission, settings.level, 1),
      position: settings.position,
      previousStars: [0, 1, 2, 3].find(stars => stars === previousStars),
    },
    { inputs: inputsOf(recording), untilMs, settings },
  )
}

/** Returns whether a serialised round was played with another version of `mission`. */
export const isRoundOutdated = (text: string, mission: Mission): boolean =>
  parseOutdatedRecording(text.slice(text.indexOf('\n') + 1), mission) !== null

export function saveRound(solo: SoloGame): void {
  setTabItem('practice', `${formatSoloChoice(solo.choice)}\n${serializeRound(solo)}`)
}

/**
 * Resumes the round that this tab saved for this query string. Returns null if there is none or it cannot be restored.
 */
export function resumeRound(search: string, mission: Mission): SoloGame | null {
  const [savedSearch, ...lines] = (getTabItem('practice') ?? '').split('\n')
  if (savedSearch !== search) return null
  // Version 1.1 could omit the faults or give a bot a misconception. The same moves would now give another round.
  if (/chaos=no|hidden=yes/.test(search)) return null
  const role = new URLSearchParams(search).get('role') ?? undefined
  return deserializeRound(lines.join('\n'), { mission, role })
}
