import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { analyse } from './samples.ts'
import { recordTestRound } from '../../missions/test-rounds.ts'

/** Plays a short round of bots, and returns the sentences of its story. */
export function botSentences(
  mission: Mission,
  options: Pick<HeadlessOptions, 'rules' | 'seed' | 'nodes'> & Partial<HeadlessOptions>,
): string[] {
  const recording = recordTestRound(mission, { chaos: 'default', durationMs: 70_000, ...options })
  return analyse(mission, recording).story.steps.map(({ sentence }) => sentence)
}
