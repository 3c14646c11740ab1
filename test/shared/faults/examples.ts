import { ALL_LINKS, LEADER_LINKS } from '#shared/faults/common.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'

const WITHOUT_PRESETS: { readonly [type: string]: readonly FaultParams[] } = {
  partition: [
    { side: ['half'] },
    { side: ['leader'] },
    { side: ['any'] },
    { side: ['leaders-minority'] },
    { side: ['leaders-majority'] },
  ],
  ring: [{}],
  'burst-loss': [
    { ...ALL_LINKS, p: 5, r: 20, lossBad: 100, lossGood: 0 },
    { ...ALL_LINKS, p: 3, r: 6, lossBad: 70, lossGood: 2 },
  ],
  corrupt: [{ ...ALL_LINKS, share: 10, damage: 'caught by a checksum' }],
  rate: [
    { ...ALL_LINKS, perMinute: 12, queue: 4, drop: 'newest' },
    { ...LEADER_LINKS, perMinute: 6, queue: 2, drop: 'oldest' },
  ],
  hold: [ALL_LINKS, LEADER_LINKS],
  restart: [{ nodes: ['leader'] }, { nodes: ['all'] }],
  'clock-strobe': [{ nodes: ['any'], byMs: 4_000, everyMs: 2_000 }],
}

/** Returns typical parameters of a fault, with node selectors, so that they fit every cluster size. */
export const exampleParamsOf = (type: string): readonly FaultParams[] =>
  faultRegistry[type]?.presets?.map(({ params }) => params) ?? WITHOUT_PRESETS[type] ?? fail(`${type} has no examples`)
