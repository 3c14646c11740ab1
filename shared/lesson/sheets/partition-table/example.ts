import type { State } from './shape.ts'

/** A, B and D beyond the cut, C and E before it. `values` are theirs, in that order. */
function example(state: Pick<State, 'kind' | 'atMs' | 'key' | 'about'> & Partial<State>, values: number[]): State {
  const copies = ['A', 'B', 'D', 'C', 'E'].map((node, at) => ({ node, value: String(values[at]) }))
  const sides = { far: copies.slice(0, 3), near: copies.slice(3) }
  return { read: 3, write: 3, ...sides, other: null, isRefused: false, isExample: true, ...state }
}

/** Four states of four kinds, from a round that nobody played. */
export const EXAMPLE_STATES: readonly State[] = [
  example({ kind: 'behind', atMs: 68_000, key: 'x', about: { by: 'A', value: '4' } }, [4, 4, 4, 3, 3]),
  example(
    { kind: 'half-done', atMs: 75_000, key: 'y', about: { by: 'C', value: '9' }, isRefused: true },
    [2, 2, 2, 9, 2],
  ),
  example(
    { kind: 'rivals', atMs: 84_000, key: 'y', about: { by: 'A', value: '5' }, other: { by: 'E', value: '8' } },
    [5, 5, 2, 8, 8],
  ),
  example({ kind: 'too-few', atMs: 91_000, key: 'x', about: { by: 'C', value: '7' } }, [4, 4, 4, 7, 7]),
]
