import { createWorld } from '#shared/sim/create-world.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

type Kind = Fact['kind']
const CLIENT_FACT_KINDS: readonly Kind[] = ['asked', 'requested', 'unreachable', 'replied', 'redirected', 'expired']

/**
 * Returns those of `kinds` that can occur in a mission. Client facts need clients, and `stored` needs state on disk.
 */
export function possibleFactKinds(mission: Mission, kinds: readonly Kind[]): Kind[] {
  const settings = headlessRoundSettings(mission, {
    seed: 1,
    nodes: mission.setup.nodes.defaultCount,
    durationMs: 60_000,
    rules: 'good',
    chaos: 'none',
  })
  const hasDiskState = createWorld(mission, 1, settings).nodes.some(({ self }) => Object.keys(self.disk).length > 0)
  const hasClients = mission.workload.clientCount(mission.setup.nodes.defaultCount, 'L2') > 0
  return kinds.filter(kind => (hasClients || !CLIENT_FACT_KINDS.includes(kind)) && (hasDiskState || kind !== 'stored'))
}
