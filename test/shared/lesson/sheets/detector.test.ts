import { describe, expect, test } from 'vitest'
import { mentionsDuration } from '#shared/lesson/sheets/detector/state-machine.ts'
import type { StateTimeline } from '#shared/lesson/sheets/detector/schema.ts'
import { detectorWorksheet } from '#shared/lesson/sheets/detector/sheet.ts'
import { replayWithObservers } from '#shared/review/debrief/observed-replay.ts'
import { groundTruthOf } from '#shared/review/moments/truth.ts'
import { suspects } from '#shared/missions/heartbeat/protocol.ts'
import type { Self } from '#shared/missions/heartbeat/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playedRound } from './played-round.ts'

describe('belief and truth timelines', { tags: 'slow' }, () => {
  const studentSetups = seedsUpTo(sampleSize({ test: 1, soak: 10 })).flatMap(seed => [
    { seed },
    { seed, seats: [0, 1, 2, 3, 4], mistakePercent: 10 },
  ])

  test.each(studentSetups)("match the node's memory and the world at every second: %o", setup => {
    const { recording, rounds } = playedRound('heartbeat', setup)
    const prefills = rounds.map(round => detectorWorksheet.prefillSchema.parse(detectorWorksheet.prefill(round)))
    const drawn: string[] = []
    const real: string[] = []
    const onSample = (sim: Simulation): void => {
      const { nowMs } = sim.world
      const truth = groundTruthOf(sim)
      const stateOf = (timeline: StateTimeline<string>) => timeline.findLast(({ atMs }) => atMs <= nowMs)?.state
      for (const { node, peer, fromMs, toMs, ...timelines } of prefills) {
        if (nowMs < fromMs || nowMs >= toMs) continue
        const [own, other] = [node, peer].map(id => truth.nodes.find(({ self }) => self.id === id)!)
        const belief = own!.state !== 'ok' ? 'away' : suspects(own!.self as Self, peer) ? 'suspected' : 'trusted'
        const link = stateOf(timelines.link) === 'delays' ? 'open' : stateOf(timelines.link)
        drawn.push([nowMs, node, stateOf(timelines.belief), stateOf(timelines.truth), link].join(' '))
        real.push(
          [nowMs, node, belief, other!.state === 'ok' ? 'runs' : other!.state, truth.link(peer, node)].join(' '),
        )
      }
    }
    Array.from(replayWithObservers(missions['heartbeat']!, recording, [{ onSample }]))
    expect(drawn).toEqual(real)
    for (const pattern of [/suspected/, /crashed|paused|cut|held/]) expect(real.join()).toMatch(pattern)
  })
})

describe('state machine criteria', () => {
  const evaluate = (states: string[], ...arrows: [from: number | null, to: number][]) =>
    Object.fromEntries(
      detectorWorksheet
        .evaluate(detectorWorksheet.examplePrefill, {
          states,
          arrows: arrows.map(([from, to]) => ({ from, to, when: 'x' })),
        })
        .map(({ code, actual }) => [code, actual]),
    )

  test('allow the path back to pass through other states', () =>
    expect(evaluate(['up', 'doubt', 'joins'], [0, 1], [1, 2], [2, 0])).toMatchObject({ ways: 2, loose: 3 }))

  test('identify the suspicion state by its name', () =>
    expect(evaluate(['alive', 'late', 'Suspected'], [0, 1], [1, 0], [1, 2])).toMatchObject({ ways: 1, loose: 2 }))

  test('ignore self-loops', () => expect(evaluate(['a', 'b'], [0, 0], [1, 1])).toMatchObject({ ways: 0, loose: 0 }))

  test('ignore incomplete arrows and arrows to unnamed states', () =>
    expect(evaluate(['a', 'b', ' '], [null, 1], [0, 2], [2, 0])).toMatchObject({ states: 2, reasons: 0 }))

  test('require a duration to have a number and a unit', () => {
    expect(
      ['18 s', 'after 500ms.', '2 minutos', '1,5 segundos', '30 Seconds'].filter(text => !mentionsDuration(text)),
    ).toEqual([])
    expect(['after 18', 'some seconds', '3 heartbeats', '2 señales', '2 suspects'].filter(mentionsDuration)).toEqual([])
  })
})
