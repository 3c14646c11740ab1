// The lesson plan, the position in it and the current slide are stored in the class record, so that all screens agree,
// including after a restart. Each key press of the instructor is a single change of that record, even if it also sets
// up a round.

import { startBriefing, configureRound } from '../../classroom/class-phases.ts'
import { chooseFaults } from '../../classroom/class-faults.ts'
import { rejectChange, acceptChange } from '../../classroom/class-record.ts'
import type { ClassChange, ClassRecord } from '../../classroom/class-record.ts'
import { isPracticeRound, roundNumberOf } from '../../classroom/practice.ts'
import { formatOccasion, itemKey } from '../../wire/work.ts'
import { openQuestion } from '../../classroom/questions/questions.ts'
import type {
  CueOrigins,
  QuestionCue,
  CuePosition,
  ResolvedCue,
  RoundCue,
  RunningLesson,
  LessonPlan,
} from '../../classroom/lesson/plan.ts'
import { botSetupOf } from '../../classroom/lesson/plan.ts'
import { findInvalidField } from '../../classroom/bot-setup.ts'
import { SUMMARY_SENTENCE_COUNT } from '../../classroom/lesson/slides.ts'
import type { Slide } from '../../classroom/lesson/slides.ts'
import { countedSummariesOf, withProjectedStory } from '../../classroom/round-results.ts'
import { isRoundTooShort } from '../../classroom/stored-results.ts'
import { lessonTrends } from '../mistakes/trends.ts'
import { openChallenge } from './challenge-step.ts'
import {
  cuesOf,
  cueAt,
  earlierRoundsOf,
  isAtQuestion,
  isResultWithoutRound,
  isSameCue,
  isSkipped,
  cuePositionsFrom,
  cuePositionsOf,
  isPracticeNext,
  reviewsRound,
  roundCueAt,
  nextUnplayedRound,
  ownMaterialOf,
  shortenedCueMinutes,
  wasPlayed,
} from './cues.ts'
import { withoutContinuedNotes } from '../markup/notes.ts'
import { endLesson, lessonsOf } from './ending.ts'
import { findUnknownIdInPlan, findUnknownId } from './unknown-ids.ts'
import type { ServerError } from '../../wire/errors.ts'
import { findMission } from '../../sim/model/missions-by-id.ts'
import type { MissionsById } from '../../sim/model/missions-by-id.ts'
import { faultsOfRound, scheduleRounds, setupOfRound } from './round-setup.ts'
import {
  currentFaultsOf,
  missionIdAt,
  missionIdOfRound,
  missionIdsOf,
  roundOfCue,
  shortLessonTopicOf,
} from './rounds.ts'

/** `connected` holds the ids of the connected students. `nowMs` is Unix ms on the server's clock. */
export interface LessonContext {
  missions: MissionsById
  connected: readonly string[]
  nowMs: number
}

const ROUND_IN_PROGRESS: ServerError = { code: 'round-in-progress' }
const NO_LESSON: ServerError = { code: 'no-session-plan' }
const NO_CUE: ServerError = { code: 'step-not-found' }
const UNKNOWN_ID: ServerError = { code: 'content-not-found' }

/** Number of summary sentences shown when time is short. */
const SENTENCE_COUNT_SHORT = 2

/** Records that a worksheet is assigned after the latest round. An older class keeps no such list. */
function withAssignedSheet(record: ClassRecord, name: string): ClassRecord {
  const { assignedSheets } = record
  const key = itemKey({ kind: 'sheet', name, occasion: formatOccasion({ round: roundNumberOf(record, record.round) }) })
  if (assignedSheets === undefined || assignedSheets.includes(key)) return record
  return { ...record, assignedSheets: [...assignedSheets, key] }
}

/** Shows a slide between rounds, and ends any blanking. Null clears it. */
export function showSlide(record: ClassRecord, slide: Slide | null, nowMs: number): ClassChange {
  const { shown: _before, isProjectorBlank: _blank, ...rest } = record
  if (slide === null) return acceptChange(rest)
  if (record.phase === 'round') return rejectChange(ROUND_IN_PROGRESS)
  if (findUnknownId(slide) !== null) return rejectChange(UNKNOWN_ID)
  if (slide.kind === 'sheet')
    return acceptChange({ ...withAssignedSheet(rest, slide.sheet), shown: { slide, sinceMs: nowMs } })
  const { playing } = record
  const story = slide.kind === 'result' ? (slide.story ?? playing?.chosenStory) : undefined
  if (slide.kind !== 'result' || story === undefined || playing === null)
    return acceptChange({ ...rest, shown: { slide, sinceMs: nowMs } })
  const shown = { slide: { ...slide, story }, sinceMs: nowMs }
  const changed = { ...rest, playing: { ...playing, chosenStory: story }, shown }
  // Beside the chart, only the instructor sees the story.
  return acceptChange(slide.part === 'chart' ? changed : withProjectedStory(changed, story))
}

