import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { reportedResultOf, readSolution, roundCodeOf } from '#shared/lesson/homework/code/solution.ts'
import type { Solution } from '#shared/lesson/homework/code/solution.ts'
import { movesIn } from '#shared/lesson/homework/play.ts'
import { fetchOwnPass } from '../../link/api/homework.ts'
import type { ApiResult } from '../../link/api/http.ts'
import { enrol } from '../../link/api/work.ts'
import { keepsNothing } from '../../link/storage/attempt.ts'
import { keepSeat } from '../../link/storage/seats.ts'
import type { Solo } from '../../solo/solo-game.ts'
import { keepAt, keptAt, keyOf } from './kept.ts'
import type { Kept } from './kept.ts'
import type { Opened, OwnSeat } from './opening.ts'

/** Maximum number of stored attempts. Beyond it, the lowest-scoring attempt that is not selected is dropped. */
const TRIES_MAX = 6

/** A finished attempt. `code` is its encoded form, which is both stored and submitted. */
export interface KeptTry {
  code: string
  solution: Solution
}

/** Page state for one student's homework. */
export interface Homework extends Omit<Opened, 'seat'> {
  readonly kept: ReadonlySignal<Kept>
  /** False if browser storage is unavailable or the last write failed. */
  readonly isKept: ReadonlySignal<boolean>
  readonly seat: ReadonlySignal<OwnSeat | null>
  /** Oldest first. Omits attempts played with another version of the game. */
  readonly tries: ReadonlySignal<readonly KeptTry[]>
  readonly chosen: ReadonlySignal<KeptTry | null>
  keep(change: Partial<Kept>): void
  /** Stores a finished round as an attempt and returns its code. */
  keepTry(solo: Solo): string
  /**
   * Returns the student's seat, enrolling under the typed name if there is none. Never takes over another student's
   * seat, even one with the same name.
   */
  takeSeat(): Promise<ApiResult<OwnSeat>>
}

export function makeHomework(opened: Opened): Homework {
  const { code, task } = opened
  const key = keyOf(code, task.exercise.id)
  const kept = signal(keptAt(key))
  const isKept = signal(!keepsNothing())
  const seat = signal(opened.seat)
  const codes = computed(() => kept.value.tries)
  const tries = computed(() =>
    codes.value.flatMap(one => {
      const read = readSolution(one, [task])
      return read.ok ? [{ code: one, solution: read.solution }] : []
    }),
  )
  // Another tab may write the same key, so pick up its changes.
  addEventListener('storage', event => {
    if (event.key === key) kept.value = keptAt(key)
  })

  function keep(change: Partial<Kept>): void {
    kept.value = { ...kept.peek(), ...change }
    isKept.value = keepAt(key, kept.peek())
  }

  function keepTry(solo: Solo): string {
    const claimed = reportedResultOf({ earned: solo.score().earned, digest: solo.link.sim.digest() })
    const made = roundCodeOf(task, { moves: movesIn(task.mission, solo.soFar()), claimed })
    const others = tries.peek().filter(one => one.code !== made)
    const [poorest] = others
      .filter(one => others.length >= TRIES_MAX && one.code !== kept.peek().chosen)
      .toSorted((a, b) => a.solution.claimed.earned - b.solution.claimed.earned)
    keep({ tries: [...others.filter(one => one !== poorest).map(one => one.code), made] })
    return made
  }

  let token: string | null = null
  let taking: Promise<ApiResult<OwnSeat>> | null = null
  async function newSeat(): Promise<ApiResult<OwnSeat>> {
    if (token === null) {
      const given = await enrol(code, kept.peek().name)
      if (!given.ok) return given
      token = given.value.token
      keepSeat(code, { name: given.value.student.name, token })
    }
    const passResult = await fetchOwnPass({ code, key: token }, task.exercise.id)
    if (!passResult.ok) return passResult
    seat.value = { ...passResult.value, token }
    return { ok: true, value: seat.value }
  }

  return {
    ...opened,
    kept,
    isKept,
    seat,
    tries,
    chosen: computed(() => tries.value.find(one => one.code === kept.value.chosen) ?? tries.value.at(-1) ?? null),
    keep,
    keepTry,
    takeSeat() {
      const held = seat.peek()
      if (held !== null) return Promise.resolve({ ok: true, value: held })
      return (taking ??= newSeat().finally(() => (taking = null)))
    },
  }
}
