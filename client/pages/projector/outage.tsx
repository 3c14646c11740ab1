import { describeClassFinding, describeOutage } from '#shared/describe/outage.ts'
import { findOutage } from '#shared/outages/index.ts'
import { replayIncrementally } from '#shared/recording/replay.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { texts } from '#text/outages'
import { fetchRecordings } from '../../api/recordings.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { OutageNote } from '../../components/outage/outage-note.tsx'
import { runInSlices } from '../../model/run-in-slices.ts'
import { Screen } from './screen.tsx'

interface ProjectorOutageProps {
  id: string
  mission: Mission
  clusters: ProjectorView['clusters']
}

/** Replays each cluster, and says what the round showed of the outage's point. Empty if a recording is unreadable. */
async function loadFinding({ id, mission, clusters }: ProjectorOutageProps, signal: AbortSignal): Promise<string> {
  const point = findOutage(id)?.point
  const measured = []
  for (const { name, recording: recordingId } of clusters) {
    const [recording] = recordingId === null ? [] : await fetchRecordings(mission, [recordingId], signal)
    if (recording === undefined || point === undefined) return ''
    const { facts } = await runInSlices(replayIncrementally(mission, recording), signal)
    measured.push({ name, value: point.measure(facts, mission) })
  }
  return describeClassFinding(id, measured)
}

/** Tells the class which real outage it has played, and what its round showed. */
export function ProjectorOutage(props: ProjectorOutageProps) {
  const { id, clusters } = props
  const finding = useLoaded(signal => loadFinding(props, signal), [clusters.map(({ recording }) => recording).join()])
  return (
    <Screen
      class="projector-outage"
      title={describeOutage(id).title}
      subtitle={texts.playedByClass}
      footer={<p role="status">{finding}</p>}
    >
      <OutageNote id={id} />
    </Screen>
  )
}