/** Like `showSlide`, but a challenge is also opened for the connected students. */
export function presentSlide(record: ClassRecord, slide: Slide | null, context: LessonContext): ClassChange {
  const change = showSlide(record, slide, context.nowMs)
  return change.ok && slide?.kind === 'challenge' ? openChallenge(change.record, slide.missionId, context) : change
}

/** Blanks or restores the projector view. */
export function blankProjector({ isProjectorBlank: _before, ...record }: ClassRecord, isOn: boolean): ClassChange {
  return acceptChange(isOn ? { ...record, isProjectorBlank: true } : record)
}

/**
 * Starts a session at its first cue. A round in progress counts as its first round after the practice. A null plan ends
 * the session.
 */
export function beginLesson(record: ClassRecord, plan: LessonPlan | null, context: LessonContext): ClassChange {
  const { missions, nowMs } = context
  if (plan === null) return acceptChange(endLesson(missions, record))
  const error = validateLessonPlan(missions, record, plan)
  if (error !== null) return rejectChange(error)
  const firstRound = cuePositionsOf(plan).find(at => {
    const cue = roundCueAt(plan, at)
    return cue !== undefined && cue.isPractice !== true
  })
  const isPlayingForResult = record.phase === 'round' && !isPracticeRound(record, record.round)
  const position = isPlayingForResult && firstRound !== undefined ? firstRound : { step: 0, cue: 0 }
  const lastSynced = { round: record.round, isPlaying: false }
  const earlierRounds = roundNumberOf(record, record.round) - Number(isPlayingForResult)
  const { puzzleWins: _wins, challenge: _challenge, ...cleared } = withoutPreparedQuestion(record)
  const started = {
    ...(cueAt(plan, position)?.kind === 'code' ? openLobby(missions, cleared, plan) : cleared),
    lessons: lessonsOf(record, earlierRounds),
    session: {
      plan,
      at: position,
      beganMs: nowMs,
      earlierRounds,
      sinceMs: nowMs,
      shortened: [],
      played: [],
      seen: lastSynced,
    },
  }
  return record.phase === 'round'
    ? acceptChange(syncLesson(missions, started, nowMs))
    : goToCue(started, position, context)
}

/**
 * Prepares the step in which students join. It leaves an earlier debrief, and announces the first round's mission, and
 * its cluster size if it has its own.
 */
function openLobby(missions: MissionsById, record: ClassRecord, plan: LessonPlan): ClassRecord {
  if (shortLessonTopicOf(plan) !== null) return endLesson(missions, record)
  const idle = record.phase === 'debrief' ? endLesson(missions, record) : record
  const first = roundOfCue(plan, { step: 0, cue: 0 })
  const missionId = missionIdOfRound(plan, first)
  const clusterSize = first?.clusterSize
  const isAnnounced = idle.setup.missionId === missionId && [undefined, idle.setup.clusterSize].includes(clusterSize)
  if (isAnnounced) return idle
  const configured = configureCue(missions, idle, plan, { missionId, ...(clusterSize && { clusterSize }) })
  return configured.ok ? configured.record : idle
}

/**
 * Replaces the plan of the running session. The position, the played rounds and the shortened steps follow their cues.
 * If the current cue was removed, the position is the closest earlier one that remains. The screens change only if the
 * current cue, the briefed round or the round that the lobby announces did.
 */
