import { expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { computeHints } from '#client/model/student/hint.ts'
import { createPracticeRound } from '#client/solo/solo-game.ts'
import { groundTruthOf } from '#shared/debrief/truth.ts'
import { lineOf, waitingFor } from '#shared/missions/sharding/load.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import { A, B, E, NOTHING_PICKED, sharding, students } from './students.ts'

type Cluster = ReturnType<typeof students>

const RANGE_0_HOT_SEED = 21

/** What the student at a seat reads. */
function screenOf({ self }: Cluster, seat: number): { now: string | null; drawn: string; hints: string[] } {
  const node = self(seat)
  const desk = buildActionPanel(sharding, node, 'L2', NOTHING_PICKED, null)
  return {
    now: desk.view.prompt,
    drawn: sharding.drawing!(node, CANVASES[0], null).summary,
    hints: computeHints(sharding, 'L2', node, desk),
  }
}

function waitUntil({ wait }: Cluster, holds: () => boolean): void {
  for (let seconds = 0; seconds < 200 && !holds(); seconds++) wait(1_000)
  expect(holds()).toBe(true)
}

test('of an only range that is hot, screen, hint and end say that no move helps', () => {
  const cluster = students(5, RANGE_0_HOT_SEED, 'bot')
  const { sim, self, act } = cluster
  waitUntil(cluster, () => [1, 2, 3, 4].every(seat => lineOf(self(A)).length > Math.max(2, lineOf(self(seat)).length)))
  expect(screenOf(cluster, A)).toEqual({
    now: expect.stringContaining('only moves the line'),
    drawn: expect.stringContaining('a copy or a finer split'),
    hints: [expect.stringMatching(/^Keep your only range/)],
  })
  expect(sharding.debrief!.surprise(self(A), groundTruthOf(sim))?.headline[1]).toBe('It needed a copy or a split.')

  act(A, { kind: 'pick', range: '0' })
  expect(screenOf(cluster, A).hints).toEqual([expect.stringMatching(/^Go back/)])
  for (const to of self(A).peers) {
    const give = { kind: 'give', to }
    expect(sharding.allows(self(A), { on: 'timer', name: 'picked', dueMs: 0 }, give)).toBe(false)
    expect(sharding.debrief!.review(self(A), give, groundTruthOf(sim))).toMatchObject({
      actual: `It was your only range: the line only moved to ${to}.`,
      suitedActual: false,
    })
  }
})

test('an offer of help is confirmed, and so is what comes of it; who waits for that range is counted', () => {
  const cluster = students()
  const { self, act, wait, give } = cluster
  act(E, { kind: 'volunteer' })
  act(E, { kind: 'offer', to: 'B' })
  expect(screenOf(cluster, E).now).toBe('You offered help to B. It may send a range.')
  wait(6_000)
  expect(screenOf(cluster, E).now).toBe('You offered help to B. No range has come yet.')
  give(3)
  waitUntil(cluster, () => self(E).requests.length > 0)
  expect(screenOf(cluster, E)).toMatchObject({
    now: 'Range 3 is on its way to you.',
    drawn: expect.stringMatching(/ranges\. \d waits? for a range that you do not serve\.$/),
  })
})

test('a line that has shrunk is not called long', () => {
  const cluster = students()
  const { self } = cluster
  waitUntil(cluster, () => self(B).memory.crowdedAtMs !== null && lineOf(self(B)).length === 1)
  expect(screenOf(cluster, B).now).toBe('Your line was long a moment ago.')
})

test('where the own map was behind, the end gives both counts', () => {
  const { sim, self, give } = students()
  const offer = { kind: 'offer', to: 'B' }
  give(3)
  expect(sharding.debrief!.review(self(A), offer, groundTruthOf(sim))?.actual).toContain(
    'B owned 4 ranges (your map said 5)',
  )
})

test('before and after a move it is said what it does for the line, and why no second one can be made', () => {
  const cluster = students()
  const { sim, self, act } = cluster
  const ranges = [1, 2, 3, 4, 5]
  const toE = { kind: 'give', to: 'E' }
  waitUntil(cluster, () => lineOf(self(B)).length === 4)
  const idle = ranges.find(range => waitingFor(self(B), range) === 0)!
  const wanted = ranges.find(range => waitingFor(self(B), range) === 1)!
  act(B, { kind: 'pick', range: String(wanted) })
  expect(screenOf(cluster, B).now).toBe(`Give range ${wanted} to whom? Line drops to 3.`)
  const relief = sharding.debrief!.review(self(B), toE, groundTruthOf(sim))!

  act(B, { kind: 'put-back' })
  act(B, { kind: 'pick', range: String(idle) })
  expect(screenOf(cluster, B)).toMatchObject({
    now: `Give range ${idle} to whom? Line stays at 4.`,
    drawn: expect.stringContaining('helps only later'),
  })
  const noRelief = sharding.debrief!.review(self(B), toE, groundTruthOf(sim))!
  expect(noRelief.actual).toContain('your line stayed')
  expect(noRelief.weight).toBeLessThan(relief.weight)

  act(B, toE)
  expect(screenOf(cluster, B).now).toContain('One move at a time')
})

test('who practises alone has most ranges, in a cluster of any size', () => {
  for (let nodes = sharding.nodes.min; nodes <= sharding.nodes.max; nodes++) {
    const { settings } = createPracticeRound({
      mission: sharding,
      level: 'L2',
      nodes,
      minutes: 2,
      seed: 1,
      chaos: false,
      hidden: false,
    })
    const { self } = students(nodes)
    const counts = settings.playedBy.map((_, seat) => self(seat).disk.held.length)
    expect(counts[settings.playedBy.indexOf('student')]).toBe(Math.max(...counts))
  }
})
