// The faults that a mission offers with one press: the four buttons of the fault bar, and its suggested presets. Each
// has an effect in that mission, which `npm run bench -- presses` measures.

import type { FaultParams } from '../sim/model/fault.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { SimMs } from '../sim/model/types.ts'
import { ALL_LINKS } from './common.ts'
import { faultRegistry, faults } from './index.ts'

/** A fault that one press starts. Its nodes are selectors. */
export interface SuggestedFault {
  /** A button's type, such as `partition`, or a preset's type and id, such as `pause/stall`. */
  id: string
  type: string
  params: FaultParams
  durationMs: SimMs
}

/** How long a network fault lasts, unless the instructor chooses another duration. */
export const NETWORK_DURATION_MS = 60_000

const BUTTONS: readonly SuggestedFault[] = [
  { type: 'partition', params: { side: ['leaders-minority'] }, durationMs: NETWORK_DURATION_MS },
  { type: 'loss', params: { ...ALL_LINKS, share: 30 }, durationMs: NETWORK_DURATION_MS },
  {
    type: 'latency',
    params: { ...ALL_LINKS, extraMs: 5_000, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 },
    durationMs: NETWORK_DURATION_MS,
  },
  { type: 'crash', params: { nodes: ['leader'] }, durationMs: faults.crash.durationMsMax },
].map(button => ({ id: button.type, ...button }))

/** Returns the mission's buttons, followed by its suggested presets. `suggestedFaultTitle` names them. */
export function suggestedFaults(mission: Pick<Mission, 'faults'>): SuggestedFault[] {
  const presets = mission.faults.suggested.flatMap(type => {
    const fault = faultRegistry[type]
    const defaultMs = fault?.link === undefined ? (fault?.defaultDurationMs ?? 0) : NETWORK_DURATION_MS
    return (fault?.presets ?? []).map(({ id, params, durationMs }) => ({
      id: `${type}/${id}`,
      type,
      params,
      durationMs: durationMs ?? defaultMs,
    }))
  })
  return [...BUTTONS, ...presets]
}
