// The built-in lesson plans. The first lesson and the mission lessons have one shape: break a puzzle, practise, play a
// guided round, discuss the cause of a violation, learn the concept, play unguided, compare, and end with a challenge,
// a final round or another puzzle. A topic without a mission has a short lesson. The concepts lecture covers many ideas
// in one hour, with one round.

import { LESSON_FORMAT, SCREENS_MISSION_IDS } from '../../classroom/lesson/plan.ts'
import type { Cue, LessonPlan, LessonStep, LateCuePolicy } from '../../classroom/lesson/plan.ts'
import { ROUND_MINUTES_DEFAULT } from '../../classroom/round-length.ts'
import { RESULT_PARTS, SCREENS_PARTS } from '../../classroom/lesson/slides.ts'
import type { ResultPart } from '../../classroom/lesson/slides.ts'
import { fail } from '../../sim/model/assert.ts'
import type { ConceptCardId } from '../cards/ids.ts'
import type { SheetId } from '../sheets/ids.ts'
import { findTopic } from '../topics.ts'
import type { Topic } from '../topics.ts'
import { resolveCue } from './cues.ts'
import { PUZZLE_MINUTES } from './puzzle-step.ts'
import { onePartition } from './ready-faults.ts'

const topicOf = (id: string): Topic => findTopic(id) ?? fail(`there is no topic ${id}`)

const step = (kind: LessonStep['kind'], minutes: number, ...cues: Cue[]): LessonStep => ({ kind, minutes, cues })
const whenLate = (how: LateCuePolicy, cue: Cue): Cue => ({ ...cue, late: how })
const card = (id: ConceptCardId): Cue => ({ kind: 'card', card: id })
const votedCard = (id: ConceptCardId): Cue => ({ kind: 'card', card: id, isVoted: true })
const optionalCard = (id: ConceptCardId): Cue => whenLate('skip', card(id))
const sheet = (id: SheetId, minutes: number, question?: number): Cue => ({
  kind: 'sheet',
  sheet: id,
  minutes,
  ...(question === undefined ? {} : { question }),
})
const result = (part: ResultPart): Cue => ({ kind: 'result', part })
const home = (...sheets: SheetId[]): Cue => ({ kind: 'home', sheets })
const puzzleCue = (puzzle: string): Cue => ({ kind: 'puzzle', puzzle })
const puzzleStep = (puzzle: string): LessonStep => step('puzzle', PUZZLE_MINUTES, puzzleCue(puzzle))

/** The step Compare screens, which belongs straight after a round. */
export const screensStep = step('screens', 1.5, ...SCREENS_PARTS.map((part): Cue => ({ kind: 'screens', part })))

/** The lengths that differ between lessons. `round` is that of both card rounds: the stages' `classMinutes`. */
type LessonMinutes = Record<'orient' | 'practice' | 'round' | 'debrief' | 'concepts' | 'compare', number>

const MINUTES_DEFAULT: LessonMinutes = {
  orient: 2,
  practice: 2,
  round: ROUND_MINUTES_DEFAULT,
  debrief: 6,
  concepts: 3,
  compare: 4,
}
// Shorter rounds leave more time for choosing tables, for the debrief, and for the briefing that ends the concepts.
const THREE_MINUTE_ROUNDS: LessonMinutes = { ...MINUTES_DEFAULT, round: 3, orient: 3, concepts: 4, debrief: 8 }
// Quorums has a shorter debrief, which leaves time for its second puzzle.
const QUORUMS_MINUTES: LessonMinutes = { ...MINUTES_DEFAULT, round: 4, debrief: 5 }

/** Takes the time for Compare screens from the two discussions of results. */
const withScreens = (minutes: LessonMinutes): LessonMinutes => ({
  ...minutes,
  debrief: minutes.debrief + 1 - screensStep.minutes,
  compare: minutes.compare - 1,
})

const TWO_PUZZLES_MINUTES = 8

/** Returns the steps up to the first debrief. The step of round 1 has an extra minute, for its paused vote. */
const untilFirstDebrief = (
  { id, lessonPuzzle, secondLessonPuzzle }: Topic,
  minutes: Omit<LessonMinutes, 'concepts' | 'compare'>,
): LessonStep[] => [
  step('orient', minutes.orient, { kind: 'code' }),
  secondLessonPuzzle === undefined
    ? puzzleStep(lessonPuzzle)
    : step('puzzle', TWO_PUZZLES_MINUTES, puzzleCue(lessonPuzzle), puzzleCue(secondLessonPuzzle)),
  step('brief', 1, { kind: 'rules' }),
  step('practice', minutes.practice, { kind: 'round', minutes: minutes.practice, isPractice: true }),
  step('play', minutes.round + 1, { kind: 'round', minutes: minutes.round, isVoted: true }),
  ...(SCREENS_MISSION_IDS.includes(id) ? [screensStep] : []),
  step('debrief', minutes.debrief, ...RESULT_PARTS.map(result)),
]

const unguidedStep = (minutes: number): LessonStep =>
  step('play', minutes, { kind: 'round', minutes, stage: 'unguided' })

const FINAL_STEP_MINUTES = 7

/** Returns the topic's ending. It follows the worksheet, which asks about the decisions of the latest round. */
function finalStep(missionId: string): LessonStep {
  const stored = whenLate('skip', { kind: 'round', minutes: 5, stage: 'challenge' })
  const cue = resolveCue({ mission: { missionId } }, stored)
  if (cue.kind === 'challenge') return step('challenge', FINAL_STEP_MINUTES, stored)
  if (cue.kind === 'puzzle') return step('puzzle', FINAL_STEP_MINUTES, cue)
  return step('play', FINAL_STEP_MINUTES, cue, ...RESULT_PARTS.map(part => whenLate('skip', result(part))))
}

