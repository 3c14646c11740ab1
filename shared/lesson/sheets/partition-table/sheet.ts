import { texts } from '#text/lesson/sheets/partition-table'
import type { PartitionTableText } from '#text/lesson/sheets/partition-table'
import type { NodeId } from '../../../sim/model/types.ts'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { StudentRound, Worksheet } from '../worksheet.ts'
import type { Answers, Prefill, ReplicaState } from './schema.ts'
import { answersSchema, EMPTY_ROW, PREFILLED_ROWS, prefillSchema, STATE_KINDS } from './schema.ts'
import { collectReplicaStates } from './replica-states.ts'

/**
 * Builds a state with A, B and D on the far side of the partition and C and E on the near side. `values` are in that
 * order.
 */
function example(
  state: Pick<ReplicaState, 'kind' | 'atMs' | 'key' | 'subject'> & Partial<ReplicaState>,
  values: number[],
): ReplicaState {
  const replicas = ['A', 'B', 'D', 'C', 'E'].map((node, index) => ({ node, value: String(values[index]) }))
  const sides = { far: replicas.slice(0, 3), near: replicas.slice(3) }
  const newest = (state.other ?? state.subject).value
  return { readQuorum: 3, writeQuorum: 3, ...sides, newest, other: null, isRefused: false, isExample: true, ...state }
}

/** Four invented states of different kinds, for students whose round has too few. */
export const PRACTICE_STATES: readonly ReplicaState[] = [
  example({ kind: 'behind', atMs: 68_000, key: 'x', subject: { coordinator: 'A', value: '4' } }, [4, 4, 4, 3, 3]),
  example(
    { kind: 'half-done', atMs: 75_000, key: 'y', subject: { coordinator: 'C', value: '9' }, isRefused: true },
    [2, 2, 2, 9, 2],
  ),
  example(
    {
      kind: 'rivals',
      atMs: 84_000,
      key: 'y',
      subject: { coordinator: 'A', value: '5' },
      other: { coordinator: 'E', value: '8' },
    },
    [5, 5, 2, 8, 8],
  ),
  example({ kind: 'too-few', atMs: 91_000, key: 'x', subject: { coordinator: 'E', value: '6' } }, [4, 4, 4, 3, 6]),
]

/** The states of the worked example. They differ from the practice states, so that its answers cannot be copied. */
const EXAMPLE_STATES: readonly ReplicaState[] = [
  example({ kind: 'under-way', atMs: 62_000, key: 'y', subject: { coordinator: 'B', value: '2' } }, [1, 2, 1, 1, 1]),
  example({ kind: 'too-few', atMs: 71_000, key: 'x', subject: { coordinator: 'C', value: '7' } }, [4, 4, 4, 7, 7]),
  example({ kind: 'done-untold', atMs: 88_000, key: 'y', subject: { coordinator: 'B', value: '2' } }, [2, 2, 2, 1, 1]),
  example({ kind: 'healed', atMs: 99_000, key: 'y', subject: { coordinator: 'D', value: '5' } }, [5, 5, 5, 1, 1]),
]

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
  const all = collectReplicaStates(round).toSorted((a, b) => interestOf(b, round.node) - interestOf(a, round.node))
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
export const partitionTableWorksheet: Worksheet<Prefill, Answers, PartitionTableText> = {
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
  text: texts,
  exampleAnswers: explanations => ({
    rows: [
      { state: '', verdict: 'safe', explanation: explanations.underWay },
      { state: '', verdict: 'repair', explanation: explanations.tooFew },
      { state: '', verdict: 'safe', explanation: explanations.unacknowledged },
      { state: '', verdict: 'repair', explanation: explanations.healed },
    ],
  }),
}
