// The debrief components of the class page. They are loaded lazily during the round, so that the debrief appears
// without delay.

import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { ScreensPart } from '#shared/classroom/lesson/slides.ts'
import type { OwnSeats } from '#shared/classroom/own-seats.ts'
import { buildDebriefInSteps, evaluateInSteps } from '#shared/review/debrief/debrief.ts'
import type { RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import { findOwnParts } from '#shared/review/debrief/own-parts.ts'
import { RoundMoments } from '#shared/review/moments/moments.ts'
import { findSplit } from '#shared/review/moments/split.ts'
import { recordingEndMs } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { SegmentedField } from '../../components/forms.tsx'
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

/** A cluster in which the student had a seat. `id` is that of its recording. */
interface OwnCluster extends Pick<OwnSeats, 'own'>, Pick<StudentDebriefProps, 'names'> {
  id: string
  name: string
}

interface RecordedDebriefProps extends Pick<StudentDebriefProps, 'mission' | 'topBar' | 'nextSteps' | 'extras'> {
  /** More than one only for a student who was moved. The most recent comes last. */
  clusters: readonly OwnCluster[]
  /** The part of Compare screens that this student is to see, or null. */
  screensPart: ScreensPart | null
  /** Renders the screen without a debrief. `failure` is null while the recording loads. */
  placeholder: (failure: string | null) => JSX.Element
}

interface Evaluated {
  recording: Recording
  evaluation: RoundEvaluation
}

/** Evaluates the recording of each cluster. `recordings` has the same order as `clusters`. */
function* evaluateAll(mission: Mission, clusters: readonly OwnCluster[], recordings: readonly Recording[]) {
  const evaluated: Evaluated[] = []
  for (const [index, recording] of recordings.entries()) {
    const [first, ...others] = clusters[index]?.own ?? []
    const evaluation = yield* evaluateInSteps(mission, recording, others.length === 0 ? first?.seat : undefined)
    evaluated.push({ recording, evaluation })
  }
  return evaluated
}

/** Fetches and evaluates a student's recordings, and shows Compare screens or their debrief. */
export function RecordedDebrief({ placeholder, ...props }: RecordedDebriefProps) {
  const { mission, clusters } = props
  const [hasFailed, setFailed] = useState(false)
  const ids = clusters.map(({ id }) => id)
  const recordings = useRecordings(mission, ids)
  const areWhole = recordings?.length === ids.length && recordings.every(({ header }) => isPlayable(header.settings))
  const key = JSON.stringify(clusters.map(({ own }) => own))
  const evaluated = useTimeSliced(
    () => (areWhole ? evaluateAll(mission, clusters, recordings) : null),
    [recordings, key],
    { sliceMs: DEBRIEF_SLICE_MS, onFailed: () => setFailed(true) },
  )
  if (recordings === null) return placeholder(null)
  if (!areWhole || hasFailed) return placeholder(texts.unavailable)
  if (evaluated === null) return placeholder(null)
  return <EvaluatedDebrief {...props} key={key} evaluated={evaluated} />
}

interface EvaluatedDebriefProps extends Omit<RecordedDebriefProps, 'placeholder'> {
  evaluated: readonly Evaluated[]
}

/** Compare screens comes first if the cluster had a split, because the debrief would give its answer away. */
function EvaluatedDebrief({ clusters, screensPart, evaluated, ...props }: EvaluatedDebriefProps) {
  const { mission, topBar } = props
  const { parts, score } = useMemo(
    () =>
      findOwnParts(
        evaluated.map((one, index) => ({
          ...one,
          index,
          results: one.evaluation.results,
          own: clusters[index]?.own ?? [],
        })),
      ),
    [evaluated],
  )
  const last = parts.at(-1) ?? fail('a student has a seat in each of their clusters')
  const answered = parts.filter(({ answerCount }) => answerCount > 0)
  const [part, setPart] = useState(() => answered.toSorted((a, b) => a.answerCount - b.answerCount).at(-1) ?? last)
  const [hasContinued, setContinued] = useState(false)
  if (hasContinued && screensPart !== 'answer') setContinued(false)
  const comparison = useMemo(() => {
    const { recording, results } = last.cluster
    const split = screensPart === null ? null : findSplit(mission, results.trace)
    const round = { mission, recording, endMs: recordingEndMs(recording) }
    return split && { split, trace: results.trace, moments: new RoundMoments(round, results) }
  }, [last, screensPart === null])
  function describe({ cluster: { index, results }, seat }: typeof last) {
    const { id, name, names: allNames } = clusters[index] ?? fail('a part has a cluster')
    // A latecomer's name must not stand for what the bot before them did.
    const names = Object.fromEntries(
      Object.entries(allNames).filter(([node]) => !results.quality.hasChangedHands(node)),
    )
    const onReplay = (hash: string): void => void window.open(pathTo(`/replay/${id}${hash}`), '_blank', 'noopener')
    return { cluster: name, node: NODE_IDS[seat] ?? '', names, onReplay }
  }
  if (screensPart !== null && comparison !== null && !(hasContinued && screensPart === 'answer')) {
    const { cluster: _name, ...own } = describe(last)
    return (
      <DebriefFrame topBar={topBar}>
        <CompareScreens
          {...comparison}
          {...own}
          mission={mission}
          part={screensPart}
          onContinue={() => setContinued(true)}
        />
      </DebriefFrame>
    )
  }
  const { names, onReplay } = describe(part)
  const switcher = answered.length > 1 && (
    <SegmentedField
      class="debrief-parts"
      label={texts.inClass.parts}
      value={answered.indexOf(part)}
      options={answered.map((one, value) => ({
        value,
        label: texts.inClass.part({ ...describe(one), count: one.answerCount }),
      }))}
      onChange={value => setPart(answered[value] ?? part)}
    />
  )
  return (
    <StudentDebrief
      {...props}
      topBar={
        <div>
          {topBar}
          {switcher}
        </div>
      }
      recording={part.cluster.recording}
      liveEvaluation={part.cluster.evaluation}
      seat={part.seat}
      own={{ stints: part.stints, score }}
      names={names}
      onReplay={onReplay}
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
  const recording: Recording = {
    header: createHeader(mission, 1, settings, 'Practice', 1),
    entries: [{ t: 'input', input: { kind: 'end', atMs: WARM_UP_MS } }],
  }
  await runInSlices(buildDebriefInSteps(mission, recording, 0), signal)
}
