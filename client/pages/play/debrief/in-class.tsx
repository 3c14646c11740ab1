// The debrief components of the class page. They are loaded lazily during the round, so that the debrief appears
// without delay.

import { useEffect, useState } from 'preact/hooks'
import { texts } from '../../../texts/debrief.ts'

import { SoloRound } from '../../solo/solo-round.tsx'
import { Button } from '../../../components/controls.tsx'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import { RoundSummary, SummaryPlaceholder, useDebrief } from './round-summary.tsx'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { SoloChoice } from '../../../solo/solo-game.ts'
import { startSolo } from '../../../solo/solo-game.ts'
import { useRecordings } from '../../../components/hooks/use-recordings.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { runInSlices } from '../../../model/what-if/run-in-slices.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { parseReplayable } from '#shared/recording/replay.ts'
import { buildDebriefInSteps } from '#shared/debrief/debrief.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { findStartPosition } from '#shared/sim/model/view/start-position.ts'

/** Shows a seat's debrief from the recording `id`. Calls `onFailed` if the recording cannot be replayed here. */
export function ClassDebrief({
  id,
  node,
  metrics,
  onFailed,
  onAgain,
}: {
  id: string | null
  node: NodeId
  metrics: MetricsUpdate['values'] | null
  onFailed: () => void
  onAgain: (choice: SoloChoice) => void
}) {
  const recordings = useRecordings(id === null ? [] : [id])
  const recording = recordings?.[0] ?? null
  const seat = NODE_IDS.indexOf(node)
  const mission = recording === null ? null : getMissionIfLoaded(recording.header.missionId)
  const debrief = useDebrief(mission, recording, seat, onFailed)
  useEffect(() => {
    if (id !== null && recordings?.length === 0) onFailed()
  }, [recordings])
  if (recording === null || mission === null || debrief === null) return <SummaryPlaceholder />
  const { seed, settings } = recording.header
  // Reuse a start position's own fault plan: its steps wait for node behaviour, so their times differ between attempts.
  const steps = findStartPosition(mission, settings.position)?.faultPlan ?? debrief.faults
  const retry = (): void =>
    onAgain({
      mission,
      seed,
      level: settings.level,
      nodes: settings.nodes,
      minutes: debrief.endMs / 60_000,
      chaos: true,
      hidden: false,
      position: settings.position,
      previousStars: debrief.result.stars,
      again: { seat, settings: { ...settings, durationMs: Math.max(1_000, debrief.endMs) }, steps },
    })
  return (
    <RoundSummary
      mission={mission}
      recording={recording}
      debrief={debrief}
      metrics={metrics}
      onAgain={retry}
      onReplay={hash => window.open(pathTo(`/replay/${id}${hash}`), '_blank', 'noopener')}
    />
  )
}

/**
 * Replays the round's seed and faults as a solo game with bots. It stays within the class page, so the student returns
 * when the class moves on.
 */
export function RetryWithBots({ choice, onBack }: { choice: SoloChoice; onBack: () => void }) {
  const [solo, setSolo] = useState(() => startSolo(choice))
  return (
    <SoloRound
      solo={solo}
      onAgain={next => setSolo(startSolo(next))}
      navButtons={<Button onClick={onBack}>{texts.keys.back}</Button>}
    />
  )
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
  const recording = parseReplayable(
    encodeRecording({
      header: createHeader(mission, 1, settings, 'Practice', 1),
      entries: [{ t: 'input', input: { kind: 'end', atMs: WARM_UP_MS } }],
    }),
  )
  if (recording !== null) await runInSlices(buildDebriefInSteps(mission, recording, 0), signal, () => undefined)
}
