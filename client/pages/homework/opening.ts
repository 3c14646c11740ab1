import { readCode } from '#shared/classroom/class-code.ts'
import type { Task } from '#shared/lesson/homework/code/solution.ts'
import type { OwnPass } from '#shared/wire/homework.ts'
import { askOwnPass, openExercise } from '../../link/api/homework.ts'
import { keptSeat } from '../../link/storage/seats.ts'
import { loadMission } from '../../localized/missions.ts'
import { texts } from '../../texts/homework.ts'

/** The page shows nothing before it has all that it will ever need: from then on it asks for no file. */

/** A student's place on the list of the class. */
export type OwnSeat = OwnPass & { token: string }

/** `code`, `title`: of the class. `seat`: the one that this browser holds there. */
export interface Opened {
  code: string
  title: string
  task: Task
  seat: OwnSeat | null
}

/** The exercise that an address names, or a sentence that says why there is none. */
export async function open(search: string): Promise<{ ok: true; value: Opened } | { ok: false; reason: string }> {
  const asked = new URLSearchParams(search)
  const code = readCode(asked.get('class') ?? '')
  const id = asked.get('exercise') ?? ''
  if (code === null || !/^\w+$/.test(id)) return { ok: false, reason: texts.unopened.address }
  const token = keptSeat(code)?.token ?? ''
  const [told, own] = await Promise.all([
    openExercise({ code, key: token }, id),
    token === '' ? null : askOwnPass({ code, key: token }, id),
  ])
  if (!told.ok) return told
  // Only a seat that the server has said no to is given up: whoever took a new one would stand on the list twice.
  if (own?.ok === false && own.passing === true) return own
  const { title, exercise } = told.value
  const seat = own?.ok === true ? { ...own.value, token } : null
  try {
    const mission = await loadMission(exercise.mission)
    if (mission === null) return { ok: false, reason: texts.unopened.mission }
    await Promise.all([
      import('../../stage/mount.ts'),
      mission.counterfactual?.load(),
      // A browser fetches a face when its first letter is drawn. One that forbids faces draws with its own.
      Promise.allSettled(Array.from(document.fonts, face => face.load())),
    ])
    return { ok: true, value: { code, title, task: { exercise, mission }, seat } }
  } catch {
    return { ok: false, reason: texts.unopened.files }
  }
}
