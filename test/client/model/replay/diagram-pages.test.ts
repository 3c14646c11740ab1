import { describe, expect, test } from 'vitest'
import { PAGE_SIZE, drawPage, paginate, traceOf } from '#client/model/replay/diagram-pages.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { sampledMissions } from '../../../missions.ts'
import { replay } from '../../../recordings.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'

function draw(id: string, node: string | null, fromCache = false) {
  const recording = playDecisionCards(missions[id]!, { seed: 2, strategy: answerCarelessly(50), untilMs: 90_000 })
  const round = runToCompletion(buildReplayRound({ ...replay(recording), fromCache }))
  const trace = traceOf(round)
  return { trace, diagrams: paginate(trace, node).map(page => drawPage(round, trace, page)) }
}

describe("the pages of a round's diagram", () => {
  test.each(Object.keys(sampledMissions))('show every message of %s, a few at a time', id => {
    const { trace, diagrams } = draw(id, null)
    const sent = new Set(trace.messages.map(({ sent }) => sent.message))
    const drawn = diagrams.map(({ messages }) => messages.map(arrow => arrow.id).filter(arrow => sent.has(arrow)))
    expect(new Set(drawn.flat())).toEqual(sent)
    expect(Math.max(...drawn.map(({ length }) => length))).toBeLessThanOrEqual(PAGE_SIZE)
  })

  test("show only a selected node's messages", () => {
    const messages = draw('quorum-store', 'B').diagrams.flatMap(diagram => diagram.messages)
    expect(new Set(messages.map(({ from, to }) => from === 'B' || to === 'B'))).toEqual(new Set([true]))
  })

  test('have messages but no states if only the facts were stored', () => {
    const { messages, lanes } = draw('quorum-store', null, true).diagrams[0]!
    expect(messages).not.toEqual([])
    expect(lanes[0]!.states.map(({ label }) => label)).toEqual([''])
  })
})
