import type { NodeId } from '../../../sim/model/types.ts'
import { isWritten } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { OwnRound, Worksheet } from '../worksheet.ts'
import type { PartitionWords } from './en.ts'
import { EXAMPLE_STATES, PRACTICE_STATES } from './example.ts'
import { answersShape, EMPTY_ROW, givenShape, KINDS, ROWS_GIVEN } from './shape.ts'
import type { Answers, Given, State } from './shape.ts'
import { statesOf } from './states.ts'

/** Of states of one kind, a row goes to one that the student brought about, then to one whose copies differ most. */
function interestOf({ about, other, far, near }: State, own: NodeId): number {
  const values = new Set([...far, ...near].map(({ value }) => value))
  return (about.by === own || other?.by === own ? 100 : 0) + values.size
}

const copiesOf = ({ key, far, near }: State): string => JSON.stringify([key, far, near])

/**
 * One state of each kind that happened, then a second of each, and so on: no two with the same copies, and each about
 * another write where that can be. Where the round has too few, examples of other kinds fill up.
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

/** States that copies pass in a cut: safe to leave, or to be repaired. A good reason can defend either mark. */
export const partitionTable: Worksheet<Given, Answers, PartitionWords> = {
  id: 'partition-table',
  givenShape,
  answersShape,
  exampleGiven: { states: [...EXAMPLE_STATES] },
  practiceGiven: { states: [...PRACTICE_STATES] },
  given: givenOf,
  blank: ({ states }) => ({ rows: states.map(() => EMPTY_ROW) }),
  count({ states }, answers) {
    // Given states all differ; added ones by their words.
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
  words: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
