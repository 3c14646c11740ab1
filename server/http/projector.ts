import { matchesHash } from '#platform'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { itemKey, formatOccasion } from '#shared/wire/work.ts'
import { admissionOf } from '#shared/classroom/admission.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { isTrialRound } from '#shared/classroom/counted-rounds.ts'
import { exercisesDue } from '#shared/classroom/exercises.ts'
import { roundNumberOf } from '#shared/classroom/practice.ts'
import { previousResults } from '#shared/classroom/round-results.ts'
import { countWinners } from '#shared/lesson/plans/puzzle-step.ts'
import { slideWithoutNotes } from '#shared/lesson/markup/notes.ts'
import { StoreError } from '../store/types.ts'
import type { ClassSession } from '../class/class-session.ts'
import { lobbyClusters, lobbyFields } from '../class/lobby.ts'

/** Returns whether a key grants access to the projector view: the projector key or either instructor key. */
export function isProjectorKey(record: ClassRecord | null, instructorSecretHash: string, key: string): boolean {
  const keys = record?.keys
  const known = [instructorSecretHash, ...(keys === undefined ? [] : [keys.coInstructorHash, keys.projectorHash])]
  return known.some(hash => matchesHash(key, hash))
}

/** Counts the students who have submitted the displayed worksheet. Null if none is displayed or the store fails. */
export async function countSubmissions({ id, store, record }: ClassSession): Promise<number | null> {
  const { shown } = record
  const round = roundNumberOf(record, record.round)
  if (shown?.slide.kind !== 'sheet') return null
  const item = itemKey({ kind: 'sheet', name: shown.slide.sheet, occasion: formatOccasion({ round }) })
  try {
    return await store.countHandedIn(id, item)
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return null
  }
}

function joinsWithOf(record: ClassRecord): ProjectorView['joinsWith'] {
  const open = record.realNames === true ? 'real-name' : 'nickname'
  return ({ open, locked: 'earlier-name', links: 'personal-link' } as const)[admissionOf(record)]
}

/**
 * Returns the current state of the projector view, which contains no student names or ids. Each call counts as viewing
 * the round, which loads it or keeps it in memory.
 */
export function buildProjectorView(session: ClassSession, submitted: number | null = null): ProjectorView {
  session.roundLoader.request('projector')
  const { record, connectedIds, scores } = session
  const lobby = lobbyFields(session)
  const { title, code, phase, roundNumber, isPractice, isUncounted, paused, loadState, speed, elapsedMs, durationMs } =
    lobby
  const { simVersions } = session.roundLoader
  // During the debrief, show the finished round's settings, even if the next mission has already been chosen.
  const {
    missionId: mission,
    stage,
    level,
    position,
    chosen,
  } = (phase === 'debrief' ? record.playing?.setup : undefined) ?? record.setup
  const outage = phase === 'debrief' && record.playing?.chaos ? record.playing.outage : undefined
  const service = scores.projectorService()
  const challenge = session.challenges.overview()
  return {
    title,
    code,
    phase,
    round: roundNumber,
    ...(isPractice ? { isPractice } : {}),
    ...(isUncounted ? { isUncounted } : {}),
    ...(isTrialRound(record, roundNumber) && { isTrial: true }),
    ...(lobby.shortLessonTopic !== '' && { isShortLesson: true }),
    mission,
    ...(position === undefined ? {} : { position }),
    ...(lobby.lacksMissionFaults && { lacksMissionFaults: true }),
    ...(outage === undefined ? {} : { outage }),
    ...(stage === undefined ? {} : { stage }),
    level,
    ...(chosen === undefined ? {} : { chosen }),
    paused,
    loadState: scores.areAvailable ? '' : loadState,
    ...(simVersions === null ? {} : { simVersions }),
    speed,
    elapsedMs,
    durationMs,
    connectedCount: connectedIds.size,
    clusters: lobbyClusters(session).map(({ name, seats }, cluster) => ({
      name,
      seats: seats.map((occupant, seat) => ({
        node: NODE_IDS[seat] ?? '',
        connected: occupant !== null && connectedIds.has(occupant),
      })),
      recording: phase === 'debrief' ? (record.playing?.clusters[cluster]?.recordingId ?? null) : null,
      ...(service === null ? scores.projectorView(cluster) : { availability: null, result: null }),
    })),
    ...(service !== null && { service }),
    previous: phase === 'debrief' ? previousResults(record) : null,
    question: session.questions.viewFor({ role: 'projector' }),
    ...(challenge !== null && { challenge }),
    ...(record.shown?.slide.kind === 'home' && {
      homework: exercisesDue(record.exercises ?? [], session.recordStore.wallMs()),
    }),
    joinsWith: joinsWithOf(record),
    ...(record.isProjectorBlank && { isBlank: true }),
    activeSlide:
      record.shown === undefined
        ? null
        : {
            ...record.shown,
            slide: slideWithoutNotes(record.shown.slide),
            elapsedMs: session.recordStore.wallMs() - record.shown.sinceMs,
            submissionCount: record.shown.slide.kind === 'puzzle' ? countWinners(record) : submitted,
          },
  }
}
