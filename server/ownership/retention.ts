import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { journal } from '../infra/journal.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import { DAY_MS } from './wall-clock.ts'
import type { WallClock } from './wall-clock.ts'

/** How long what a class has left behind is kept. */

/** Days after its last use when a class is deleted, unless `KEEP_DAYS` or its instructor say otherwise. */
export const KEEP_DAYS_USUAL = 30
/** The same for a class in which work was handed in: a term, and the weeks in which its marks are asked about. */
const KEEP_WORK_DAYS = 180
/** Homework may come so much too late before its class is deleted. */
const LATE_DAYS = 7
/** Ten years: who wants to keep more says so class by class. */
export const KEEP_DAYS_MAX = 3_650
/** An instructor who keeps a class has it for so much longer, from now on. */
export const KEEP_LONGER_DAYS = 365

/** How long a class with work is kept. Whoever set `KEEP_DAYS` lower than usual has a rule, which holds for all. */
export const keepWorkDaysOf = (keepDays: number): number =>
  keepDays < KEEP_DAYS_USUAL ? keepDays : Math.max(keepDays, KEEP_WORK_DAYS)

/**
 * An open class is closed by whoever serves it long before this is over, by the date of which the clock is sure, as
 * here. One that is still open then is served by nobody, and nobody can bring it back.
 */
const OPEN_LONGER_MS = 3 * DAY_MS
/** What was deleted by date can be brought back for so long. */
const BIN_DAYS = 7
export const BIN_MS = BIN_DAYS * DAY_MS
/** The clocks of several servers on one database differ by less. */
const CLOCKS_DIFFER_MS = 3_600_000
/** So long after its end a link still says that it has expired; then it is unknown. */
const EXPIRED_KEPT_MS = 30 * DAY_MS
/** Between two steps of a deletion, in ms: classes that are played write to the same disk. */
const REST_MS = 20

/**
 * Puts the classes that were not used for so long and that nobody keeps into the bin, and deletes those that were in
 * there for a week, one after the other. While the date is doubted it only ends deletions that a host began. Two
 * servers on one database may do so at the same time.
 */
export async function forgetOldClasses(store: Store, keepDays: number, clock: WallClock): Promise<void> {
  const nowMs = clock.nowMs()
  const isDoubted = clock.doubt !== null
  if (!isDoubted) await binOldClasses(store, keepDays, nowMs, clock.sureMs)
  // The week ends by a date from which the clock has gone on for a day: one that is ahead for once cuts no week short.
  const binned = { nowMs, binnedBeforeMs: isDoubted ? 0 : clock.sureMs - BIN_MS }
  for (let taken = await store.takeBinned(binned); taken !== null; taken = await store.takeBinned(binned)) {
    // Two that took it from each other in turn would never end.
    if (!(await deleteInSteps(store, taken.classId, taken.ownerEpoch, nowMs))) return
    journal.info({ class: taken.classId }, 'A class was deleted for good.')
  }
}

async function binOldClasses(store: Store, keepDays: number, nowMs: number, sureMs: number): Promise<void> {
  // What an instructor chose is never made shorter: the end of a link, and the day until which a class is kept. A clock
  // that is years behind is believed too after some days, and what it cut off would be lost for good. The price: what
  // was chosen under a clock that was ahead lasts too long, until its instructor chooses again.
  for (const classId of await store.mendDates(nowMs + CLOCKS_DIFFER_MS))
    journal.info({ class: classId }, 'A class is back that a clock had deleted while it was ahead.')
  const keepMs = keepDays * DAY_MS
  const withWorkLongerMs = keepWorkDaysOf(keepDays) * DAY_MS - keepMs
  const unused = {
    nowMs,
    closedBeforeMs: nowMs - keepMs,
    openBeforeMs: sureMs - keepMs - OPEN_LONGER_MS,
    withWorkLongerMs,
  }
  for (let id = await store.binUnused(unused); id !== null; id = await store.binUnused(unused))
    journal.info(
      { class: id },
      `A class was deleted, because nobody used it for ${keepDays} days. Whoever opened it can bring it back for ${BIN_DAYS} days.`,
    )
}

/**
 * Deletes a class at its host's wish. Its names are gone first; if the server ends in the middle, the next sweep
 * deletes the rest, of this server or another. No clock has a say in it: one that begins in 2020 at every start would
 * never come to the end of any time that was set. So a sweep may also take over a deletion that is still going on, and
 * then ends it.
 */
export async function deleteNow(store: Store, classId: string, ownerEpoch: number, nowMs: number): Promise<void> {
  await store.updateBody(classId, ownerEpoch, null, 0)
  await deleteInSteps(store, classId, ownerEpoch, nowMs)
}

/** Of a class whose deletion was begun. False: somebody else took it over, and deletes what is left. */
async function deleteInSteps(store: Store, classId: string, ownerEpoch: number, nowMs: number): Promise<boolean> {
  try {
    await store.closeClass(classId, ownerEpoch, nowMs)
    while (await store.trimClass(classId, ownerEpoch))
      await new Promise(wake => {
        setTimeout(wake, REST_MS)
      })
    await store.deleteClass(classId, ownerEpoch)
    return true
  } catch (error) {
    if (error instanceof StoreError && (error.code === 'stale-owner' || error.code === 'unknown-class')) return false
    throw error
  }
}

/** The end of the link that lasts longest of all to a class's recordings, in ms since 1970; null without one. */
export async function linksEndMs(store: Store, classId: string): Promise<number | null> {
  const links = await Promise.all(
    (await store.listRecordings(classId)).map(({ recordingId }) => store.listShares(recordingId)),
  )
  return links.flat().reduce<number | null>((last, { untilMs }) => Math.max(last ?? 0, untilMs), null)
}

/**
 * Until when a class is kept for its homework, in ms since 1970: a week after the last day, at most a year from now.
 * Null without homework. Students who leave it to the last day do not use the class before.
 */
export function homeworkEndMs(record: ClassRecord | null, nowMs: number): number | null {
  const days = record?.exercises?.map(({ dueAtMs }) => dueAtMs) ?? []
  return days.length === 0 ? null : Math.min(Math.max(...days) + LATE_DAYS * DAY_MS, nowMs + KEEP_LONGER_DAYS * DAY_MS)
}

/** Keeps a class until then at least, in ms since 1970. */
export async function keepUntil(store: Store, classId: string, untilMs: number): Promise<void> {
  if (((await store.readKeeping(classId))?.keepUntilMs ?? 0) < untilMs) await store.keepClass(classId, untilMs)
}

/** Forgets links that ended long ago. */
export async function forgetOldShares(store: Store, wallMs: number): Promise<void> {
  await store.removeSharesBefore(wallMs - EXPIRED_KEPT_MS)
}
