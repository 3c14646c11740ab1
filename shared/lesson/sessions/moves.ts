// The session plan, the position in it and the current slide are stored in the class record, so that all screens agree,
// including after a restart. Each key press of the instructor is a single change of that record, even if it also sets
// up a round.

import { PLAN_FORMAT } from '../../chaos/plan.ts'
import type { ChaosPlan } from '../../chaos/plan.ts'
import { brief, choosePlan, setUp } from '../../classroom/class-phases.ts'
import { no, yes } from '../../classroom/class-record.ts'
import type { Change, ClassRecord } from '../../classroom/class-record.ts'
import type { Cue, CueAt, RunningSession, SessionFaults, SessionPlan } from '../../classroom/session/plan.ts'
import { SENTENCE_COUNT } from '../../classroom/session/shown.ts'
import type { Slide } from '../../classroom/session/shown.ts'
import { ROUND_MINUTES_DEFAULT } from '../../classroom/round-length.ts'
import { scenarios } from '../../missions/index.ts'
import { findPosition } from '../../sim/model/shown/position.ts'
import type { PlannedFault } from '../../sim/model/plan.ts'
import {
  cueAt,
  isSameCue,
  isSkipped,
  placesFrom,
  roundAhead,
  shortMinutes,
  unfinishedSheets,
  wasPlayed,
} from './cues.ts'
import { unknownIn, unknownOf } from './known.ts'

/** `connected` holds the ids of the connected students. `nowMs` is Unix ms on the server's clock. */
export interface Moment {
  here: readonly string[]
  nowMs: number
}

const PLAYING = 'A round is being played. End it first.'
const NO_SESSION = 'This class follows no session plan.'
const NO_CUE = 'The session plan has no such step.'
const UNKNOWN = 'This server has no such card, sheet or mission.'

/** Number of summary sentences shown when time is short. */
const SENTENCE_COUNT_SHORT = 2

const afterOneMinute = { do: 'fault', atMs: 60_000 } as const
const FAULTS: { readonly [F in Exclude<SessionFaults, 'mission'>]: readonly PlannedFault[] } = {
  cut: [{ ...afterOneMinute, type: 'partition', params: { side: ['half'] }, durationMs: 90_000 }],
  'leader-paused': [
    {
      ...afterOneMinute,
      type: 'pause',
      params: { nodes: ['leader'] },
      durationMs: 45_000,
      when: { kind: 'leader', forMs: 5_000 },
    },
  ],
  none: [],
}

/** Returns the fault plan for a session's rounds, titled with its id. Null means the mission's default. */
const chaosOf = (faults: SessionFaults): ChaosPlan | null =>
  faults === 'mission'
    ? null
    : { format: PLAN_FORMAT, title: faults, scenario: null, seed: null, steps: FAULTS[faults] }

/** Shows a slide between rounds. Null clears it. */
export function show(record: ClassRecord, slide: Slide | null, nowMs: number): Change {
  const { shown: _before, ...rest } = record
  if (slide === null) return yes(rest)
  if (record.phase === 'round') return no(PLAYING)
  return unknownOf(slide) === null ? yes({ ...rest, shown: { slide, sinceMs: nowMs, isBlanked: false } }) : no(UNKNOWN)
}

/** Blanks or restores the projector view. */
export function blank(record: ClassRecord, isOn: boolean, nowMs: number): Change {
  const { shown } = record
  if (shown === undefined || shown.slide.kind === 'blank') return show(record, isOn ? { kind: 'blank' } : null, nowMs)
  return yes({ ...record, shown: { ...shown, isBlanked: isOn } })
}

/** Starts a session at its first cue. A round in progress counts as its first round. A null plan ends the session. */
export function beginSession(record: ClassRecord, plan: SessionPlan | null, moment: Moment): Change {
  const { session: _before, ...rest } = record
  const { nowMs } = moment
  if (plan === null) return show(rest, null, nowMs)
  const wrong = unknownIn(plan) === null ? unplayable(record, plan) : UNKNOWN
  if (wrong !== null) return no(wrong)
  const at = { step: 0, cue: 0 }
  const seen = { round: record.round, isPlaying: false }
  const begun = { ...rest, session: { plan, at, beganMs: nowMs, sinceMs: nowMs, shortened: [], played: [], seen } }
  return record.phase === 'round' ? yes(followClass(begun, nowMs)) : goTo(begun, at, moment)
}

/** Returns the cluster size for a round: that of its start position, or else the class's current size. */
const sizeFor = (record: ClassRecord, missionId: string, position: string | undefined): number =>
  findPosition(scenarios[missionId], position)?.nodes ?? record.setUp.clusterSize

/**
 * Returns why a round of the plan cannot be played, or null, so that the error appears before the lesson and not during
 * it.
 */
function unplayable(record: ClassRecord, { mission: { faults, ...mission }, steps }: SessionPlan): string | null {
  const rounds = steps.flatMap(({ cues }) => cues.filter(cue => cue.kind === 'round'))
  for (const { minutes, position } of [{ minutes: 1, position: undefined }, ...rounds]) {
    const clusterSize = sizeFor(record, mission.scenario, position)
    const set = setUp({ ...record, phase: 'lobby' }, { ...mission, clusterSize, minutes, position })
    if (!set.ok) return set.reason
  }
  return faults === 'leader-paused' && scenarios[mission.scenario]?.leading === undefined
    ? 'Nobody leads in this mission. Choose other faults for the session plan.'
    : null
}

