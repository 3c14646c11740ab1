import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { texts } from '#text/projector'

/** Lists the values that a mission's rules refer to, such as R, W and N. Empty if it has no cluster-wide parameters. */
export function listParameters(mission: Mission, nodeCount: number, chosen: ProjectorView['chosen'] = {}): string[] {
  const values = Object.entries(mission.setup.parameters ?? {}).map(
    ([name, { label, defaultValue }]) => `${label}: ${chosen[name] ?? defaultValue(nodeCount)}`,
  )
  return values.length === 0 ? [] : [...values, `${texts.nodeCount}: ${nodeCount}`]
}
