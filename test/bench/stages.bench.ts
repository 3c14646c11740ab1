// Checks that a round is not a drill: the first decision comes at once, no answer to one kind of card is nearly always
// right in stage 2, and every seat meets the mission's central decision in a lesson's two rounds.

import type { Mission } from '#shared/sim/model/mission.ts'
import { loadCentralDecision, surveyCards } from '../shared/missions/stages.ts'
import type { AnsweredCard } from '../shared/missions/stages.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, percentOf, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('stages', 20)

const SEATS = 5
const paceMs = 3_000

/** Returns the key that is most often right on each kind of card. Omits kinds that occur less than once a round. */
function bestKeys(cards: readonly AnsweredCard[]) {
  return [...new Set(cards.map(({ kind }) => kind))].flatMap(kind => {
    const ofKind = cards.filter(card => card.kind === kind)
    const shares = [...new Set(ofKind.flatMap(({ rightKeys }) => rightKeys))].map(key => ({
      kind,
      count: ofKind.length,
      key,
      percent: percentOf(ofKind.map(({ rightKeys }) => rightKeys.includes(key))),
    }))
    return ofKind.length < seeds.length ? [] : shares.toSorted((a, b) => b.percent - a.percent).slice(0, 1)
  })
}

async function measure(mission: Mission) {
  const isCentralDecision = await loadCentralDecision(mission)
  const lessons = seeds.map(seed => ({
    first: surveyCards(mission, isCentralDecision, { seed, paceMs, stage: 'guided', turn: seed % SEATS }),
    second: surveyCards(mission, isCentralDecision, { seed, paceMs, stage: 'unguided', turn: (seed + 1) % SEATS }),
  }))
  const alone = (['guided', 'unguided'] as const).flatMap(stage =>
    seeds.map(seed => surveyCards(mission, isCentralDecision, { seed, paceMs, stage, isSolo: true })),
  )
  const rounds = [...alone, ...lessons.flatMap(({ first, second }) => [first, second])]
  const centralSeats = lessons.flatMap(({ first, second }) => [
    ...new Set([...first.centralNodes, ...second.centralNodes]),
  ])
  const keys = bestKeys(lessons.flatMap(({ second }) => second.cards))
  const firstDecisionMs = Math.max(...rounds.map(round => round.firstDecisionMs))
  const metrics: Metric[] = [
    { name: 'first decision, s', value: firstDecisionMs / 1_000, goal: 5 },
    { name: 'cards on which the best key is right, %', value: Math.max(0, ...keys.map(key => key.percent)), goal: 75 },
    {
      name: 'seats that meet the central decision, %',
      value: (100 * centralSeats.length) / (SEATS * seeds.length),
      better: 'higher',
      goal: 90,
    },
    {
      name: 'solo rounds with the central decision, %',
      value: percentOf(alone.map(({ centralNodes }) => centralNodes.size > 0)),
      better: 'higher',
    },
  ]
  return {
    keys: keys.map(key => ({ mission: mission.id, ...key })),
    metrics: metrics.map(metric => ({ ...metric, name: `${mission.id}: ${metric.name}` })),
  }
}

const results = await Promise.all(missions.map(measure))
const keys = results.flatMap(result => result.keys)
report(command, {
  data: { keys },
  table: [
    ['card', 'best key', 'right, %', 'cards'],
    ...keys.map(({ mission, kind, key, percent, count }) => [
      `${mission}, ${kind}`,
      key,
      percent.toFixed(0),
      String(count),
    ]),
  ],
  notes: [`${seeds.length} seeds a metric.`],
  metrics: results.flatMap(({ metrics }) => metrics),
})
