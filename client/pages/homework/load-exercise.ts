// Loads everything the homework page needs before it renders, so that the page then works offline.

import { parseClassCode } from '#shared/classroom/class-code.ts'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { gameVersionOf, parseSiteLink } from '#shared/lesson/homework/site-link.ts'
import { exerciseItemsOf } from '#shared/wire/homework.ts'
import type { OwnPass } from '#shared/wire/homework.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import type { OwnPiece, OwnWork } from '#shared/wire/work.ts'
import type { ClassAccess, ApiResult } from '../../api/http.ts'
import { fetchOwnPass, fetchExercise } from '../../api/homework.ts'
import { fetchOwnWork } from '../../api/own-work.ts'
import { recoverSeat } from '../../api/recover-seat.ts'
import { fetchOwnPiece } from '../../api/work.ts'
import { isStaticSite } from '../../navigation/paths.ts'
import { deleteClassWork } from '../../storage/student-data.ts'
import { findSeatToken } from '../../storage/seats.ts'
import { loadMission } from '../../loader/missions.ts'
import { texts } from '#text/homework'

/** A student's entry on the class roster, with its access token and the items that they need not hand in. */
export interface OwnSeat extends OwnPass, Pick<OwnWork, 'formerIds' | 'excused' | 'handedInElsewhere'> {
  token: string
  id: string
}

/** Fetches the student whom a token authenticates. Never rejects. */
export async function fetchOwnSeat(access: ClassAccess, exercise: Exercise): Promise<ApiResult<OwnSeat>> {
  const own = await fetchOwnWork(access)
  if (!own.ok) return own
  const pass = await fetchOwnPass(access, exercise.id)
  if (!pass.ok) return pass
  const { student, formerIds, excused, handedInElsewhere } = own.value
  return {
    ok: true,
    value: { ...pass.value, token: access.key, id: student.id, formerIds, excused, handedInElsewhere },
  }
}

/**
 * An exercise with its class's `code` and `title`. `seat` is the roster entry of the student who uses this browser, or
 * null if they have not enrolled. `pieces` is what the server has of their homework.
 */
export interface LoadedExercise {
  code: string
  title: string
  /** False if the exercise came in its link. Then `code` is empty, and the student hands in a homework code. */
  hasServer: boolean
  task: HomeworkTask
  scale: GradingScale
  seat: OwnSeat | null
  pieces: readonly OwnPiece[]
  /** Why the browser's seat is no longer valid, if a personal link would restore it. */
  needsLinkText?: string
}

/** Fetches the student's pieces of an exercise, with their content. Never rejects. */
export async function fetchPieces(access: ClassAccess, exercise: Exercise): Promise<ApiResult<OwnPiece[]>> {
  const results = await Promise.all(exerciseItemsOf(exercise).map(item => fetchOwnPiece(access, item)))
  return (
    results.find(result => !result.ok) ?? {
      ok: true,
      value: results.flatMap(result => (result.ok ? result.value : [])),
    }
  )
}

type LoadResult = { ok: true; value: LoadedExercise } | { ok: false; reason: string }

/** Loads the exercise named in the query string, or returns a displayable reason for the failure. */
export async function loadExercise(search: string): Promise<LoadResult> {
  const params = new URLSearchParams(search)
  if (isStaticSite || !params.has('class')) return loadFromSiteLink(search)
  const code = parseClassCode(params.get('class') ?? '')
  const id = params.get('exercise') ?? ''
  if (code === null || !/^\w+$/.test(id)) return { ok: false, reason: texts.unopened.address }
  const token = findSeatToken(code) ?? ''
  const exerciseResult = await fetchExercise({ code, key: token }, id)
  if (!exerciseResult.ok && exerciseResult.isErased === true) deleteClassWork(code)
  if (!exerciseResult.ok) return exerciseResult
  const { title, exercise, scale = DEFAULT_SCALE } = exerciseResult.value
  const seatResult = token === '' ? null : await fetchOwnSeat({ code, key: token }, exercise)
  // Give up a seat only if the server rejected it. Enrolling again after a transient error would list the student
  // twice.
  if (seatResult?.ok === false && seatResult.isTransient === true) return seatResult
  if (seatResult?.ok === false && (await recoverSeat(code, token))) return loadExercise(search)
  const seat = seatResult?.ok === true ? seatResult.value : null
  const pieces = seat && (await fetchPieces({ code, key: token }, exercise))
  if (pieces?.ok === false) return pieces
  return loadFiles(exercise, {
    code,
    title,
    scale,
    hasServer: true,
    seat,
    pieces: pieces?.value ?? [],
    ...(seatResult?.ok === false && seatResult.needsLink === true && { needsLinkText: seatResult.reason }),
  })
}

/** Loads an exercise whose link contains all of it. */
async function loadFromSiteLink(search: string): Promise<LoadResult> {
  const link = parseSiteLink(search)
  if (link === null) return { ok: false, reason: texts.unopened.address }
  const loaded = await loadFiles(link.exercise, {
    code: '',
    title: link.title,
    scale: link.scale ?? DEFAULT_SCALE,
    hasServer: false,
    seat: null,
    pieces: [],
  })
  // The class's server would refuse the code, so the student must not start.
  return loaded.ok && gameVersionOf(loaded.value.task.mission) !== link.version
    ? { ok: false, reason: texts.unopened.version }
    : loaded
}

/** Loads the mission and all other files that the round needs. */
async function loadFiles(exercise: Exercise, details: Omit<LoadedExercise, 'task'>): Promise<LoadResult> {
  try {
    const mission = await loadMission(exercise.mission)
    if (mission === null) return { ok: false, reason: texts.unopened.mission }
    // Browsers fetch a font only on first use, so preload them all. A fallback replaces one that does not arrive.
    for (const font of document.fonts) font.load().catch(() => undefined)
    await Promise.all([
      import('../../phaser/board/mount-board.ts'),
      import('../../screens/coach/coach.tsx'),
      import('../../screens/debrief/mistake-diagram.tsx'),
      mission.play.counterfactual?.load(),
    ])
    return { ok: true, value: { ...details, task: { exercise, mission } } }
  } catch {
    return { ok: false, reason: texts.unopened.files }
  }
}
