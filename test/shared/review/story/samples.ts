// Stories of rounds that scripted students play through the decision cards.

import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import { answerCarelessly, answerCorrectly, playDecisionCards } from '../../missions/card-students.ts'

export type StoryKind = 'violation' | 'safe'

/** The percentages of cards on which careless students take a random action. The seed selects one. */
const CARELESS_PERCENTS = [15, 30, 50]

/** The students of missions in which a random action on a card violates nothing. */
const CARELESS_STUDENTS: { readonly [id: string]: typeof answerCarelessly } = {
  // Most suspect a random peer on the board. The most careless wait instead, whatever the card asks.
  heartbeat: percent => turn => {
    if (turn.draw(100) >= percent) return answerCorrectly(turn)
    if (percent === CARELESS_PERCENTS.at(-1)) return waitActionFor(turn.situation)
    return { kind: 'suspect', peer: turn.self.peers[turn.draw(turn.self.peers.length)]! }
  },
}

/** Plays a class round: a careless one for a violation, which is likely but not certain, or else a faultless one. */
export const sampleRound = (mission: Mission, seed: number, kind: StoryKind): Recording =>
  playDecisionCards(mission, {
    seed,
    stage: Math.floor(seed / 2) % 2 === 0 ? 'guided' : 'unguided',
    strategy:
      kind === 'safe'
        ? answerCorrectly
        : (CARELESS_STUDENTS[mission.id] ?? answerCarelessly)(CARELESS_PERCENTS[seed % CARELESS_PERCENTS.length]!),
  })

/** Returns a recording's results, and the story that a page opens with. */
export function analyse(
  mission: Mission,
  recording: Recording,
  results = runToCompletion(computeResultInSteps(recording, mission)),
) {
  return { results, story: runToCompletion(buildStoryInSteps(mission, recording, { results }))! }
}
