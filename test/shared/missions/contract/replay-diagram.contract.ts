// What the replay's sequence diagram must show of a messy round in every mission.

import { expect, test } from 'vitest'
import { ReplayDiagrams } from '#client/model/replay/diagram.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { RoundMoments } from '#shared/review/moments/moments.ts'
import type { IncidentContext } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { replay } from '../../../helpers/recordings.ts'
import { SOAK_SEED, byTier, sampleCases } from '../../../helpers/sample-sizes.ts'
import { playMessyRound } from '../../review/story/messy-round.ts'
import type { RoundSet } from './round-set.ts'

const PHONE_PANE = { width: 370, height: 320 }

/**
 * Declares the tests of the replay's diagram. The gate draws one answer of each kind in a round that other contracts
 * share. The soak draws every scored answer of a round with added faults.
 */
export function replayDiagramContract(mission: Mission, rounds: RoundSet): void {
  const play = byTier<() => { recording: Recording }>({
    test: () => rounds.carelessClasses()[0],
    soak: () => playMessyRound(mission, SOAK_SEED),
  })
  const messy = memoize(() => runToCompletion(buildReplayRound(replay(play().recording))))

  const drawn = memoize(() => {
    const round = messy()
    const contexts: IncidentContext[] = []
    const labels: Mission['story']['labels'] = (context, options) => {
      contexts.push(context)
      return mission.story.labels(context, options)
    }
    const diagrams = new ReplayDiagrams({ ...round, mission: { ...mission, story: { ...mission.story, labels } } })
    const moments = new RoundMoments(round.replayed, round.evaluation!)
    const scored = round.evaluation!.quality.decisions().filter(({ isCounted }) => isCounted)
    const kinds = groupBy(scored, ({ kind, about, mistake }) => `${kind} ${about} ${mistake === null}`)
    return [...kinds.values()]
      .flatMap(group => sampleCases(group, 1))
      .map(source => moments.momentOf(source))
      .map(moment => ({ ...moment, diagram: diagrams.drawDecision(moment, PHONE_PANE), context: contexts.at(-1)! }))
  })

  test("the diagram of an answer has the message or request on the answer's card", () => {
    const { facts } = messy().replayed
    expect(drawn()).not.toEqual([])
    for (const { source, screen, diagram } of drawn()) {
      const event = screen.situation?.event
      if (event?.on !== 'message' && event?.on !== 'request') continue
      const past = facts.filter(({ node, atMs }) => node === source.node && atMs <= source.atMs)
      const id =
        event.on === 'message'
          ? past.filter(fact => fact.kind === 'delivered').findLast(fact => fact.inboxNumber === event.message.n)
              ?.message
          : past.filter(fact => fact.kind === 'requested').findLast(fact => fact.local === event.request.n)?.request
      const ids = [...diagram.messages, ...diagram.requests].map(item => item.id)
      expect(ids, `${source.node} at ${source.atMs} ms`).toContain(id)
    }
  })

  test("the lanes of an answer's diagram are about the answer's subject", () => {
    for (const { source, decision, context } of drawn())
      expect(context).toMatchObject({
        node: source.node,
        decision: { n: source.fact },
        ...(typeof decision.subject === 'string' && { subject: decision.subject }),
      })
  })

  test('the diagram of an answer marks it on its lane, and as a mistake only if it was one', () => {
    for (const { source, diagram } of drawn()) {
      const isWrong = source.mistake !== null && source.answeredAtMs === undefined
      const marks = diagram.marks.filter(({ kind }) => kind !== 'violation')
      expect(marks).toMatchObject([{ node: source.node, kind: isWrong ? 'mistake' : 'correct' }])
      expect(diagram.lanes.map(({ node }) => node)).toContain(source.node)
    }
  })
}
