import type { NodeId } from '../../../sim/model/types.ts'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { StudentRound, Worksheet } from '../worksheet.ts'
import type { PartitionText } from './en.ts'
import { EXAMPLE_STATES, PRACTICE_STATES } from './example.ts'
import { answersSchema, EMPTY_ROW, prefillSchema, STATE_KINDS, PREFILLED_ROWS } from './schema.ts'
import type { Answers, Prefill, ReplicaState } from './schema.ts'
import { collectStates } from './states.ts'

/**
 * Ranks states of one kind: first those that the student's node coordinated, then those with the most distinct values.
 */
function interestOf({ subject, other, far, near }: ReplicaState, own: NodeId): number {
  const values = new Set([...far, ...near].map(({ value }) => value))
  return (subject.coordinator === own || other?.coordinator === own ? 100 : 0) + values.size
}

const replicasKey = ({ key, far, near }: ReplicaState): string => JSON.stringify([key, far, near])

/**
 * Picks one state of each kind that occurred, then a second of each, and so on. No two have the same replica values,
 * and they concern different writes where possible. Pads with examples of other kinds.
 */
function prefillFromRound(round: StudentRound): Prefill | null {
  const all = collectStates(round).toSorted((a, b) => interestOf(b, round.node) - interestOf(a, round.node))
  const own: ReplicaState[] = []
  for (const kind of Array.from({ length: PREFILLED_ROWS }, () => STATE_KINDS).flat()) {
    const ofKind = all.filter(
      state => state.kind === kind && !own.some(taken => replicasKey(taken) === replicasKey(state)),
    )
    const best = ofKind.find(({ subject }) => !own.some(taken => taken.subject.value === subject.value)) ?? ofKind[0]
    if (best !== undefined && own.length < PREFILLED_ROWS) own.push(best)
  }
  if (own.length === 0) return null
  const examples = PRACTICE_STATES.filter(({ kind }) => !own.some(state => state.kind === kind))
  return { states: [...own.toSorted((a, b) => a.atMs - b.atMs), ...examples].slice(0, PREFILLED_ROWS) }
}

/**
 * Worksheet: classify replica states during a partition as safe or in need of repair. A good reason can justify either
 * verdict.
 */
export const partitionTableWorksheet: Worksheet<Prefill, Answers, PartitionText> = {
  id: 'partition-table',
  prefillSchema,
  answersSchema,
  examplePrefill: { states: [...EXAMPLE_STATES] },
  practicePrefill: { states: [...PRACTICE_STATES] },
  prefill: prefillFromRound,
  blank: ({ states }) => ({ rows: states.map(() => EMPTY_ROW) }),
  evaluate({ states }, answers) {
    // Prefilled states are all distinct. Added ones are compared by their text.
    const rows = answers.rows.flatMap((row, index) => {
      const state = index < states.length ? index : hasContent(row.state) ? row.state.trim().toLowerCase() : null
      return state === null ? [] : [{ ...row, state }]
    })
    const classified = new Set(rows.flatMap(({ verdict, state }) => (verdict === null ? [] : [state])))
    const explained = new Set(
      rows.flatMap(({ verdict, state, explanation }) => (verdict !== null && hasContent(explanation) ? [state] : [])),
    )
    return [
      atLeastCriterion('marked', classified.size, PREFILLED_ROWS, 'minimum'),
      atLeastCriterion('explained', explained.size, PREFILLED_ROWS, 'target'),
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
