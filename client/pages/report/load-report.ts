import { forkOriginOf } from '#shared/fork/run.ts'
import { reportSteps } from '#shared/report/index.ts'
import type { NamedReport } from '#shared/report/names.ts'
import { parSteps } from '#shared/report/par.ts'
import type { Par } from '#shared/report/par.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { NodeId, Self, SimMs } from '#shared/sim/model/types.ts'
import { describeViolation } from '../../localized/fact-words.ts'
import { fetchRecordingInfo } from '../../link/api/recording-info.ts'
import { inSlices } from '../../model/what-if/in-slices.ts'
import type { Round } from '../../model/replay/replay.ts'
import { texts as replayTexts } from '../../texts/replay.ts'
import { texts } from '../../texts/report.ts'
import { MISSED_SHOWN } from '../play/decisions.tsx'
import { loadFile, loadId } from '../replay/load.ts'
import type { Loading } from '../replay/load.ts'

/** A report ready to be shown. It does not hold on to the round, because a class has many. */
export interface Loaded extends NamedReport {
  /** The recording's id on the server; null for a local file. */
  id: string | null
  mission: Mission
  /** The score of correct bots in this round; null if it was not requested or only stored facts are available. */
  par: Par | null
  /** Returns a node's state at one of the listed decisions. Throws for any other time. */
  selfAt: (node: NodeId, atMs: SimMs) => Self
  /** The base name for downloads, without an extension. */
  stem: string
}

/** The state of loading a report. */
export type Making =
  | { state: 'waiting'; statusText: string }
  | { state: 'failed'; statusText: string; retry: boolean }
  | { state: 'ready'; loaded: Loaded }

/**
 * Loads a recording by id or from a file, replays it and builds its report. Reports each state to `onState` and never
 * rejects. `withPar` simulates the round another hundred times with bots.
 */
export async function loadReport(
  source: string | File,
  onState: (now: Making) => void,
  signal: AbortSignal,
  withPar = false,
): Promise<void> {
  const id = typeof source === 'string' ? source : null
  const about = id === null ? Promise.resolve(null) : fetchRecordingInfo(id)
  const come: { ready: Extract<Loading, { state: 'ready' }> | null } = { ready: null }
  const hear = (now: Loading): void => {
    if (now.state === 'ready') come.ready = now
    else if (now.state === 'failed') onState({ state: 'failed', statusText: now.statusText, retry: now.retry })
    else if (now.state !== 'idle') onState({ state: 'waiting', statusText: now.statusText })
  }
  await (typeof source === 'string' ? loadId(source, hear, signal) : loadFile(source, hear, signal))
  const { ready } = come
  if (ready === null) return
  try {
    onState({ state: 'waiting', statusText: texts.reckoning })
    const { round, name } = ready
    const report = await inSlices(
      reportSteps(round.replayed, round.mission, { describeViolation }),
      signal,
      () => undefined,
    )
    const { replayed, mission } = round
    const par =
      withPar && !replayed.fromCache
        ? await inSlices(parSteps(forkOriginOf(mission, replayed, 0)), signal, () => undefined)
        : null
    const selfAt = selvesOf(
      round,
      report.seats.flatMap(({ seat, node, quality }) =>
        (quality?.mistakes ?? []).slice(0, MISSED_SHOWN).map(({ atMs }) => ({ seat, node, atMs })),
      ),
    )
    onState({
      state: 'ready',
      loaded: {
        report,
        recordingInfo: await about,
        id,
        mission,
        par,
        selfAt,
        stem: name.replace(/\.(jsonl|json|txt)$/, ''),
      },
    })
  } catch (error) {
    if (signal.aborted) return
    console.error(error)
    onState({ state: 'failed', statusText: replayTexts.failed.broken, retry: false })
  }
}

/** Captures node states at the given times. Visits them in time order, so that nothing is replayed twice. */
function selvesOf(round: Round, wanted: readonly { seat: number; node: NodeId; atMs: SimMs }[]): Loaded['selfAt'] {
  const selves = new Map<string, Self>()
  for (const { seat, node, atMs } of wanted.toSorted((a, b) => a.atMs - b.atMs)) {
    const self = round.cursor.at(atMs).selves[seat]
    if (self !== undefined) selves.set(`${node} ${atMs}`, structuredClone(self))
  }
  return (node, atMs) => {
    const self = selves.get(`${node} ${atMs}`)
    if (self === undefined) throw new Error(`what ${node} knew at ${atMs} ms was not kept`)
    return self
  }
}
