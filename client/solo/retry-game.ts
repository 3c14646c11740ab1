// A second attempt at one decision of a finished round. It is a local game that nothing saves or scores.

import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { isRetrySound } from '#shared/review/debrief/retry.ts'
import type { RetryScript } from '#shared/review/debrief/retry.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/student-debrief'
import { createLocalGame } from './local-game.ts'
import type { LocalGame } from './local-game.ts'

export interface RetryOptions {
  mission: Mission
  recording: Recording
  seat: number
  script: RetryScript
}

export interface RetryGame extends LocalGame {
  /** Whether the student's new choice was sound. Null until they have made it. */
  isSound: ReadonlySignal<boolean | null>
}

/** Starts a retry, a few seconds before the decision. */
export function startRetry({ mission, recording: { header }, seat, script }: RetryOptions): RetryGame {
  const isSound = signal<boolean | null>(null)
  const { seed, settings } = header
  const local: LocalGame = createLocalGame({
    mission,
    seed,
    settings,
    steps: [],
    seat,
    name: '',
    cluster: '',
    script: {
      ...script,
      tooEarlyReason: texts.retry.tooEarly,
      onChoice: action => (isSound.value = isRetrySound(mission, local.link.sim.self(seat), script.situation, action)),
    },
  })
  return { ...local, isSound }
}
