import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { buildReportInSteps } from '#shared/review/report/index.ts'
import type { ReportWithViewerInfo } from '#shared/review/report/names.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, Self, SimMs } from '#shared/sim/model/types.ts'
import { fetchRecordingInfo } from '../../api/recording-info.ts'
import { runInSlices } from '../../model/run-in-slices.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { texts as replayTexts } from '#text/replay'
import { texts } from '#text/report'
import { fail } from '#shared/sim/model/assert.ts'
import { LISTED_MISTAKES_MAX } from './decisions.tsx'
import { loadRecordingFile, loadRecordingById } from '../replay/load.ts'
import type { LoadState } from '../replay/load.ts'
import { formatLocalDate, recordingStem } from '../../storage/document-name.ts'

/**
 * A report ready to be shown. It keeps no reference to the replayed round, to save memory when the reports of a whole
 * class are loaded.
 */
export interface LoadedReport extends ReportWithViewerInfo {
  /** The recording's id on the server; null for a local file. */
  id: string | null
  mission: Mission
  /** Returns a node's state at one of the listed decisions. Throws for any other time. */
  selfAt: (node: NodeId, atMs: SimMs) => Self
  /** The base name for downloads, without an extension. */
  stem: string
}

/** The state of loading a report. */
export type ReportLoadState =
  | { state: 'waiting'; statusText: string }
  | { state: 'failed'; statusText: string; canRetry: boolean }
  | { state: 'ready'; loaded: LoadedReport }

/**
 * Loads a recording by id or from a file, replays it and builds its report. Reports each state to `onState` and never
 * rejects. Resolves to null if it fails or is aborted.
 */
export async function loadReport(
  source: string | File,
  onState: (state: ReportLoadState) => void,
  signal: AbortSignal,
): Promise<LoadedReport | null> {
  const id = typeof source === 'string' ? source : null
  const about = id === null ? Promise.resolve(null) : fetchRecordingInfo(id)
  const handleLoadState = (state: LoadState): void => {
    if (state.state === 'failed') onState(state)
    else if ('statusText' in state) onState({ state: 'waiting', statusText: state.statusText })
  }
  const ready = await (typeof source === 'string'
    ? loadRecordingById(source, handleLoadState, signal)
    : loadRecordingFile(source, handleLoadState, signal))
  if (ready === null) return null
  try {
    onState({ state: 'waiting', statusText: texts.computing })
    const { round, name } = ready
    const report = await runInSlices(buildReportInSteps(round.replayed, round.mission, round.evaluation), signal)
    const { replayed, mission } = round
    const selfAt = snapshotNodeStates(
      round,
      report.seats.flatMap(({ seat, node, quality }) =>
        (quality?.mistakes ?? []).slice(0, LISTED_MISTAKES_MAX).map(({ atMs }) => ({ seat, node, atMs })),
      ),
    )
    const recordingInfo = await about
    const stem =
      recordingInfo === null
        ? name.replace(/\.(jsonl|json|txt)$/, '')
        : recordingStem(recordingInfo, replayed.recording.header)
    const loaded = { report, recordingInfo, id, mission, selfAt, stem }
    onState({ state: 'ready', loaded })
    return loaded
  } catch (error) {
    if (signal.aborted) return null
    console.error(error)
    onState({ state: 'failed', statusText: replayTexts.failed.broken, canRetry: false })
    return null
  }
}

/** Captures node states at the given times. Visits them in time order, so that nothing is replayed twice. */
function snapshotNodeStates(
  round: ReplayRound,
  requests: readonly { seat: number; node: NodeId; atMs: SimMs }[],
): LoadedReport['selfAt'] {
  const selves = new Map<string, Self>()
  for (const { seat, node, atMs } of requests.toSorted((a, b) => a.atMs - b.atMs)) {
    const self = round.cursor.at(atMs).selves[seat]
    if (self !== undefined) selves.set(`${node} ${atMs}`, structuredClone(self))
  }
  return (node, atMs) => selves.get(`${node} ${atMs}`) ?? fail(`the state of ${node} at ${atMs} ms was not stored`)
}

/** Returns the line above a report's heading: the mission, and the class and date of the round if they are known. */
export function reportOrigin({ mission, recordingInfo }: LoadedReport): string {
  const { classTitle, startedAtMs } = recordingInfo ?? {}
  const date =
    startedAtMs === undefined ? texts.printedOn({ date: formatLocalDate(Date.now()) }) : formatLocalDate(startedAtMs)
  return [topicHeading(mission.id).name, classTitle, date].filter(Boolean).join(' · ')
}
