import { describe, expect, test } from 'vitest'
import { drawPage, paginate, traceOf } from '#client/model/replay/diagram-pages.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { replay } from '../../../helpers/recordings.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'

function draw(node: string | null, fromCache = false) {
  const recording = playDecisionCards(missions['election']!, {
    seed: 2,
    strategy: answerCarelessly(50),
    untilMs: 90_000,
  })
  const round = runToCompletion(buildReplayRound({ ...replay(recording), fromCache }))
  const trace = traceOf(round)
  return paginate(trace, node).map(page => drawPage(round, trace, page))
}

describe("the pages of a round's diagram", { tags: 'slow' }, () => {
  test("show only a selected node's messages", () => {
    const messages = draw('B').flatMap(diagram => diagram.messages)
    expect(new Set(messages.map(({ from, to }) => from === 'B' || to === 'B'))).toEqual(new Set([true]))
  })

  test('have messages but no states if only the facts were stored', () => {
    const { messages, lanes } = draw(null, true)[0]!
    expect(messages).not.toEqual([])
    expect(lanes[0]!.states.map(({ label }) => label)).toEqual([''])
  })
})
