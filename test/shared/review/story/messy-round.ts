// Rounds as a real class plays them: slow students who often answer wrongly, one who stops for a while, and an
// instructor who adds two overlapping faults to the stage's own.

import { faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'
import type { AnalysedRound } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { answerCorrectly, classRound, judgeOption, settingsOf } from '../../missions/card-students.ts'
import type { Strategy } from '../../missions/card-students.ts'
import { playCardClass } from '../../missions/cause-samples.ts'

/** The percentages of wrong answers, among the cards that offer one. The seed selects one. */
const WRONG_PERCENTS = [10, 20, 35]
const PACE_MS = 6_000
/** How many facts lie between two looks of the instructor's live panel. */
const FACTS_PER_LOOK = 100

/** Plays a messy round of stage 1 or 2. Its incidents are read while it runs, as on the server. */
export function playMessyRound(mission: Mission, seed: number): AnalysedRound {
  const options = classRound(mission, seed % 4 < 2 ? 'guided' : 'unguided', seed)
  const { durationMs, nodes } = settingsOf(mission, options)
  const at = (percent: number): number => Math.round((durationMs * percent) / 100)
  const nodeAfter = (offset: number): string => NODE_IDS[(seed + offset) % nodes]!
  const strategy: Strategy = turn => {
    if (turn.self.id === nodeAfter(1) && turn.atMs > at(70) && turn.atMs < at(85)) return null
    if (turn.draw(100) >= WRONG_PERCENTS[seed % WRONG_PERCENTS.length]!) return answerCorrectly(turn)
    const wrong = turn.situation.options.flatMap(option => judgeOption(turn, option)).filter(({ mistake }) => mistake)
    return wrong[turn.draw(Math.max(1, wrong.length))]?.answer ?? answerCorrectly(turn)
  }
  const from = 20 + 7 * (seed % 7)
  const extraSteps = [
    partitionBetween(at(from), at(from + 8), nodeAfter(2)),
    faultBetween(at(from + 4), at(from + 10), seed % 2 === 0 ? 'crash' : 'pause', { nodes: [nodeAfter(3)] }),
  ]
  const { recording, watcher } = playCardClass(
    mission,
    { ...options, paceMs: PACE_MS, strategy, extraSteps },
    (live, { n }) => {
      if (n % FACTS_PER_LOOK === 0) live.incidents.best()
    },
  )
  return { cluster: seed, recording, results: watcher }
}
