// The faults that a mission offers with one press: the four buttons of the fault bar, and its suggested presets. Each
// has an effect in that mission, which `npm run bench -- presses` measures.

import { fail } from '../sim/model/assert.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { SimMs } from '../sim/model/types.ts'
import { ALL_LINKS } from './common.ts'
import { faultRegistry } from './index.ts'
import type { FaultId } from './index.ts'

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

/** The parameters of the Delay button, and of a delay that is started from the stage. */
export const DELAY_PARAMS = { extraMs: 5_000, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 } as const

const BUTTON_PARAMS = {
  partition: { side: ['leaders-minority'] },
  loss: { ...ALL_LINKS, share: 60 },
  latency: { ...ALL_LINKS, ...DELAY_PARAMS },
  crash: { nodes: ['leader'] },
} as const satisfies { readonly [Type in FaultId]?: FaultParams }

const faultOf = (type: string): Fault => faultRegistry[type] ?? fail(`there is no fault ${type}`)

const durationOf = ({ link, defaultDurationMs }: Fault): SimMs =>
  link === undefined ? defaultDurationMs : NETWORK_DURATION_MS

/** Returns the faults of the mission's buttons: Partition, Drop, Delay and Crash. */
export const buttonFaults = ({ faults: { buttonParams } }: Pick<Mission, 'faults'>): SuggestedFault[] =>
  Object.entries(BUTTON_PARAMS).map(([type, params]) => ({
    id: type,
    type,
    params: { ...params, ...buttonParams?.[type] },
    durationMs: durationOf(faultOf(type)),
  }))

/** Returns the mission's suggested presets. Throws `AssertionFailed` if it names one that does not exist. */
export const suggestedPresets = ({ faults: { suggested } }: Pick<Mission, 'faults'>): SuggestedFault[] =>
  suggested.map(id => {
    const [type = '', presetId] = id.split('/')
    const fault = faultOf(type)
    const preset = fault.presets?.find(other => other.id === presetId) ?? fail(`there is no preset ${id}`)
    return { id, type, params: preset.params, durationMs: preset.durationMs ?? durationOf(fault) }
  })

/** Returns the mission's buttons, followed by its suggested presets. `suggestedFaultTitle` names them. */
export const suggestedFaults = (mission: Pick<Mission, 'faults'>): SuggestedFault[] => [
  ...buttonFaults(mission),
  ...suggestedPresets(mission),
]
