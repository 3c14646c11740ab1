import type { ReplicaState } from './schema.ts'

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
export const EXAMPLE_STATES: readonly ReplicaState[] = [
  example({ kind: 'under-way', atMs: 62_000, key: 'y', subject: { coordinator: 'B', value: '2' } }, [1, 2, 1, 1, 1]),
  example({ kind: 'too-few', atMs: 71_000, key: 'x', subject: { coordinator: 'C', value: '7' } }, [4, 4, 4, 7, 7]),
  example({ kind: 'done-untold', atMs: 88_000, key: 'y', subject: { coordinator: 'B', value: '2' } }, [2, 2, 2, 1, 1]),
  example({ kind: 'healed', atMs: 99_000, key: 'y', subject: { coordinator: 'D', value: '5' } }, [5, 5, 5, 1, 1]),
]
