import { createWorld } from '#shared/sim/create-world.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

type Kind = Fact['kind']

/** Returns those of `kinds` that can occur in a mission: `stored` needs state on disk. */
export function possibleFactKinds(mission: Mission, kinds: readonly Kind[]): Kind[] {
  const settings = headlessRoundSettings(mission, {
    seed: 1,
    nodes: mission.setup.nodes.defaultCount,
    durationMs: 60_000,
    rules: 'good',
    chaos: 'none',
  })
  const hasDiskState = createWorld(mission, 1, settings).nodes.some(({ self }) => Object.keys(self.disk).length > 0)
  return kinds.filter(kind => hasDiskState || kind !== 'stored')
}
