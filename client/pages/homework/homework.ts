import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { reportedResultOf, decodeSolution, encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import type { Solution } from '#shared/lesson/homework/code/solution.ts'
import { extractMoves } from '#shared/lesson/homework/play.ts'
import { fetchOwnPass } from '../../link/api/homework.ts'
import type { ApiResult } from '../../link/api/http.ts'
import { enrol } from '../../link/api/work.ts'
import { keepsNothing } from '../../link/storage/attempt.ts'
import { saveSeat } from '../../link/storage/seats.ts'
import type { Solo } from '../../solo/solo-game.ts'
import { writeStoredHomework, readStoredHomework, keyOf } from './kept.ts'
import type { StoredHomework } from './kept.ts'
import type { Opened, OwnSeat } from './opening.ts'

/** Maximum number of stored attempts. Beyond it, the lowest-scoring attempt that is not selected is dropped. */
const TRIES_MAX = 6

/** A finished attempt. `code` is its encoded form, which is both stored and submitted. */
export interface Attempt {
  code: string
  solution: Solution
}

/** Page state for one student's homework. */
export interface Homework extends Omit<Opened, 'seat'> {
  readonly stored: ReadonlySignal<StoredHomework>
  /** False if browser storage is unavailable or the last write failed. */
  readonly isPersisted: ReadonlySignal<boolean>
  readonly seat: ReadonlySignal<OwnSeat | null>
  /** Oldest first. Omits attempts played with another version of the game. */
  readonly tries: ReadonlySignal<readonly Attempt[]>
  readonly chosen: ReadonlySignal<Attempt | null>
  save(change: Partial<StoredHomework>): void
  /** Stores a finished round as an attempt and returns its code. */
  saveAttempt(solo: Solo): string
  /**
   * Returns the student's seat, enrolling under the typed name if there is none. Never takes over another student's
   * seat, even one with the same name.
   */
  takeSeat(): Promise<ApiResult<OwnSeat>>
}

export function makeHomework(opened: Opened): Homework {
  const { code, task } = opened
  const key = keyOf(code, task.exercise.id)
  const stored = signal(readStoredHomework(key))
  const isPersisted = signal(!keepsNothing())
  const seat = signal(opened.seat)
  const codes = computed(() => stored.value.tries)
  const tries = computed(() =>
    codes.value.flatMap(one => {
      const read = decodeSolution(one, [task])
      return read.ok ? [{ code: one, solution: read.solution }] : []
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

  function saveAttempt(solo: Solo): string {
    const claimed = reportedResultOf({ earned: solo.score().earned, digest: solo.link.sim.digest() })
    const made = encodeAttempt(task, { moves: extractMoves(task.mission, solo.soFar()), reported: claimed })
    const others = tries.peek().filter(one => one.code !== made)
    const [poorest] = others
      .filter(one => others.length >= TRIES_MAX && one.code !== stored.peek().chosen)
      .toSorted((a, b) => a.solution.reported.earned - b.solution.reported.earned)
    save({ tries: [...others.filter(one => one !== poorest).map(one => one.code), made] })
    return made
  }

  let token: string | null = null
  let taking: Promise<ApiResult<OwnSeat>> | null = null
  async function newSeat(): Promise<ApiResult<OwnSeat>> {
    if (token === null) {
      const given = await enrol(code, stored.peek().name)
      if (!given.ok) return given
      token = given.value.token
      saveSeat(code, { name: given.value.student.name, token })
    }
    const passResult = await fetchOwnPass({ code, key: token }, task.exercise.id)
    if (!passResult.ok) return passResult
    seat.value = { ...passResult.value, token }
    return { ok: true, value: seat.value }
  }

  return {
    ...opened,
    stored,
    isPersisted,
    seat,
    tries,
    chosen: computed(() => tries.value.find(one => one.code === stored.value.chosen) ?? tries.value.at(-1) ?? null),
    save,
    saveAttempt,
    takeSeat() {
      const held = seat.peek()
      if (held !== null) return Promise.resolve({ ok: true, value: held })
      return (taking ??= newSeat().finally(() => (taking = null)))
    },
  }
}
