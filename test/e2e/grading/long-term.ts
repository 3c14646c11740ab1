import type { Page } from 'playwright-core'
import type { RoundMetrics } from '#shared/analysis/stored-metrics.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import type { ClassWork, WorkItem } from '#shared/wire/work.ts'
import { exercise, homework, piece, sheet } from '../../shared/lesson/term/small-term.ts'

/** Mock API data for a term with 40 students in eight clusters. */

const FIRST_NAMES = ['Ana', 'Jürgen', 'Mei', 'Olu', 'Sofía', 'Tomasz', 'Priya', 'Jan']
const LAST_NAMES = ['García López', 'Müller', 'Okafor', 'Nguyen', 'Lindqvist']
const PEOPLE = LAST_NAMES.flatMap(last => FIRST_NAMES.map(first => ({ first, last })))
const CLUSTERS = ['Heron', 'Plover', 'Osprey', 'Tern', 'Wren', 'Swift', 'Crane', 'Finch']
const MISSIONS = ['heartbeat', 'logical-clocks', 'quorum-store', 'election']

/** Most students enter their full name, some a shortened one, and one a pseudonym. */
const students = PEOPLE.map(({ first, last }, index) => ({
  id: `s${index}`,
  name:
    index === 7
      ? 'Calm Badger'
      : index === 8
        ? first
        : index % 6 === 0
          ? `${first} ${last.charAt(0)}.`
          : `${first} ${last}`,
}))

/** The same people, as Moodle exports them. */
export const MOODLE_LIST = [
  'First name,Last name,Email address',
  ...PEOPLE.map(({ first, last }, index) => `${first},${last},u${1_000 + index}@uni.example`),
].join('\n')

const ITEMS: readonly WorkItem[] = [
  { ...sheet, name: 'detector', occasion: 'r1' },
  { ...sheet, name: 'partition-table', occasion: 'r3' },
  homework,
]

const work: ClassWork = {
  title: 'Distributed systems',
  open: true,
  admission: 'open',
  exercises: [exercise],
  students,
  pieces: students.flatMap(({ id }, index) =>
    ITEMS.flatMap((item, n) =>
      (index + n) % 9 === 0
        ? []
        : [piece(id, item, GRADE_LEVELS[(index * 3 + n) % 5] ?? null, '', index === 3 ? 2_000 : 1)],
    ),
  ),
}

/** Path of the gradebook, for a page mocked by `mockTermApi`. */
export const TERM_PATH = '/grades?class=ABCDEF&tab=term#key'

/** Returns the results of five students, which vary with `n`. */
function metricsOf(n: number, isScored: boolean): RoundMetrics {
  const result = {
    stars: 2,
    shortfall: 'wrong-answer',
    availability: { served: 26, ended: 31 },
    safety: { causes: 0, violations: 0, isExercised: true },
    moves: { right: 42, wrong: 8, late: 2 },
  } as const
  const seats = ['A', 'B', 'C', 'D', 'E'].map((node, seat) => {
    const wrong = (n + seat) % 4
    const score = { moves: { right: 10 - wrong, wrong, late: wrong === 3 ? 2 : 0 }, percent: 100 - 10 * wrong }
    return { node, played: 100, ...(isScored ? score : { moves: null }) }
  })
  return { level: 'L1', result: isScored ? result : null, seats }
}

/** Mocks the API for a term of `roundCount` rounds, of which the first is unscored. */
export async function mockTermApi(page: Page, roundCount: number): Promise<void> {
  const rounds = Array.from({ length: roundCount }, (_, n): SeatedRound => ({
    round: n + 1,
    mission: MISSIONS[n % MISSIONS.length] ?? '',
    clusters: CLUSTERS.map((name, cluster) => {
      const id = `${name}-${n + 1}`
      const seated = students.slice(5 * cluster, 5 * cluster + 5)
      return {
        id,
        name,
        metrics: metricsOf(n + cluster, n > 0),
        seats: seated.map((student, seat) => ((5 * cluster + seat + n) % 11 === 0 ? null : student.id)),
      }
    }),
  }))
  await page.route('**/api/classes/*/work', route => route.fulfill({ json: work }))
  await page.route('**/api/classes/*/seatings', route => route.fulfill({ json: { rounds } }))
}
