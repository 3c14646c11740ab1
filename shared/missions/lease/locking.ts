import type { LockTracker } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'

interface State {
  holder: NodeId | null
  isWorking: boolean
  /** Workers who were seen to ask by hand, and those who have been paused. */
  byHand: { [node: NodeId]: true }
  slept: { [node: NodeId]: true }
}

/**
 * Who holds the lock. While students work, only they count as at work, and first those who have not slept yet: a plan
 * that hit a bot would keep the night from the one who came to have it.
 */
export const locking: LockTracker = {
  init: (): State => ({ holder: null, isWorking: false, byHand: {}, slept: {} }),
  fold(state: State, fact) {
    if (fact.kind === 'seat-changed') delete state.byHand[fact.node]
    if (fact.kind === 'paused') state.slept[fact.node] = true
    if ((fact.kind === 'paused' || fact.kind === 'crashed') && fact.node === state.holder) state.isWorking = false
    if (fact.kind !== 'acted') return
    const { node, rule, action } = fact
    if (action.kind === 'ask' && rule === null) state.byHand[node] = true
    if (action.kind === 'take') state.holder = node
    if (node === state.holder) state.isWorking = action.kind === 'begin'
  },
  holder: ({ holder }: State) => holder,
  isInCriticalSection({ holder, isWorking, byHand, slept }: State) {
    const students = Object.keys(byHand)
    const rested = students.filter(node => slept[node] === undefined)
    const awaited = rested.length > 0 ? rested : students
    return isWorking && (awaited.length === 0 || awaited.includes(holder ?? ''))
  },
}
