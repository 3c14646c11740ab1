import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { box, text } from '#shared/missions/kit/drawing.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { playWithStudents } from '../../debrief/students.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { findLayoutErrors } from '../layout-errors.ts'

const ROUNDS = sampleSize({ test: 1, soak: 30 })

/**
 * Returns up to ten layout errors, sampled from a round of students who make mistakes and from the smallest and largest
 * clusters after random faults.
 */
function collectLayoutErrors(mission: Mission, seed: number): string[] {
  const errors = new Set<string>()
  const checkDrawing = (self: Parameters<Mission['view']['student']>[0]): void => {
    for (const canvas of CANVASES) {
      const { marks, summary } = mission.view.drawing!(self, canvas, self.requests[0] ?? null)
      if (!summary.endsWith('.')) errors.add(`no summary: ${summary}`)
      for (const error of findLayoutErrors(marks, canvas)) errors.add(error)
    }
  }
  playWithStudents(mission, {
    seed,
    seats: [0, 1, 2],
    mistakePercent: 10,
    onFact(fact, sim) {
      if (fact.kind === 'acted' && fact.n % 5 === 0) checkDrawing(sim.self(sim.ids.indexOf(fact.node)))
    },
  })
  for (const nodes of [mission.setup.nodes.min, mission.setup.nodes.max]) {
    const { sim } = playHeadlessRound(
      mission,
      { seed, nodes, durationMs: 90_000, rules: 'good', chaos: 'random' },
      () => {},
    )
    for (const [seat, { isUp }] of sim.world.nodes.entries()) if (isUp) checkDrawing(sim.self(seat))
  }
  return [...errors].slice(0, 10)
}

for (const {
  view: { drawing },
  id,
} of Object.values(missions)) {
  if (drawing === undefined) continue
  test(`${id}: the drawing fits both canvases in both languages without overlapping labels`, () => {
    for (let seed = 1; seed <= ROUNDS; seed++)
      for (const mission of [missions[id]!, spanishMissions[id]!])
        expect(collectLayoutErrors(mission, seed)).toEqual([])
  })
}

test('detects a box outside the canvas and overlapping labels', () => {
  expect(
    findLayoutErrors(
      [box([400, 0], 80, 10, 'own'), text([50, 20], 'one thing'), text([90, 25], 'another')],
      CANVASES[1],
    ),
  ).toEqual([expect.stringMatching(/^leaves/), expect.stringMatching(/lies on/)])
})