export function editLesson(
  record: ClassRecord,
  { plan, origins }: { plan: LessonPlan; origins: CueOrigins },
  context: LessonContext,
): ClassChange {
  const before = record.session
  if (before === undefined) return rejectChange(NO_LESSON)
  const error = validateLessonPlan(context.missions, record, plan)
  if (error !== null) return rejectChange(error)
  const oldPositions = cuePositionsOf(before.plan)
  const byOrigin = new Map(cuePositionsOf(plan).map((position, index) => [origins[index], position]))
  const follow = (isWanted: (old: CuePosition, index: number) => boolean): CuePosition[] =>
    oldPositions.flatMap((old, index) => (isWanted(old, index) ? (byOrigin.get(index) ?? []) : []))
  const currentIndex = oldPositions.findIndex(old => isSameCue(old, before.at))
  const shortenedCues = follow(
    old => before.shortened.includes(old.step) && cueAt(before.plan, old)?.late !== undefined,
  )
  const session = {
    ...before,
    plan,
    at: follow((_, index) => index <= currentIndex).at(-1) ?? { step: 0, cue: 0 },
    played: before.played.flatMap(round => follow(old => isSameCue(old, round))),
    repeating: follow(old => before.repeating !== undefined && isSameCue(old, before.repeating))[0],
    shortened: [...new Set(shortenedCues.map(({ step }) => step))],
  }
  const isBriefing = record.phase === 'briefing' && record.shown === undefined
  const onScreens = (running: RunningLesson): string =>
    JSON.stringify([
      cueAt(running.plan, running.at),
      ['demo', 'challenge'].includes(cueAt(running.plan, running.at)?.kind ?? '') &&
        missionIdAt(running.plan, running.at),
      isBriefing && [running.plan.mission, roundCueAt(running.plan, nextUnplayedRound(running, running.at))],
    ])
  const isJoining = record.phase === 'lobby' && cueAt(plan, session.at)?.kind === 'code'
  const announced = isJoining && shortLessonTopicOf(plan) === null ? openLobby(context.missions, record, plan) : record
  return record.phase === 'round' || onScreens(session) === onScreens(before)
    ? acceptChange({ ...announced, session })
    : goToCue({ ...withoutPreparedQuestion(announced), session }, session.at, context)
}

/** Removes the question from all screens if it belongs to the current cue. */
function withoutPreparedQuestion(record: ClassRecord): ClassRecord {
  const { question: _question, ...rest } = record
  const isOfCue =
    record.question?.puzzle !== undefined || (record.session !== undefined && isAtQuestion(record.session))
  return record.phase !== 'round' && isOfCue ? rest : record
}

/** Opens the vote on a prepared question, in place of any other. */
function askPrepared(
  { question: _before, ...record }: ClassRecord,
  { text, options, right }: QuestionCue,
): ClassChange {
  return openQuestion(record, { n: (record.questions ?? 0) + 1, text, options, ...(right && { right }) })
}

/** Sets the class up for a round of a plan. */
function configureCue(
  missions: MissionsById,
  record: ClassRecord,
  plan: LessonPlan,
  round: Partial<RoundCue>,
): ClassChange {
  const mission = findMission(missions, missionIdOfRound(plan, round))
  if (mission === undefined) return rejectChange({ code: 'mission-not-found' })
  return configureRound(missions, record, setupOfRound(mission, plan, round, record.setup))
}

/**
 * Returns why the plan or one of its rounds cannot be played, or null, so that the error appears before the lesson and
 * not during it.
 */
function validateLessonPlan(missions: MissionsById, record: ClassRecord, plan: LessonPlan): ServerError | null {
  if (findUnknownIdInPlan(plan) !== null) return UNKNOWN_ID
  for (const cue of cuesOf(plan)) {
    if (cue.kind !== 'demo' || cue.bots === undefined) continue
    const played = findMission(missions, cue.bots.missionId)
    if (played === undefined || findInvalidField(played, cue.bots) !== null) return UNKNOWN_ID
  }
  if (shortLessonTopicOf(plan) !== null) return record.phase === 'round' ? ROUND_IN_PROGRESS : null
  if (missionIdsOf(plan).some(id => findMission(missions, id) === undefined)) return { code: 'mission-not-found' }
  for (const { at, unplayable } of scheduleRounds(missions, plan, record.setup))
    if (unplayable !== null) return { code: 'step-not-playable', step: at.step + 1, setting: unplayable }
  return null
}

const movedTo = (running: RunningLesson, position: CuePosition, nowMs: number): RunningLesson => ({
  ...running,
  at: position,
  sinceMs: position.step === running.at.step ? running.sinceMs : nowMs,
})

