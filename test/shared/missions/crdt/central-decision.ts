import { covers, latestAdds } from '#shared/missions/crdt/or-set.ts'
import { openQuestion } from '#shared/missions/crdt/protocol.ts'
import { stateOf } from '#shared/missions/crdt/state.ts'
import type { CrdtTypes } from '#shared/missions/crdt/state.ts'
import type { CentralDecision } from '../stages.ts'

/** An add meets a concurrent remove: neither replica has seen the other's update. */
export const isCentralDecision: CentralDecision<CrdtTypes> = (self, { group }) => {
  const question = group === 'merge' ? openQuestion(self) : undefined
  const [received] = self.memory.queue
  if (question === undefined || received === undefined || question.isSeen) return false
  const own = stateOf(self.disk, question.item)
  const [adding, removing] = question.holder === 'own' ? [own, received.state] : [received.state, own]
  return latestAdds(removing.observedByRemoves).some(tag => !covers(adding.observedByRemoves, tag))
}
