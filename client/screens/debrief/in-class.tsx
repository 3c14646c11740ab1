// The debrief components of the class page. They are loaded lazily during the round, so that the debrief appears
// without delay.

import type { JSX } from 'preact'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { pathTo } from '../../navigation/paths.ts'
import { runInSlices } from '../../model/run-in-slices.ts'
import { texts } from '#text/student-debrief'
import { StudentDebrief } from './student-debrief.tsx'
import type { StudentDebriefProps } from './student-debrief.tsx'
import { isPlayable } from '#shared/sim/model/stages.ts'

interface RecordedDebriefProps extends Omit<StudentDebriefProps, 'recording' | 'seat' | 'onReplay'> {
  id: string
  node: NodeId
  /** Renders the screen without a debrief. `failure` is null while the recording loads. */
  placeholder: (failure: string | null) => JSX.Element
}

/** Fetches the recording `id`, and shows the debrief of one of its nodes. */
export function RecordedDebrief({ id, node, placeholder, ...props }: RecordedDebriefProps) {
  const recordings = useRecordings(props.mission, [id])
  if (recordings === null) return placeholder(null)
  const [recording] = recordings
  if (recording === undefined || !isPlayable(recording.header.settings)) return placeholder(texts.unavailable)
  const openReplay = (hash: string): void => void window.open(pathTo(`/replay/${id}${hash}`), '_blank', 'noopener')
  return <StudentDebrief {...props} recording={recording} seat={NODE_IDS.indexOf(node)} onReplay={openReplay} />
}

/** Simulated duration of the round that `warmUpDebrief` plays. */
const WARM_UP_MS = 200_000

/** Computes and discards the debrief of a dummy round to warm up the JIT. Cold code is several times slower. */
export async function warmUpDebrief(mission: Mission, signal: AbortSignal): Promise<void> {
  const settings = createSettings(
    mission,
    1,
    mission.setup.nodes.defaultCount,
    WARM_UP_MS,
    'L2',
    nodeIds(mission.setup.nodes.defaultCount).map((_, seat) => (seat === 0 ? 'student' : 'bot')),
  )
  const recording: Recording = {
    header: createHeader(mission, 1, settings, 'Practice', 1),
    entries: [{ t: 'input', input: { kind: 'end', atMs: WARM_UP_MS } }],
  }
  await runInSlices(buildDebriefInSteps(mission, recording, 0), signal)
}