/** Moves to a cue between rounds and performs it: shows its slide, asks its question, or briefs its round. */
export function goToCue(record: ClassRecord, position: CuePosition, context: LessonContext): ClassChange {
  const { missions, connected, nowMs } = context
  if (record.session === undefined) return rejectChange(NO_LESSON)
  if (record.phase === 'round') return rejectChange(ROUND_IN_PROGRESS)
  const cue = cueAt(record.session.plan, position)
  // An instructor who selects a skipped Compare screens gets both of its parts.
  const session = {
    ...movedTo(record.session, position, nowMs),
    ...(cue?.kind === 'screens' && { skipsScreens: false }),
  }
  const moved = { ...withoutPreparedQuestion(record), session }
  if (cue === undefined) return rejectChange(NO_CUE)
  const [next] = isResultWithoutRound(session.plan, position) ? cuePositionsFrom(session, position, 1) : []
  if (next !== undefined) return goToCue(record, next, context)
  const round = nextUnplayedRound(session, position)
  // Paging back through a finished round leaves its results on all screens.
  const isOver =
    cue.kind === 'round'
      ? wasPlayed(session, position)
      : cuePositionsFrom(session, position, 1).some(later => wasPlayed(session, later))
  if ((cue.kind === 'rules' || cue.kind === 'round') && !isOver)
    return briefRound(missions, moved, session, round, connected)
  const change = presentSlide(moved, slideOf(record, session, cue), context)
  return change.ok && cue.kind === 'question' ? askPrepared(change.record, cue) : change
}

/** Returns to the briefing of the session's latest round, so that the class plays it again. */
export function repeatRound(record: ClassRecord, context: LessonContext): ClassChange {
  if (record.session === undefined) return rejectChange(NO_LESSON)
  const repeating = record.session.played.at(-1)
  if (repeating === undefined) return rejectChange(NO_CUE)
  return goToCue({ ...record, session: { ...record.session, repeating } }, repeating, context)
}

function slideOf(record: ClassRecord, running: RunningLesson, cue: ResolvedCue): Slide | null {
  const { late, ...slide } = cue
  const isShort = late === 'short' && running.shortened.includes(running.at.step)
  switch (slide.kind) {
    case 'rules':
    case 'round':
    case 'lab':
      return null
    case 'card':
      return { kind: 'card', card: slide.card }
    case 'text': {
      const { plan, at } = running
      const slides = ownMaterialOf(plan).filter(other => other.kind === 'text')
      const index = cuePositionsOf(plan)
        .filter(position => cueAt(plan, position)?.kind === 'text')
        .findIndex(position => isSameCue(position, at))
      return { kind: 'text', ...withoutContinuedNotes(slides, index) }
    }
    case 'question':
      // Every page receives the slide, so it must not hold the right answer.
      return { kind: 'text', title: slide.text, markdown: '' }
    case 'demo':
      return { kind: 'demo', missionId: botSetupOf(slide, missionIdAt(running.plan, running.at)).missionId }
    case 'challenge':
      return { kind: 'challenge', missionId: missionIdAt(running.plan, running.at) }
    case 'sentences':
      return { kind: 'sentences', count: isShort ? SENTENCE_COUNT_SHORT : SUMMARY_SENTENCE_COUNT }
    case 'sheet':
      return isShort ? { ...slide, minutes: shortenedCueMinutes(slide) } : slide
    case 'mistakes':
      return mistakesSlideOf(record, running)
    case 'home':
      return { kind: 'home' }
    default:
      return slide
  }
}

function mistakesSlideOf(record: ClassRecord, running: RunningLesson): Slide {
  const earlierRounds = earlierRoundsOf(running, roundNumberOf(record, record.round))
  const summaries = countedSummariesOf(record).filter(({ round }) => round > earlierRounds)
  return { kind: 'mistakes', trends: lessonTrends(summaries) }
}

/** Computes the slide of the lesson's mistakes again if it is shown, after a change of the rounds that count. */
export function refreshMistakesSlide(record: ClassRecord): ClassRecord {
  const { session, shown } = record
  if (session === undefined || shown?.slide.kind !== 'mistakes') return record
  return { ...record, shown: { ...shown, slide: mistakesSlideOf(record, session) } }
}

