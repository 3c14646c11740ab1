import { describe, expect, test } from 'vitest'
import { ReplayDiagrams } from '#client/model/replay/diagram.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { replay } from '../../../helpers/recordings.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'

const PANE = { width: 500, height: 400 }

const replayOf = memoize((id: string) =>
  replay(playDecisionCards(missions[id]!, { seed: 2, strategy: answerCarelessly(40), untilMs: 90_000 })),
)

function drawStretches(id: string, fromCache = false) {
  const diagrams = new ReplayDiagrams(runToCompletion(buildReplayRound({ ...replayOf(id), fromCache })))
  return diagrams.divide('B', PANE).map(stretch => diagrams.drawStretch(stretch, null, PANE))
}

describe('the diagram at the cursor', { tags: 'slow' }, () => {
  test("shows only the node's messages", () => {
    const messages = drawStretches('election').flatMap(diagram => diagram.messages)
    expect(new Set(messages.map(({ from, to }) => from === 'B' || to === 'B'))).toEqual(new Set([true]))
  })

  test('has messages but no states if only the facts were stored', () => {
    const { messages, lanes } = drawStretches('election', true)[0]!
    expect(messages).not.toEqual([])
    expect(lanes[0]!.states.map(({ label }) => label)).toEqual([''])
  })
})
