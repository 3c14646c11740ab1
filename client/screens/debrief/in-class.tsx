// The debrief components of the class page. They are loaded lazily during the round, so that the debrief appears
// without delay.

import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { ScreensPart } from '#shared/classroom/lesson/slides.ts'
import { buildDebriefInSteps, evaluateInSteps } from '#shared/review/debrief/debrief.ts'
import type { RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import { RoundMoments } from '#shared/review/moments/moments.ts'
import { findSplit } from '#shared/review/moments/split.ts'
import { recordingEndMs } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { pathTo } from '../../navigation/paths.ts'
import { runInSlices } from '../../model/run-in-slices.ts'
import { texts } from '#text/student-debrief'
import { CompareScreens } from './compare-screens.tsx'
import { DebriefFrame } from './debrief-frame.tsx'
import { DEBRIEF_SLICE_MS, StudentDebrief } from './student-debrief.tsx'
import type { StudentDebriefProps } from './student-debrief.tsx'
import { isPlayable } from '#shared/sim/model/stages.ts'

interface RecordedDebriefProps extends Omit<StudentDebriefProps, 'recording' | 'seat' | 'liveEvaluation' | 'onReplay'> {
  id: string
  node: NodeId
  /** The part of Compare screens that this student is to see, or null. */
  screensPart: ScreensPart | null
  /** Renders the screen without a debrief. `failure` is null while the recording loads. */
  placeholder: (failure: string | null) => JSX.Element
}

/** Fetches and evaluates the recording `id`, and shows Compare screens or the debrief of one of its nodes. */
export function RecordedDebrief({ placeholder, ...props }: RecordedDebriefProps) {
  const { mission, id } = props
  const seat = NODE_IDS.indexOf(props.node)
  const [hasFailed, setFailed] = useState(false)
  const recordings = useRecordings(mission, [id])
  const recording = recordings?.find(({ header }) => isPlayable(header.settings))
  const evaluation = useTimeSliced(
    () => (recording ? evaluateInSteps(mission, recording, seat) : null),
    [recording, seat],
    {
      sliceMs: DEBRIEF_SLICE_MS,
      onFailed: () => setFailed(true),
    },
  )
  if (recordings === null) return placeholder(null)
  if (recording === undefined || hasFailed) return placeholder(texts.unavailable)
  if (evaluation === null) return placeholder(null)
  return <EvaluatedDebrief {...props} recording={recording} evaluation={evaluation} />
}

interface EvaluatedDebriefProps extends Omit<RecordedDebriefProps, 'placeholder'> {
  recording: Recording
  evaluation: RoundEvaluation
}

/** Compare screens comes first if the cluster had a split, because the debrief would give its answer away. */
function EvaluatedDebrief({ id, node, screensPart, evaluation, ...props }: EvaluatedDebriefProps) {
  const { mission, recording, names, topBar } = props
  const { results } = evaluation
  const [hasContinued, setContinued] = useState(false)
  if (hasContinued && screensPart !== 'answer') setContinued(false)
  const comparison = useMemo(() => {
    const split = screensPart === null ? null : findSplit(mission, results.trace)
    const round = { mission, recording, endMs: recordingEndMs(recording) }
    return split && { split, trace: results.trace, moments: new RoundMoments(round, results) }
  }, [results, screensPart === null])
  const onReplay = (hash: string): void => void window.open(pathTo(`/replay/${id}${hash}`), '_blank', 'noopener')
  if (screensPart === null || comparison === null || (hasContinued && screensPart === 'answer'))
    return <StudentDebrief {...props} seat={NODE_IDS.indexOf(node)} liveEvaluation={evaluation} onReplay={onReplay} />
  return (
    <DebriefFrame topBar={topBar}>
      <CompareScreens
        {...comparison}
        mission={mission}
        node={node}
        names={names}
        part={screensPart}
        onContinue={() => setContinued(true)}
        onReplay={onReplay}
      />
    </DebriefFrame>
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
  const recording: Recording = {
    header: createHeader(mission, 1, settings, 'Practice', 1),
    entries: [{ t: 'input', input: { kind: 'end', atMs: WARM_UP_MS } }],
  }
  await runInSlices(buildDebriefInSteps(mission, recording, 0), signal)
}
