// Checks that the adversary cannot make correct play unsafe. Bots play five-minute rounds of the first two stages, at
// every cluster size, under the adversary and random faults together. It counts violations, and complaints about an
// invariant.

import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { adversaryPlan } from '../shared/missions/contract/rounds.ts'
import { parsePlayCommand, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('safety', 2_000)

const EXAMPLES_MAX = 5

function measure(mission: Mission) {
  const problems = new Set<string>()
  const counts = { replies: 0, held: 0 }
  for (const seed of seeds)
    playHeadlessRound(mission, adversaryPlan(mission, seed, LAP_MS), fact => {
      if (fact.kind === 'replied') counts.replies++
      if (fact.kind === 'held' && fact.why === 'adversary') counts.held++
      if ((fact.kind === 'violated' || fact.kind === 'complained') && fact.invariant !== null)
        problems.add(`seed ${seed} ${fact.kind} ${fact.invariant}`)
    })
  return { mission: mission.id, ...counts, problems: [...problems] }
}

const results = missions.map(measure)
report(command, {
  data: { results },
  table: [
    ['mission', 'replies', 'held by the adversary', 'examples'],
    ...results.map(({ mission, replies, held, problems }) => [
      mission,
      ...[replies, held].map(String),
      problems.slice(0, EXAMPLES_MAX).join(', '),
    ]),
  ],
  notes: [`${seeds.length} rounds a mission.`],
  metrics: results.map(({ mission, problems }) => ({
    name: `${mission}: violations and complaints`,
    value: problems.length,
    goal: 0,
  })),
})
