// Measures the pace, the service and the harm of mistakes in the stages in which students wait for each other. Five
// scripted students press the real cards for the length of a lesson's round, at 8 s a card unless stated.
//
//   cards     All answers, including Wait.
//   queue     The 95th percentile of a student's unanswered cards.
//   wait      A seat's longest time in a round without a card to answer: the median and the worst of all seats.
//   served    The share of finished requests, at 12 s a card, and at the other nodes while one student is idle.
//   central   A student's distinct cards that offered a central mistake when they were answered.
//   harm      As in `consequences.bench.ts`.

import type { Mission } from '#shared/sim/model/mission.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { BEGINNER_PACE_MS, classRound, settingsOf } from '../shared/missions/card-students.ts'
import { measureConsequences } from '../shared/missions/consequences.ts'
import { playWithFrozen, studentNodesOf } from '../shared/missions/cooperation.ts'
import type { Metric } from './baseline.ts'
import { cooperativeStagesOf, parsePlayCommand, percentOf, report } from './command.ts'
import { median, percentile } from './measure.ts'

const { command, missions, seeds } = parsePlayCommand('cooperative', 20)

const SLOW_PACE_MS = 12_000
const TRIALS_PER_ROUND = 2

/** Classmates absorb many mistakes, so only some have a goal for the share that harms a client. */
const harmGoalOf = ({ id }: Mission, code: string): number | undefined =>
  id === 'logical-clocks' ? 90 : code === 'noWriteBack' ? 60 : undefined

const servedPercentOf = (seats: ReturnType<typeof playWithFrozen>): number =>
  Math.floor(
    (100 * sumBy(seats, seat => seat.servedCount)) /
      Math.max(
        1,
        sumBy(seats, seat => seat.endedCount),
      ),
  )

function measure(mission: Mission, stage: Stage): Metric[] {
  const rounds = seeds.map(seed => ({ ...classRound(mission, stage, seed), paceMs: BEGINNER_PACE_MS }))
  const seats = rounds.flatMap(round => playWithFrozen(mission, round, []))
  const slowSeats = rounds.flatMap(round => playWithFrozen(mission, { ...round, paceMs: SLOW_PACE_MS }, []))
  const seatsBesideIdle = rounds.flatMap(round => {
    const nodes = studentNodesOf(mission, round)
    const idleNode = nodes[round.seed % nodes.length]!
    return playWithFrozen(mission, round, [idleNode]).filter(({ node }) => node !== idleNode)
  })
  const seatMinutes = (seats.length * settingsOf(mission, rounds[0]!).durationMs) / 60_000
  const waitsS = seats.map(({ longestWaitMs }) => longestWaitMs / 1_000)
  const consequences = rounds.map(round => measureConsequences(mission, round, TRIALS_PER_ROUND))
  const harms = mission.scoring.centralMistakes.flatMap((code): Metric[] => {
    const trials = consequences.flatMap(round => round.trials).filter(({ mistake }) => mistake.code === code)
    const goal = harmGoalOf(mission, code)
    const value = Math.floor(percentOf(trials, ({ isHarmful }) => isHarmful))
    return [{ name: `${code} is harmful, %`, value, better: 'higher', ...(goal !== undefined && { goal }) }]
  })
  const metrics: Metric[] = [
    { name: 'cards a minute', value: sumBy(seats, seat => seat.answerCount) / seatMinutes, goal: 5.5 },
    {
      name: 'queue',
      value: percentile(
        seats.flatMap(seat => seat.queueLengths),
        95,
      ),
      goal: 3,
    },
    { name: 'median wait, s', value: median(waitsS), goal: 25 },
    { name: 'worst wait, s', value: Math.max(...waitsS), goal: 45 },
    { name: 'served at 12 s, %', value: servedPercentOf(slowSeats), better: 'higher', goal: 75 },
    { name: 'served beside an idle student, %', value: servedPercentOf(seatsBesideIdle), better: 'higher', goal: 75 },
    {
      name: 'central decisions in four minutes',
      value: (4 * sumBy(seats, seat => seat.centralKeys.size)) / seatMinutes,
      better: 'higher',
      goal: 4,
    },
    {
      name: 'seats without a central decision',
      value: seats.filter(seat => seat.centralKeys.size === 0).length,
      goal: 0,
    },
    ...harms,
    { name: 'complaints if faultless', value: sumBy(consequences, round => round.falseComplaints.length), goal: 0 },
  ]
  return metrics.map(metric => ({ ...metric, name: `${mission.id}, ${stage}: ${metric.name}` }))
}

report(command, {
  notes: [`${seeds.length} seeds a stage.`],
  metrics: missions.flatMap(mission => cooperativeStagesOf(mission).flatMap(stage => measure(mission, stage))),
})
