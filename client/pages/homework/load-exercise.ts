// Loads everything the homework page needs before it renders, so that the page then works offline.

import { parseClassCode } from '#shared/classroom/class-code.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import type { OwnPass } from '#shared/wire/homework.ts'
import { fetchOwnPass, fetchExercise } from '../../link/api/homework.ts'
import { loadSeat, parseSeatHash } from '../../link/storage/seats.ts'
import { loadMission } from '../../localized/missions.ts'
import { texts } from '../../texts/homework.ts'

/** A student's entry on the class roster, with its access token. */
export type OwnSeat = OwnPass & { token: string }

/**
 * An exercise with its class's `code` and `title`. `seat` is the roster entry of the student who uses this browser, or
 * null if they have not enrolled.
 */
export interface LoadedExercise {
  code: string
  title: string
  task: HomeworkTask
  seat: OwnSeat | null
}

/** Loads the exercise named in the query string, or returns a displayable reason for the failure. */
export async function loadExercise(
  search: string,
): Promise<{ ok: true; value: LoadedExercise } | { ok: false; reason: string }> {
  const params = new URLSearchParams(search)
  const code = parseClassCode(params.get('class') ?? '')
  const id = params.get('exercise') ?? ''
  if (code === null || !/^\w+$/.test(id)) return { ok: false, reason: texts.unopened.address }
  // Without browser storage, the seat token is in the URL.
  const token = parseSeatHash(location.hash)?.token ?? loadSeat(code)?.token ?? ''
  const [exerciseResult, passResult] = await Promise.all([
    fetchExercise({ code, key: token }, id),
    token === '' ? null : fetchOwnPass({ code, key: token }, id),
  ])
  if (!exerciseResult.ok) return exerciseResult
  // Give up a seat only if the server rejected it. Enrolling again after a transient error would list the student
  // twice.
  if (passResult?.ok === false && passResult.isTransient === true) return passResult
  const { title, exercise } = exerciseResult.value
  const seat = passResult?.ok === true ? { ...passResult.value, token } : null
  try {
    const mission = await loadMission(exercise.mission)
    if (mission === null) return { ok: false, reason: texts.unopened.mission }
    await Promise.all([
      import('../../stage/mount.ts'),
      mission.debrief.counterfactual?.load(),
      // Browsers fetch a font only on first use, so preload them all. If web fonts are blocked, fallback fonts are
      // used.
      Promise.allSettled(Array.from(document.fonts, font => font.load())),
    ])
    return { ok: true, value: { code, title, task: { exercise, mission }, seat } }
  } catch {
    return { ok: false, reason: texts.unopened.files }
  }
}
