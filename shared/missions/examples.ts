// The stored example of each mission's central mistake: faultless play with one slip. `npm run examples` records them.

import type { Recording } from '../recording/format.ts'
import { parseRecording } from '../recording/replay.ts'
import type { Mission } from '../sim/model/mission.ts'
import recordings from './examples.json' with { type: 'json' }

/** Returns the recording of a mission's example, whose best incident is the slip. Null if it has none. */
export function exampleOf(mission: Mission): Recording | null {
  const parsed = parseRecording({ [mission.id]: mission }, new Map(Object.entries(recordings)).get(mission.id) ?? '')
  return parsed.ok ? parsed.recording : null
}
