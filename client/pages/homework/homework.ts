import { computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { claimOf, readSolution, roundCodeOf } from '#shared/lesson/homework/code/solution.ts'
import type { Solution } from '#shared/lesson/homework/code/solution.ts'
import { movesIn } from '#shared/lesson/homework/play.ts'
import { askOwnPass } from '../../link/api/homework.ts'
import type { Asked } from '../../link/api/http.ts'
import { enrol } from '../../link/api/work.ts'
import { keepsNothing } from '../../link/storage/attempt.ts'
import { keepSeat } from '../../link/storage/seats.ts'
import type { Solo } from '../../solo/solo-game.ts'
import { keepAt, keptAt, keyOf } from './kept.ts'
import type { Kept } from './kept.ts'
import type { Opened, OwnSeat } from './opening.ts'

/** Tries that are kept; beyond that the poorest one goes, unless it is chosen. */
const TRIES_MAX = 6

/** `code`: what it is kept as, and what is handed in for its round. */
export interface KeptTry {
  code: string
  solution: Solution
}

/** What the page knows of one student's homework. */
export interface Homework extends Omit<Opened, 'seat'> {
  readonly kept: ReadonlySignal<Kept>
  /** False in a browser that keeps nothing, or no more. */
  readonly isKept: ReadonlySignal<boolean>
  readonly seat: ReadonlySignal<OwnSeat | null>
  /** The oldest first; without those that another version of the game has played. */
  readonly tries: ReadonlySignal<readonly KeptTry[]>
  readonly chosen: ReadonlySignal<KeptTry | null>
  keep(change: Partial<Kept>): void
  /** Keeps a round that is over, and gives its code. */
  keepTry(solo: Solo): string
  /** The seat; without one, a new one under the typed name. It is never somebody else's, whatever the name. */
  takeSeat(): Promise<Asked<OwnSeat>>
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
  // A second tab writes here too: each goes on from what the other wrote.
  addEventListener('storage', event => {
    if (event.key === key) kept.value = keptAt(key)
  })

  function keep(change: Partial<Kept>): void {
    kept.value = { ...kept.peek(), ...change }
    isKept.value = keepAt(key, kept.peek())
  }

  function keepTry(solo: Solo): string {
    const claimed = claimOf({ earned: solo.score().earned, digest: solo.link.sim.digest() })
    const made = roundCodeOf(task, { moves: movesIn(task.mission, solo.soFar()), claimed })
    const others = tries.peek().filter(one => one.code !== made)
    const [poorest] = others
      .filter(one => others.length >= TRIES_MAX && one.code !== kept.peek().chosen)
      .toSorted((a, b) => a.solution.claimed.earned - b.solution.claimed.earned)
    keep({ tries: [...others.filter(one => one !== poorest).map(one => one.code), made] })
    return made
  }

  let token: string | null = null
  let taking: Promise<Asked<OwnSeat>> | null = null
  async function newSeat(): Promise<Asked<OwnSeat>> {
    if (token === null) {
      const given = await enrol(code, kept.peek().name)
      if (!given.ok) return given
      token = given.value.token
      keepSeat(code, { name: given.value.student.name, token })
    }
    const told = await askOwnPass({ code, key: token }, task.exercise.id)
    if (!told.ok) return told
    seat.value = { ...told.value, token }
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
