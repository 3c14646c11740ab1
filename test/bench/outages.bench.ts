// Counts the seeds with which each outage shows its point, by the test in its own file.
//
//   bots       The whole run of the page `/bots`, as it happened and cured.
//   students   Five scripted students play a lesson's Guided and Unguided rounds by turns, at 3 s a card. They make
//              the outage's mistake whenever a card offers it, and are otherwise faultless. Cured, they make none, and
//              have the cure's parameters. No node holds a misconception.
//
// Students also play the outages that are not offered to a class, which shows why they are not.

import { missions } from '#shared/missions/index.ts'
import { outages } from '#shared/outages/index.ts'
import type { Outage, OutageVersion } from '#shared/outages/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import { answerCorrectly, classRound, judgeOption, runDecisionCards } from '../shared/missions/card-students.ts'
import type { Strategy } from '../shared/missions/card-students.ts'
import { measureBots } from '../shared/outages/runs.ts'
import type { Metric } from './baseline.ts'
import { lessonStageOf, parsePlayCommand, percentOf, report } from './command.ts'
import { median } from './measure.ts'

const { command, missions: selected, seeds } = parsePlayCommand('outages', 10)

const PACE_MS = 3_000
const SHOWN_PERCENT_MIN = 80

/** The mistake or the sliders that match the bots' belief. */
const STUDENTS: { [Id in Outage['id']]?: { mistake?: string; sliders?: PartialAction } } = {
  'dynamodb-2015': { sliders: { kind: 'set-backoff', initialTimeoutMs: 3_000, backoffMultiplier: 1 } },
  'github-2018': { mistake: 'tooFewReplicas' },
  'hbase-2312': { mistake: 'staleWrite' },
  'scylla-clock': { mistake: 'clockVersion' },
  'twilio-2013': { mistake: 'newKey' },
}

const answerWithMistake =
  (code: string): Strategy =>
  turn =>
    turn.situation.options.flatMap(option => judgeOption(turn, option)).find(({ mistake }) => mistake?.code === code)
      ?.answer ?? answerCorrectly(turn)

function measureStudents(outage: Outage, version: OutageVersion, seed: number): number {
  const mission = missions[outage.missionId]!
  const stage = lessonStageOf(seed)
  const unplanned = { ...mission, stages: { ...mission.stages, [stage]: { ...mission.stages[stage], plans: [] } } }
  const { mistake, sliders } = (version === 'before' && STUDENTS[outage.id]) || {}
  const facts: Fact[] = []
  runDecisionCards(unplanned, {
    ...classRound(mission, stage, seed),
    nodes: outage.nodes,
    chosen: outage[version].chosen,
    extraSteps: outage.plan.steps,
    paceMs: PACE_MS,
    strategy: mistake === undefined ? answerCorrectly : answerWithMistake(mistake),
    settings: () => (sliders === undefined ? [] : [sliders]),
    onFact: fact => void facts.push(fact),
  })
  return outage.point.measure(facts, mission)
}

function measure(outage: Outage): { row: string[]; metrics: Metric[] } {
  const groups = [
    { name: 'bots, own seed', play: measureBots, played: [outage.seed], hasGoal: true },
    { name: 'bots', play: measureBots, played: seeds, hasGoal: true },
    { name: 'students', play: measureStudents, played: seeds, hasGoal: outage.isForClass },
  ].map(({ play, played, ...group }) => ({
    ...group,
    before: played.map(seed => play(outage, 'before', seed)),
    cured: played.map(seed => play(outage, 'cured', seed)),
  }))
  const shownPercent = (values: readonly number[]): number => percentOf(values, value => value >= outage.point.min)
  return {
    row: [
      outage.id,
      String(outage.point.min),
      ...groups.map(({ before, cured }) => `${median(before)} → ${median(cured)}`),
    ],
    metrics: groups.flatMap(({ name, hasGoal, before, cured }): Metric[] => [
      {
        name: `${outage.id}, ${name}: shown, %`,
        value: shownPercent(before),
        better: 'higher',
        ...(hasGoal && { goal: SHOWN_PERCENT_MIN }),
      },
      { name: `${outage.id}, ${name}: shown when cured, %`, value: shownPercent(cured), goal: 0 },
    ]),
  }
}

const results = outages.filter(({ missionId }) => selected.some(({ id }) => id === missionId)).map(measure)
report(command, {
  table: [['outage', 'shown from', 'bots, own seed', 'bots', 'students'], ...results.map(({ row }) => row)],
  notes: [`The median of what the point measures, before and after the cure, over ${seeds.length} seeds.`],
  metrics: results.flatMap(({ metrics }) => metrics),
})