/** The first hour of a course. */
export const firstLesson: LessonPlan = {
  format: LESSON_FORMAT,
  ready: 'first',
  mission: { missionId: 'quorum-store' },
  steps: [
    ...untilFirstDebrief(topicOf('quorum-store'), { orient: 4, practice: 3, round: 4, debrief: 7.5 }),
    step('concepts', 6, optionalCard('silence'), card('quorum'), { kind: 'rules' }),
    unguidedStep(4),
    step('compare', 4, result('chart'), card('cap')),
    step('worksheet', 6, whenLate('skip', sheet('partition-table', 6))),
    finalStep('quorum-store'),
    step('slack', 3, { kind: 'mistakes' }, home('reflection')),
  ],
}

/** Where a lesson differs from its topic's row. It may borrow the cards of other topics. */
interface LessonContents {
  /** One card between the rounds, one after the comparison, and optionally one before the close. */
  cards?: readonly ConceptCardId[]
  /** The number of the worksheet question to use. */
  question?: number
  minutes?: LessonMinutes
}

const CONTENTS: { readonly [missionId: string]: LessonContents } = {
  'quorum-store': { cards: ['quorum', 'replication-sharding'], minutes: withScreens(QUORUMS_MINUTES) },
  heartbeat: { cards: ['slow-or-dead', 'measure-first'], minutes: withScreens(THREE_MINUTE_ROUNDS) },
  'logical-clocks': { cards: ['vectors', 'dynamo'], minutes: THREE_MINUTE_ROUNDS },
  cap: { cards: ['cap', 'ladder'], question: 3 },
  crdt: { cards: ['or-set', 'crdt', 'ladder'], question: 3 },
  election: { cards: ['silence', 'lease', 'loop'], minutes: withScreens(MINUTES_DEFAULT) },
  lease: { cards: ['fencing', 'compared', 'truetime'], question: 2 },
  'exactly-once': { question: 4 },
  sharding: { cards: ['copy-or-split', 'crdt'] },
  'latency-budget': { cards: ['tail', 'circuit-breaker'] },
  'replicated-log': { cards: ['raft', 'ladder', 'idempotency'], question: 5 },
  byzantine: { cards: ['byzantine', 'failures'] },
  paxos: { cards: ['paxos', 'quorum', 'compared'], question: 1 },
  truetime: { cards: ['truetime', 'snapshots', 'clocks'] },
}

/** Returns a mission's lesson of 50 minutes. */
export function missionLesson(missionId: string): LessonPlan {
  const topic = topicOf(missionId)
  const { cards = topic.cards, question, minutes = MINUTES_DEFAULT } = CONTENTS[missionId] ?? {}
  const lab = topic.hasLab ? [whenLate('skip', { kind: 'lab' })] : []
  return {
    format: LESSON_FORMAT,
    ready: 'mission',
    mission: { missionId },
    steps: [
      ...untilFirstDebrief(topic, minutes),
      step('concepts', minutes.concepts, ...cards.slice(0, 1).map(card), { kind: 'rules' }),
      unguidedStep(minutes.round),
      step('compare', minutes.compare, result('chart'), ...cards.slice(1, 2).map(optionalCard), ...lab),
      step('worksheet', 6, whenLate('skip', sheet(topic.sheet ?? 'reflection', 6, question))),
      finalStep(missionId),
      step('slack', 3, ...cards.slice(2).map(optionalCard), { kind: 'mistakes' }, home()),
    ],
  }
}

/** Returns a lesson without a round: a topic's puzzles, and a vote on each of its cards. */
const shortLesson = ({ id, lessonPuzzle, laterLessonPuzzles = [], cards }: Topic): LessonPlan => ({
  format: LESSON_FORMAT,
  ready: 'short',
  mission: { missionId: id },
  steps: [
    step('orient', 2, { kind: 'code' }),
    ...[lessonPuzzle, ...laterLessonPuzzles].map(puzzleStep),
    ...cards.map(cardId => step('concepts', 6, votedCard(cardId))),
    step('slack', 2, home()),
  ],
})

/** Returns a topic's ready lesson. */
export const topicLesson = (topic: Topic): LessonPlan =>
  topic.hasMission ? missionLesson(topic.id) : shortLesson(topic)

/** Like `topicLesson`, but the course begins with the first lesson. */
export const lessonOfClass = (topic: Topic): LessonPlan =>
  topic.id === firstLesson.mission.missionId ? firstLesson : topicLesson(topic)

/** A lecture on replication, sharding, clocks and failures. */
export const conceptsLecture: LessonPlan = {
  format: LESSON_FORMAT,
  ready: 'lesson',
  mission: { missionId: 'quorum-store' },
  steps: [
    step('orient', 5, { kind: 'code' }, optionalCard('definition')),
    step(
      'concepts',
      10,
      whenLate('skip', votedCard('illusions')),
      votedCard('silence'),
      votedCard('replication-sharding'),
      votedCard('quorum'),
    ),
    step('play', 5, { kind: 'round', minutes: 4, faults: { plan: onePartition } }),
    step('debrief', 4, ...RESULT_PARTS.map(result)),
    step('worksheet', 5, whenLate('short', sheet('partition-table', 5))),
    step(
      'concepts',
      14,
      card('clocks'),
      card('lamport'),
      optionalCard('vectors'),
      card('failures'),
      card('slow-or-dead'),
    ),
    step('discuss', 8, card('cap'), optionalCard('degrade'), { kind: 'blank' }),
    step('close', 5, whenLate('short', { kind: 'sentences' }), sheet('reflection', 3)),
    step(
      'slack',
      4,
      whenLate('skip', { kind: 'terms' }),
      { kind: 'mistakes' },
      home('time-budget', 'explain', 'reflection'),
    ),
  ],
}
