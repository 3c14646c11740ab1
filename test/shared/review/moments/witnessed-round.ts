// Plays messy rounds, and notes what each student's page showed at each press and at each look. The notes come from
// the page's own card controller, and never from the evaluation that `RoundMoments` reads.

import { Cluster } from '#server/round/cluster/cluster.ts'
import { NO_FAULT_PLAN } from '#server/round/cluster/planned-inputs.ts'
import { judgeAnswer } from '#shared/analysis/decisions/judge-move.ts'
import { isNoteAbout, offersAction, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import type { StoredAnswers } from '#shared/analysis/stored-answers.ts'
import { extractMoves, replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { HOMEWORK_STAGE, homeworkRoundOf, studentSeatOf } from '#shared/lesson/homework/round.ts'
import { faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import { withoutHiddenFields } from '#shared/seat/visibility.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MoveCounts } from '#shared/sim/model/results.ts'
import { showsRules } from '#shared/sim/model/stages.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { FactNo, NodeId, Self, SimMs } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { isCardNote, WARNED_KIND } from '#shared/sim/model/wait.ts'
import { cloneJson } from '#shared/util/json.ts'
import {
  answerCorrectly,
  classRound,
  judgeOption,
  playDecisionCards,
  settingsOf,
} from '../../missions/card-students.ts'
import type { DecisionCardRoundOptions, Page, Strategy } from '../../missions/card-students.ts'

/** `distant` is a class whose presses take `TRANSIT_MS` to reach their nodes. */
export const SETTINGS = ['class', 'distant', 'solo', 'homework'] as const
export type Setting = (typeof SETTINGS)[number]

const TRANSIT_MS = 400
const WRONG_PERCENTS = [10, 20, 35]
const PACE_MS = 6_000
/** One look in this many is noted. */
const LOOKS_PER_NOTE = 7

/** What a page showed. */
export interface Sight {
  node: NodeId
  atMs: SimMs
  key: string | null
  isUnguided: boolean
  /** The results of `describeCard` and `describeBoard`. */
  card: string
  board: string
}

export interface SeenPress extends Sight {
  /** Outermost first. */
  optionIds: readonly string[]
  /** Set for a Wait that the page applied to an earlier revision, because the card had only just changed. */
  isAboutEarlierRevision: boolean
  /** Whether `judge` rejects the answer on the card of the press. Only a grace period can then make it right. */
  isWrongNow: boolean
  /** Whether another open card offered the same move. A recording does not say on which it was pressed. */
  isAmbiguous: boolean
  /** The result of `describeState` when the press reached its node. */
  stateOnArrival?: string
  /** In a self-paced round, whether the page then called the answer wrong. */
  wasCalledWrong?: boolean
}

export interface WitnessedRound {
  recording: Recording
  /** How long each press took to reach its node. */
  transitMs: SimMs
  /** By the fact of the action. */
  presses: ReadonlyMap<FactNo, SeenPress>
  looks: readonly Sight[]
  /** What the server, the solo page or the grading of homework stores for each student, by node. */
  stored: ReadonlyMap<NodeId, { moves: MoveCounts; answers: StoredAnswers | null | undefined }>
}

/** Returns the words of a card and of its options. */
export const describeCard = (situation: Situation | null, isUnguided: boolean): string =>
  JSON.stringify(
    situation && [
      isUnguided ? (situation.subject ?? situation.facts) : [situation.facts, situation.rule],
      situation.options.map(({ id, label, note }) => [id, label, note]),
    ],
  )

export const describeState = ({ disk, memory }: Self): string => JSON.stringify([disk, memory])

export const describeBoard = (mission: Mission, self: Self, situation: Situation | null, isUnguided: boolean): string =>
  JSON.stringify(mission.play.board(self, { size: COMPACT_BOARD, situation, explored: {}, names: {}, isUnguided }))

/** Returns the choices that the seed makes for a round: its stage, role, start position and help level. */
function variantOf(mission: Mission, setting: Setting, seed: number): DecisionCardRoundOptions {
  const pick = <T>(choices: readonly T[], period = 1): T => choices[Math.floor(seed / period) % choices.length]!
  if (setting === 'homework') {
    const role = pick([undefined, ...Object.keys(mission.lesson.roles ?? {})])
    return { seed, homework: { level: pick(['L2', 'L2', 'L2', 'L1', 'L0'] as const), ...(role && { role }) } }
  }
  const stage = pick(['guided', 'unguided'] as const, 2)
  const position = seed % 5 === 0 ? pick([...Object.keys(mission.setup.positions ?? {})], 5) : undefined
  if (setting === 'solo')
    return { seed, stage, isSolo: true, isSelfPaced: seed % 7 !== 0, ...(position && { position }) }
  if (position !== undefined) return { seed, stage, position }
  return seed % 7 === 0 ? { seed, level: pick(['L0', 'L1'] as const, 7) } : classRound(mission, stage, seed)
}

/**
 * Returns the options of a messy round. The students are slow and often wrong. Outside homework, a partition, a crash,
 * a pause and a slow node overlap. In a class, one student stops for a while, and another is replaced first by a bot
 * with a misconception and then by a latecomer.
 */
function messyOptionsOf(mission: Mission, setting: Setting, seed: number): DecisionCardRoundOptions {
  const variant = variantOf(mission, setting, seed)
  const { durationMs, nodes, playedBy } = settingsOf(mission, variant)
  const at = (percent: number): SimMs => Math.round((durationMs * percent) / 100)
  const seats = playedBy.flatMap((player, seat) => (player === 'student' ? seat : []))
  const seatAfter = (offset: number): number => seats[(seed + offset) % seats.length]!
  const nodeAfter = (offset: number): NodeId => NODE_IDS[seatAfter(offset)]!
  const isClass = seats.length > 1
  const strategy: Strategy = turn => {
    if (isClass && turn.self.id === nodeAfter(1) && turn.atMs > at(70) && turn.atMs < at(85)) return null
    if (turn.draw(100) >= WRONG_PERCENTS[seed % WRONG_PERCENTS.length]!) return answerCorrectly(turn)
    // The other answers include those that are allowed, but that no rule would give.
    const answers = turn.situation.options.flatMap(option => judgeOption(turn, option))
    const wrong = turn.draw(4) === 0 ? answers : answers.filter(({ mistake }) => mistake)
    return wrong[turn.draw(Math.max(1, wrong.length))]?.answer ?? answerCorrectly(turn)
  }
  const options = { ...variant, strategy, paceMs: PACE_MS, withdrawPercent: 40, pressesWhilePaused: true }
  if (setting === 'homework') return options
  const from = 15 + 5 * (seed % 7)
  const [belief = null] = Object.keys(mission.protocol.misconceptions).slice(seed % 3)
  const leaver = { kind: 'seat', seat: seatAfter(0) } as const
  return {
    ...options,
    ...(setting === 'distant' && { transitMs: TRANSIT_MS }),
    extraSteps: [
      partitionBetween(at(from), at(from + 10), NODE_IDS[seed % nodes]!),
      faultBetween(at(from + 4), at(from + 9), 'crash', { nodes: [nodeAfter(2)] }),
      faultBetween(at(from + 12), at(from + 16), 'pause', { nodes: [nodeAfter(3)] }),
      faultBetween(at(from + 8), at(from + 30), 'slow-node', { nodes: [nodeAfter(4)], workMs: 300 + 400 * (seed % 4) }),
    ],
    seatChanges: isClass
      ? [
          { ...leaver, atMs: at(25), playedBy: 'bot', reason: 'absent', belief },
          { ...leaver, atMs: at(45), playedBy: 'student', reason: 'latecomer', belief: null },
        ]
      : [],
  }
}

function storedByServer({ header, entries }: Recording): WitnessedRound['stored'] {
  const ignore = (): void => undefined
  const events = { fact: ignore, entry: ignore, due: ignore }
  const { cluster, steps } = Cluster.restore(0, header, entries, 1, NO_FAULT_PLAN, events)
  runToCompletion(steps)
  const { seats } = cloneJson(cluster.finalMetrics())
  return new Map(seats.flatMap(({ node, moves, answers }) => (moves === null ? [] : [[node, { moves, answers }]])))
}

function storedByGrading(mission: Mission, options: DecisionCardRoundOptions, recording: Recording) {
  const setup = { ...soloOptionsOfStage(mission, HOMEWORK_STAGE), ...options.homework }
  const round = homeworkRoundOf(mission, setup, options.seed)
  const graded = runToCompletion(replayAttemptInSteps(mission, round, extractMoves(mission, recording)))
  if (!graded.ok) fail(`the homework was refused: ${JSON.stringify(graded.refusal)}`)
  const { moves, answers } = cloneJson(graded.outcome.result)
  // A replay of homework opens the recording that the grading made.
  const stored = new Map([[NODE_IDS[studentSeatOf(mission)]!, { moves, answers }]])
  return { recording: graded.outcome.recording, stored }
}

function storedByPage(live: ResultWatcher): WitnessedRound['stored'] {
  const { node, seat } = live.quality.result()[0] ?? fail('a solo round has a student')
  return new Map([[node, { moves: live.studentScore(seat)!.moves, answers: live.storedAnswers(seat) }]])
}

/** Plays a messy round. The seed also selects its variant: one in five has a start position, if the mission has any. */
export function playWitnessedRound(mission: Mission, setting: Setting, seed: number): WitnessedRound {
  const options = messyOptionsOf(mission, setting, seed)
  const settings = settingsOf(mission, options)
  const presses = new Map<FactNo, SeenPress>()
  const looks: Sight[] = []
  /** The presses that each node has received and not yet performed, oldest first. */
  const waiting = new Map<NodeId | null, SeenPress[]>(NODE_IDS.map(node => [node, []]))
  let lastPress: SeenPress | undefined
  let live: ResultWatcher | undefined
  let lookCount = 0

  function sightOf({ atMs, self, card, pacing }: Page, situation: Situation | null): Sight {
    const isUnguided = !showsRules(settings.stage, pacing)
    const visible = withoutHiddenFields(cloneJson(self), mission.protocol.hiddenFields)
    const board = describeBoard(mission, visible, card.boardSituation, isUnguided)
    return {
      node: self.id,
      atMs,
      key: situation?.key ?? null,
      isUnguided,
      card: describeCard(situation, isUnguided),
      board,
    }
  }

  const recording = playDecisionCards(mission, {
    ...options,
    onPage(page) {
      if (lookCount++ % LOOKS_PER_NOTE === 0) looks.push(sightOf(page, page.card.boardSituation))
    },
    onPress(page, action, optionIds) {
      const { situation } = page.card
      const isAboutEarlierRevision = isCardNote(action) && situation !== null && !isNoteAbout(action, situation)
      const isWrongNow =
        situation !== null && action.kind !== WARNED_KIND && judgeAnswer(mission, page.self, situation, action) !== null
      const isAmbiguous =
        situationsOf(mission, settings.level, page.self).filter(card => offersAction(card, action)).length > 1
      const press: SeenPress = {
        ...sightOf(page, situation),
        optionIds,
        isAboutEarlierRevision,
        isWrongNow,
        isAmbiguous,
      }
      lastPress = press
      return self => {
        press.stateOnArrival = describeState(self)
        waiting.get(press.node)?.push(press)
      }
    },
    onVerdict({ mistake }) {
      if (lastPress !== undefined) lastPress.wasCalledWrong = mistake !== null
    },
    onFact(fact, sim) {
      if (setting === 'solo') (live ??= watchResult(mission, { seed, settings }, () => sim)).onFact(fact)
      const own = waiting.get(fact.node) ?? []
      if (fact.kind === 'crashed') own.length = 0
      if (fact.kind === 'refused') own.shift()
      if (fact.kind !== 'acted' || fact.rule !== null || fact.isAutomatic) return
      const press = own.shift()
      if (press !== undefined) presses.set(fact.n, press)
    },
  })
  const seen = { presses, looks, transitMs: options.transitMs ?? 0 }
  if (setting === 'homework') return { ...seen, ...storedByGrading(mission, options, recording) }
  return { ...seen, recording, stored: live === undefined ? storedByServer(recording) : storedByPage(live) }
}
