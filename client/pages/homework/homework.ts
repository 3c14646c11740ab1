import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { reportedResultOf, decodeSolution, encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import type { Solution } from '#shared/lesson/homework/code/solution.ts'
import { extractMoves } from '#shared/lesson/homework/play.ts'
import { fetchOwnPass } from '../../link/api/homework.ts'
import type { ApiResult } from '../../link/api/http.ts'
import { isStorageUnavailable } from '../../link/storage/safe-storage.ts'
import { saveSeat } from '../../link/storage/seats.ts'
import type { SoloGame } from '../../solo/solo-game.ts'
import { enrolByName } from './enrolment.tsx'
import { writeStoredHomework, readStoredHomework, homeworkStorageKey } from './storage.ts'
import type { StoredHomework } from './storage.ts'
import type { LoadedExercise, OwnSeat } from './load-exercise.ts'

/** Maximum number of stored attempts. Beyond it, the lowest-scoring attempt that is not selected is dropped. */
const ATTEMPTS_MAX = 6

/** A finished attempt. `code` is its encoded form, which is both stored and submitted. */
export interface Attempt {
  code: string
  solution: Solution
}

/** Page state for one student's homework. */
export interface Homework extends Omit<LoadedExercise, 'seat'> {
  readonly stored: ReadonlySignal<StoredHomework>
  /** False if browser storage is unavailable or the last write failed. */
  readonly isPersisted: ReadonlySignal<boolean>
  readonly seat: ReadonlySignal<OwnSeat | null>
  /** Oldest first. Omits attempts played with another version of the game. */
  readonly attempts: ReadonlySignal<readonly Attempt[]>
  readonly selectedAttempt: ReadonlySignal<Attempt | null>
  save(change: Partial<StoredHomework>): void
  /** Stores a finished round as an attempt and returns its code. */
  saveAttempt(solo: SoloGame): string
  /**
   * Returns the student's seat (their entry on the class roster), enrolling under the typed name if there is none.
   * Never takes over another student's seat, even one with the same name.
   */
  ensureSeat(): Promise<ApiResult<OwnSeat>>
}

export function createHomework(loaded: LoadedExercise): Homework {
  const { code, task } = loaded
  const key = homeworkStorageKey(code, task.exercise.id)
  const stored = signal(readStoredHomework(key))
  const isPersisted = signal(!isStorageUnavailable())
  const seat = signal(loaded.seat)
  const codes = computed(() => stored.value.attempts)
  const attempts = computed(() =>
    codes.value.flatMap(attempt => {
      const result = decodeSolution(attempt, [task])
      return result.ok ? [{ code: attempt, solution: result.solution }] : []
    }),
  )
  // Another tab may write the same key, so pick up its changes.
  addEventListener('storage', event => {
    if (event.key === key) stored.value = readStoredHomework(key)
  })

  function save(change: Partial<StoredHomework>): void {
    stored.value = { ...stored.peek(), ...change }
    isPersisted.value = writeStoredHomework(key, stored.peek())
  }

  function saveAttempt(solo: SoloGame): string {
    const reported = reportedResultOf({ earned: solo.score().earned, digest: solo.link.sim.digest() })
    const attemptCode = encodeAttempt(task, { moves: extractMoves(task.mission, solo.partialRecording()), reported })
    const others = attempts.peek().filter(attempt => attempt.code !== attemptCode)
    const [worst] = others
      .filter(attempt => others.length >= ATTEMPTS_MAX && attempt.code !== stored.peek().chosen)
      .toSorted((a, b) => a.solution.reported.earned - b.solution.reported.earned)
    save({ attempts: [...others.filter(attempt => attempt !== worst).map(attempt => attempt.code), attemptCode] })
    return attemptCode
  }

  let token: string | null = null
  let pendingEnrolment: Promise<ApiResult<OwnSeat>> | null = null
  async function enrolStudent(): Promise<ApiResult<OwnSeat>> {
    if (token === null) {
      const enrolment = await enrolByName(code, stored.peek().name)
      if (!enrolment.ok) return enrolment
      token = enrolment.value.token
      saveSeat(code, { name: enrolment.value.student.name, token })
    }
    const passResult = await fetchOwnPass({ code, key: token }, task.exercise.id)
    if (!passResult.ok) return passResult
    seat.value = { ...passResult.value, token }
    return { ok: true, value: seat.value }
  }

  return {
    ...loaded,
    stored,
    isPersisted,
    seat,
    attempts,
    selectedAttempt: computed(
      () => attempts.value.find(attempt => attempt.code === stored.value.chosen) ?? attempts.value.at(-1) ?? null,
    ),
    save,
    saveAttempt,
    ensureSeat() {
      const currentSeat = seat.peek()
      if (currentSeat !== null) return Promise.resolve({ ok: true, value: currentSeat })
      return (pendingEnrolment ??= enrolStudent().finally(() => (pendingEnrolment = null)))
    },
  }
}
