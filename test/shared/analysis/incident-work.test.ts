// A round's incidents grow with its length. If each of them read the whole round, opening it would take quadratic time.

import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { answerCarelessly, scoreDecisionCards } from '../missions/card-students.ts'

/** Plays a careless class, and counts how often a fact is read to trace and complete an average incident. */
function countWork(id: string, minutes: number): { factCount: number; readsPerIncident: number } {
  const round = { seed: 2, durationMs: minutes * 60_000, paceMs: 5_000, strategy: answerCarelessly(35) }
  const { trace, incidents } = scoreDecisionCards(missions[id]!, round)
  let readCount = 0
  for (const fact of trace.facts) {
    const { kind } = fact
    Object.defineProperty(fact, 'kind', {
      get() {
        readCount++
        return kind
      },
    })
  }
  const outlines = incidents.outlines()
  for (const outline of outlines) incidents.complete(outline)
  return { factCount: trace.facts.length, readsPerIncident: readCount / outlines.length }
}

test.each(Object.keys(missions))('an incident of %s does not read the rest of a longer round', { tags: 'slow' }, id => {
  const short = countWork(id, 4)
  const long = countWork(id, 16)
  // A single search of the round for each incident would add a read for every added fact, or every second one.
  expect(long.readsPerIncident - short.readsPerIncident).toBeLessThan((long.factCount - short.factCount) / 3)
})
