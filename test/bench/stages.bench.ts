// Checks that a round is not a drill: the first decision comes at once, no answer to one kind of card is nearly always
// right in stage 2, every seat meets the mission's central decision in a lesson's two rounds, and a challenge is missed
// untouched and met by its stored solution. Exits with status 1 if a mission misses a threshold.

import type { Mission } from '#shared/sim/model/mission.ts'
import { playChallenge, surveyCards } from '../shared/missions/stages.ts'
import type { AnsweredCard } from '../shared/missions/stages.ts'
import { printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

const { json, missions, seeds } = parseMissionArgs(20)

const THRESHOLDS = { firstDecisionMsMax: 5_000, bestKeyPercentMax: 75, centralPercentMin: 90 }
const SEATS = 5
const paceMs = 3_000

const percentOf = (flags: readonly boolean[]): number => (100 * flags.filter(Boolean).length) / flags.length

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

function measure(mission: Mission) {
  const lessons = seeds.map(seed => ({
    first: surveyCards(mission, { seed, paceMs, stage: 'guided', turn: seed % SEATS }),
    second: surveyCards(mission, { seed, paceMs, stage: 'unguided', turn: (seed + 1) % SEATS }),
  }))
  const alone = (['guided', 'unguided'] as const).flatMap(stage =>
    seeds.map(seed => surveyCards(mission, { seed, paceMs, stage, isSolo: true })),
  )
  const rounds = [...alone, ...lessons.flatMap(({ first, second }) => [first, second])]
  const centralSeats = lessons.flatMap(({ first, second }) => [
    ...new Set([...first.centralNodes, ...second.centralNodes]),
  ])
  const goalMet = (how: 'solution' | 'untouched'): number =>
    percentOf(
      seeds.flatMap(seed => [true, false].map(isSolo => playChallenge(mission, { seed, paceMs, isSolo }, how).isMet)),
    )
  const keys = bestKeys(lessons.flatMap(({ second }) => second.cards))
  const row = {
    mission: mission.id,
    firstDecisionMs: Math.max(...rounds.map(({ firstDecisionMs }) => firstDecisionMs)),
    keys,
    bestKey: Math.max(...keys.map(({ percent }) => percent)),
    central: (100 * centralSeats.length) / (SEATS * seeds.length),
    centralAlone: percentOf(alone.map(({ centralNodes }) => centralNodes.size > 0)),
    untouched: goalMet('untouched'),
    solution: goalMet('solution'),
  }
  const ok =
    row.firstDecisionMs <= THRESHOLDS.firstDecisionMsMax &&
    row.bestKey <= THRESHOLDS.bestKeyPercentMax &&
    row.central >= THRESHOLDS.centralPercentMin &&
    row.untouched === 0 &&
    row.solution === 100
  return { ...row, ok }
}

const results = missions.map(measure)
const misses = results.filter(({ ok }) => !ok).map(({ mission }) => mission)
const format = (percent: number): string => `${Math.round(percent)}%`

printReport(
  json,
  { bench: 'stages', seeds, thresholds: THRESHOLDS, results, ok: misses.length === 0 },
  ['mission', 'first decision', 'best key', 'central decision', 'alone', 'goal untouched', 'with the solution'],
  results.map(row => [
    row.mission,
    `${row.firstDecisionMs / 1_000} s`,
    ...[row.bestKey, row.central, row.centralAlone, row.untouched, row.solution].map(format),
  ]),
  [
    '',
    ...results.flatMap(({ mission, keys }) =>
      keys.map(({ kind, count, key, percent }) => `${mission}, ${kind}: ${key} on ${format(percent)} of ${count}`),
    ),
    '',
    `${seeds.length} seeds a cell. Each challenge is played by a class and by one student among bots.`,
    misses.length === 0 ? 'Every mission meets the thresholds.' : `Missed: ${misses.join(', ')}.`,
  ],
)
process.exitCode = misses.length === 0 ? 0 : 1
