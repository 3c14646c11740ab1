import type { Coverage } from '../../sim/model/claim.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { foldsOf, joined } from '../common/observed.ts'
import type { Shows } from '../common/observed.ts'
import { trials } from '../common/trials.ts'
import type { Leads, Votes } from './terms.ts'

/**
 * Counts an invariant as exercised once for each node that is a candidate in a term, or that acts as its leader without
 * having been one. The first `ignoredCount` such nodes of each term do not count. O(1) per fact for a fixed cluster
 * size.
 */
export function candidatesTry(votes: Shows<Votes>, leads: Shows<Leads>, free: number): Coverage {
  type State = { terms: { [term: string]: NodeId[] }; exercisedCount: number }
  const meet = (state: State, { node, term }: Pick<Votes, 'node' | 'term'>): void => {
    const candidates = (state.terms[term] ??= [])
    if (candidates.includes(node)) return
    candidates.push(node)
    if (candidates.length > free) state.exercisedCount++
  }
  return trials({
    init: () => ({ terms: {} }),
    folds: joined(
      foldsOf<State, Votes>(votes, (state, vote) => {
        if (vote.to === vote.node) meet(state, vote)
      }),
      foldsOf<State, Leads>(leads, meet),
    ),
  })
}
