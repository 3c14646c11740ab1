// The students' bets about the global state. Each role has at least two.

import type { DebriefText } from '#text/missions/lease'
import { fail } from '../../../sim/model/assert.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalNodeState, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { activeGrant } from '../queries.ts'
import type { LeaseTypes, Self } from '../state.ts'

type Global = GlobalState<LeaseTypes>

export const serverOf = ({ nodes }: Global, role: 'lock' | 'file'): Self =>
  nodes.find(({ self }) => self.role === role)?.self ?? fail(`no node has the role ${role}`)

/** Returns the worker whose lease is valid on the lock service's clock. */
const actualHolder = (global: Global): NodeId | null => activeGrant(serverOf(global, 'lock'))?.node ?? null

/** Returns the workers that have a lease in memory, whether or not it has expired. */
const selfDeclaredHolders = ({ nodes }: Global): GlobalNodeState<LeaseTypes>[] =>
  nodes.filter(({ self, state }) => state !== 'crashed' && self.memory.lease !== null)

export const createBets = ({ bets: t, actual }: DebriefText): BetDefinitions<LeaseTypes> => ({
  awake: {
    values(self) {
      const grant = activeGrant(self)
      return grant === null ? null : [NODE_IDS.indexOf(grant.node)]
    },
    isAboutPeer: true,
    question: ([seat]) => t.holderRunning({ node: nodeAtSeat(seat) }),
    settle({ nodes }, _self, [seat = 0]) {
      const state = nodes[seat]?.state ?? 'crashed'
      return settleYesNoBet(state === 'ok', actual.state[state]({ node: nodeAtSeat(seat) }))
    },
  },
  newer: {
    values: self => (self.role === 'file' ? [self.disk.fence] : null),
    question: ([token = 0]) => t.newerToken({ token }),
    settle(global, _self, [token = 0]) {
      const latestToken = serverOf(global, 'lock').disk.grant?.token ?? 0
      return settleYesNoBet(latestToken > token, actual.latestToken({ token: latestToken }))
    },
  },
  taken: {
    values: self => (self.role === 'worker' && self.memory.lease === null ? [] : null),
    question: () => t.lockHeld,
    settle: global => settleYesNoBet(actualHolder(global) !== null, actual.holder({ node: actualHolder(global) })),
  },
  believers: {
    question: () => t.holderCount,
    answers: t.holderCounts,
    settle(global) {
      const count = selfDeclaredHolders(global).length
      return { answerIndex: Math.min(count, 2), actual: actual.holderCount({ count }) }
    },
  },
})
