import type { Page } from 'playwright-core'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { SeatedRound } from '#shared/wire/rounds.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import type { ClassWork, WorkItem } from '#shared/wire/work.ts'
import { play } from '../../shared/analysis/scripted-students.ts'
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
  isListClosed: false,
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

/**
 * Mocks the API for a term of `roundCount` rounds. Each mission is recorded twice, once with correct students and once
 * with a misconception; the clusters reuse these recordings under distinct ids. Returns a live list of the requested
 * recording ids.
 */
export async function mockTermApi(page: Page, roundCount: number, minutes: number): Promise<string[]> {
  const recordings = MISSIONS.map(id => {
    const mission = missions[id]!
    return ['good', Object.keys(mission.protocol.misconceptions)[0] ?? 'idle'].map((strategy, seed) =>
      encodeRecording(play(mission, { seed, level: 'L1', strategy, allStudents: true, minutes }).recording),
    )
  })
  const texts = new Map<string, string>()
  const requestedIds: string[] = []
  const rounds = Array.from({ length: roundCount }, (_, n): SeatedRound => ({
    round: n + 1,
    mission: MISSIONS[n % MISSIONS.length] ?? '',
    clusters: CLUSTERS.map((name, cluster) => {
      const id = `${name}-${n + 1}`
      const seated = students.slice(5 * cluster, 5 * cluster + 5)
      texts.set(id, recordings[n % MISSIONS.length]?.[(n + cluster) % 3 === 0 ? 1 : 0] ?? '')
      return {
        id,
        name,
        seats: seated.map((student, seat) => ((5 * cluster + seat + n) % 11 === 0 ? null : student.id)),
      }
    }),
  }))
  await page.route('**/api/classes/*/work', route => route.fulfill({ json: work }))
  await page.route('**/api/classes/*/seatings', route => route.fulfill({ json: { rounds } }))
  await page.route('**/api/recordings/*', route => {
    const id = route.request().url().split('/').at(-1) ?? ''
    requestedIds.push(id)
    return route.fulfill({ contentType: 'text/plain; charset=utf-8', body: texts.get(id) ?? '' })
  })
  return requestedIds
}
