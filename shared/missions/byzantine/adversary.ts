// The network and the armies of the stages of `byzantine`. The network keeps a vote back for a while, within synchrony,
// so that a lieutenant is asked to decide before it has them all. An army that has been split from another sends a
// scout there, and so finds out.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { observeNode } from '../kit/stages.ts'
import { isTraitor, opposite, recipientsOf, SCHEDULE } from './state.ts'
import type { ByzantineTypes, Reply } from './state.ts'

/** When the held vote arrives, from the start of its battle. That is well before its deadline. */
const RELEASE_MS = [15_000, 21_000] as const

/** Delays one relay to each lieutenant in each battle. The sender is drawn, so the delay reveals no traitor. */
export function adversary({ from, to, body, nowMs, cluster, rng }: AdversaryContext<ByzantineTypes>): AdversaryVerdict {
  if (body.kind !== 'relay') return 'deliver'
  const key = `${to} ${body.battle}`
  const senders = recipientsOf(observeNode(cluster, to).self)
  if (senders[rng.between('held vote', key, 0, senders.length - 1)] !== from) return 'deliver'
  const releaseAtMs = (body.battle - 1) * SCHEDULE.battleMs + rng.between('release', key, ...RELEASE_MS)
  return nowMs < releaseAtMs ? 'hold' : 'deliver'
}

const LOOK_INTERVAL_MS = 1_000

/** Returns a running loyal general who has decided otherwise than the loyal `general`, if there is one. */
function findDissenter({ cluster }: ScriptContext<ByzantineTypes>, general: NodeId, { battle, order }: Reply) {
  if (isTraitor(observeNode(cluster, general).self)) return undefined
  return cluster.nodes.find(({ self, isUp }) => {
    const { moves } = self.disk
    return isUp && !isTraitor(self) && moves.battle === battle && moves.decision === opposite(order)
  })?.self.id
}

/** Each army asks its general once in each battle. At help level L0 it sends no scouts, who would need answering. */
export const scoutingArmies: StageClients<ByzantineTypes> = {
  clientCount: nodes => nodes,
  script(context) {
    const { client, nodes, nowMs, previous, level } = context
    const { battleMs, armyAsksMs, decideByMs } = SCHEDULE
    const general = nodes[client] ?? ''
    const reply = previous?.reply
    if (level !== 'L0' && reply?.kind === 'decision' && nowMs < (reply.battle - 1) * battleMs + decideByMs) {
      const node = findDissenter(context, general, reply)
      if (node === undefined) return { decideAtMs: nowMs + LOOK_INTERVAL_MS }
      return { atMs: nowMs, node, operation: { kind: 'scout', battle: reply.battle } }
    }
    const battle = Math.floor((nowMs - armyAsksMs) / battleMs) + 2
    return { atMs: (battle - 1) * battleMs + armyAsksMs, node: general, operation: { kind: 'decide', battle } }
  },
}