const movedTo = (running: RunningSession, at: CueAt, nowMs: number): RunningSession => ({
  ...running,
  at,
  sinceMs: at.step === running.at.step ? running.sinceMs : nowMs,
})

/** Moves to a cue between rounds and performs it: shows its slide, or sets up its round and starts the briefing. */
export function goTo(record: ClassRecord, at: CueAt, { here, nowMs }: Moment): Change {
  if (record.session === undefined) return no(NO_SESSION)
  if (record.phase === 'round') return no(PLAYING)
  const session = movedTo(record.session, at, nowMs)
  const cue = cueAt(session.plan, at)
  const moved = { ...record, session }
  if (cue === undefined) return no(NO_CUE)
  const round = roundAhead(session, at)
  // Paging back through a finished round leaves its results on all screens.
  const isOver =
    cue.kind === 'round' ? wasPlayed(session, at) : placesFrom(session, at, 1).some(later => wasPlayed(session, later))
  return (cue.kind === 'rules' || cue.kind === 'round') && !isOver
    ? briefed(moved, session, round, here)
    : show(moved, slideOf(session, cue), nowMs)
}

function slideOf(running: RunningSession, cue: Cue): Slide | null {
  const { late, ...slide } = cue
  const isShort = late === 'short' && running.shortened.includes(running.at.step)
  switch (slide.kind) {
    case 'rules':
    case 'round':
    case 'replay':
    case 'lab':
      return null
    case 'card':
      return { kind: 'card', card: slide.card }
    case 'demo':
      return { kind: 'demo', scenario: running.plan.mission.scenario }
    case 'sentences':
      return { kind: 'sentences', count: isShort ? SENTENCE_COUNT_SHORT : SENTENCE_COUNT }
    case 'sheet':
      return isShort ? { ...slide, minutes: shortMinutes(slide) } : slide
    case 'home':
      return { kind: 'home', sheets: [...new Set([...slide.sheets, ...unfinishedSheets(running)])] }
    default:
      return slide
  }
}

/**
 * Sets up a round of the plan and starts its briefing. Retains the cluster parameters if the mission and cluster size
 * are unchanged.
 */
function briefed(record: ClassRecord, running: RunningSession, at: CueAt | undefined, here: readonly string[]): Change {
  const { faults, ...mission } = running.plan.mission
  const cue = at && cueAt(running.plan, at)
  const isShort = at !== undefined && cue?.late === 'short' && running.shortened.includes(at.step)
  const minutes = cue?.kind !== 'round' ? ROUND_MINUTES_DEFAULT : isShort ? shortMinutes(cue) : cue.minutes
  const position = cue?.kind === 'round' ? cue.position : undefined
  const clusterSize = sizeFor(record, mission.scenario, position)
  const { chosen, scenario: missionId } = record.setUp
  const isAlike = missionId === mission.scenario && clusterSize === record.setUp.clusterSize
  const set = setUp(record, { ...mission, clusterSize, minutes, position, ...(isAlike ? { chosen } : {}) })
  if (!set.ok) return set
  const planned = choosePlan(set.record, chaosOf(faults))
  if (!planned.ok) return planned
  // A class that is already in a briefing retains its seating, which the instructor may have changed.
  return record.phase === 'briefing' &&
    planned.record.clusters[0]?.seats.length === clusterSize &&
    position === record.setUp.position
    ? show({ ...planned.record, phase: 'briefing' }, null, 0)
    : brief(planned.record, here)
}

/** Shortens a step as its plan specifies, or undoes that. The current slide is updated immediately. */
export function shorten(record: ClassRecord, step: number, isOn: boolean, moment: Moment): Change {
  if (record.session === undefined) return no(NO_SESSION)
  if (record.session.plan.steps[step] === undefined) return no(NO_CUE)
  const others = record.session.shortened.filter(one => one !== step)
  const session = { ...record.session, shortened: isOn ? [...others, step] : others }
  const changed = { ...record, session }
  const { at, plan } = session
  if (record.phase === 'round' || at.step !== step || cueAt(plan, at)?.late === undefined) return yes(changed)
  if (isSkipped(session, at)) return goTo(changed, placesFrom(session, at, 1)[0] ?? at, moment)
  // A worksheet in progress retains its start time.
  return goTo(changed, at, { ...moment, nowMs: record.shown?.sinceMs ?? moment.nowMs })
}

/**
 * Synchronises the session with the class. Any round that starts counts as the plan's next one, and when it ends, the
 * following result slide is shown. Returns the same record if nothing changed.
 */
export function followClass(record: ClassRecord, nowMs: number): ClassRecord {
  const { session, round } = record
  const isPlaying = record.phase === 'round'
  if (session === undefined || (session.seen.round === round && session.seen.isPlaying === isPlaying)) return record
  const running = { ...session, seen: { round, isPlaying } }
  if (isPlaying) {
    const at = roundAhead(running, running.at)
    return {
      ...record,
      session: at === undefined ? running : { ...movedTo(running, at, nowMs), played: [...running.played, at] },
    }
  }
  const [next] = placesFrom(running, running.at, 1)
  const last = running.played.at(-1)
  const followed = { ...record, session: running }
  if (last === undefined || !isSameCue(last, running.at) || next === undefined) return followed
  const gone = cueAt(running.plan, next)?.kind === 'result' ? goTo(followed, next, { here: [], nowMs }) : null
  return gone?.ok === true ? gone.record : followed
}
