import type { NodeId } from '../../../sim/model/types.ts'
import { isWritten } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { OwnRound, Worksheet } from '../worksheet.ts'
import type { PartitionText } from './en.ts'
import { EXAMPLE_STATES, PRACTICE_STATES } from './example.ts'
import { answersShape, EMPTY_ROW, givenShape, KINDS, ROWS_GIVEN } from './shape.ts'
import type { Answers, Given, State } from './shape.ts'
import { statesOf } from './states.ts'

/**
 * Ranks states of one kind: first those that the student's node coordinated, then those with the most distinct values.
 */
function interestOf({ about, other, far, near }: State, own: NodeId): number {
  const values = new Set([...far, ...near].map(({ value }) => value))
  return (about.by === own || other?.by === own ? 100 : 0) + values.size
}

const copiesOf = ({ key, far, near }: State): string => JSON.stringify([key, far, near])

/**
 * Picks one state of each kind that occurred, then a second of each, and so on. No two have the same replica values,
 * and they concern different writes where possible. Pads with examples of other kinds.
 */
function givenOf(round: OwnRound): Given | null {
  const all = statesOf(round).toSorted((a, b) => interestOf(b, round.node) - interestOf(a, round.node))
  const own: State[] = []
  for (const kind of Array.from({ length: ROWS_GIVEN }, () => KINDS).flat()) {
    const ofKind = all.filter(state => state.kind === kind && !own.some(taken => copiesOf(taken) === copiesOf(state)))
    const best = ofKind.find(({ about }) => !own.some(taken => taken.about.value === about.value)) ?? ofKind[0]
    if (best !== undefined && own.length < ROWS_GIVEN) own.push(best)
  }
  if (own.length === 0) return null
  const examples = PRACTICE_STATES.filter(({ kind }) => !own.some(state => state.kind === kind))
  return { states: [...own.toSorted((a, b) => a.atMs - b.atMs), ...examples].slice(0, ROWS_GIVEN) }
}

/**
 * Worksheet: classify replica states during a partition as safe or in need of repair. A good reason can justify either
 * verdict.
 */
export const partitionTable: Worksheet<Given, Answers, PartitionText> = {
  id: 'partition-table',
  givenShape,
  answersShape,
  exampleGiven: { states: [...EXAMPLE_STATES] },
  practiceGiven: { states: [...PRACTICE_STATES] },
  given: givenOf,
  blank: ({ states }) => ({ rows: states.map(() => EMPTY_ROW) }),
  count({ states }, answers) {
    // Prefilled states are all distinct. Added ones are compared by their text.
    const rows = answers.rows.flatMap((row, at) => {
      const state = at < states.length ? at : isWritten(row.state) ? row.state.trim().toLowerCase() : null
      return state === null ? [] : [{ ...row, state }]
    })
    const marked = new Set(rows.flatMap(({ mark, state }) => (mark === null ? [] : [state])))
    const explained = new Set(rows.flatMap(({ mark, state, how }) => (mark !== null && isWritten(how) ? [state] : [])))
    return [
      atLeast('marked', marked.size, ROWS_GIVEN, 'minimum'),
      atLeast('explained', explained.size, ROWS_GIVEN, 'target'),
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