/** Sets up a round of the plan and starts its briefing. */
function briefRound(
  missions: MissionsById,
  record: ClassRecord,
  running: RunningLesson,
  cuePosition: CuePosition | undefined,
  connected: readonly string[],
): ClassChange {
  const { plan, at, shortened } = running
  const round = roundCueAt(plan, cuePosition) ?? { missionId: missionIdAt(plan, at), faults: currentFaultsOf(running) }
  const isShort = 'minutes' in round && round.late === 'short' && shortened.some(step => step === cuePosition?.step)
  const timed = isShort ? { ...round, minutes: shortenedCueMinutes(round) } : round
  const configured = configureCue(missions, record, plan, timed)
  if (!configured.ok) return configured
  const { clusterSize, position: startPosition } = configured.record.setup
  const planned = chooseFaults(configured.record, faultsOfRound(round, { clusterSize }))
  if (!planned.ok) return planned
  // A class that is already in a briefing retains its seating, which the instructor may have changed.
  return record.phase === 'briefing' &&
    planned.record.clusters[0]?.seats.length === clusterSize &&
    startPosition === record.setup.position
    ? showSlide({ ...planned.record, phase: 'briefing' }, null, 0)
    : startBriefing(missions, planned.record, connected)
}

/** Shortens a step as its plan specifies, or undoes that. The current slide is updated immediately. */
export function shortenStep(record: ClassRecord, step: number, isOn: boolean, context: LessonContext): ClassChange {
  if (record.session === undefined) return rejectChange(NO_LESSON)
  if (record.session.plan.steps[step] === undefined) return rejectChange(NO_CUE)
  const others = record.session.shortened.filter(index => index !== step)
  const session = { ...record.session, shortened: isOn ? [...others, step] : others }
  const changed = { ...record, session }
  const { at: position, plan } = session
  if (record.phase === 'round' || position.step !== step || cueAt(plan, position)?.late === undefined)
    return acceptChange(changed)
  if (isSkipped(session, position))
    return goToCue(changed, cuePositionsFrom(session, position, 1)[0] ?? position, context)
  // A worksheet in progress retains its start time.
  return goToCue(changed, position, { ...context, nowMs: record.shown?.sinceMs ?? context.nowMs })
}

/**
 * Notes whether the latest round leaves Compare screens without a question: the class has seen its faults on the
 * projector, or it ended too early.
 */
function syncScreens(record: ClassRecord): ClassRecord {
  const { session, round, phase, projectorHidesFaults = true } = record
  if (session === undefined || (phase !== 'round' && !session.seen.isPlaying)) return record
  const { skipsScreens: before = false } = session
  const results = record.results?.find(stored => stored.round === roundNumberOf(record, round))
  const skipsScreens =
    (before && session.seen.round === round) ||
    (phase === 'round' ? !projectorHidesFaults : isRoundTooShort(results?.clusters ?? []))
  return skipsScreens === before ? record : { ...record, session: { ...session, skipsScreens } }
}

/**
 * Synchronises the session with the class. Any round that starts counts as the plan's next one, and when it ends, the
 * following result slide or Compare screens is shown. After a practice round, any following cue is. Returns the same
 * record if nothing changed.
 */
export const syncLesson = (missions: MissionsById, record: ClassRecord, nowMs: number): ClassRecord =>
  syncPosition(missions, syncScreens(record), nowMs)

function syncPosition(missions: MissionsById, record: ClassRecord, nowMs: number): ClassRecord {
  const { session, round } = record
  const isPlaying = record.phase === 'round'
  if (session === undefined || (session.seen.round === round && session.seen.isPlaying === isPlaying)) return record
  const running = { ...session, seen: { round, isPlaying } }
  if (isPlaying) {
    const position = nextUnplayedRound(running, running.at)
    const isNewPractice = session.seen.round !== round && isPracticeNext(running)
    return {
      ...record,
      ...(isNewPractice ? { practiceRounds: [...(record.practiceRounds ?? []), round] } : {}),
      session:
        position === undefined
          ? running
          : { ...movedTo(running, position, nowMs), played: [...running.played, position], repeating: undefined },
    }
  }
  const [next] = cuePositionsFrom(running, running.at, 1)
  const last = running.played.at(-1)
  const synced = { ...record, session: running }
  if (last === undefined || !isSameCue(last, running.at) || next === undefined) return synced
  if (!reviewsRound(cueAt(running.plan, next)) && !isPracticeRound(record, round)) return synced
  const seated = record.clusters.flatMap(({ seats }) => seats.filter(student => student !== null))
  const advanced = goToCue(synced, next, { missions, connected: seated, nowMs })
  return advanced.ok ? advanced.record : synced
}
