import type { GradedMoves } from '../homework/result.ts'
import type { RoundResult } from '../../sim/model/results.ts'
import { computeResultInSteps } from '../../analysis/stars.ts'
import { replayFromCache, parseCachedFacts } from '../../recording/cached-facts.ts'
import { isVerified, parseRecording, replay, compareVersion } from '../../recording/replay.ts'
import type { ReplayResult } from '../../recording/replay.ts'
import { runToCompletion } from '../../recording/run-to-completion.ts'
import type { Level, NodeId, SimMs } from '../../sim/model/types.ts'
import type { Mission } from '../../sim/model/mission.ts'

/** What the table of results over the school term needs from one recording: about 600 bytes, with no names. */
export interface RoundMetrics {
  level: Level
  /** The cluster's result, as in its report. Null if only cached facts are available. */
  result: RoundResult | null
  seats: readonly SeatMetrics[]
}

/** Metrics of the last student who had a seat. */
interface SeatMetrics {
  node: NodeId
  /** The percentage of the round that the student played. Rounded up, so 0 means never. */
  played: number
  /** Null if no student played the seat, or if only cached facts are available. */
  moves: GradedMoves | null
}

/** Parses and replays a recording. Returns null unless this version reproduces it exactly. */
function replayFromText(mission: Mission, text: string): ReplayResult | null {
  const parsed = parseRecording({ [mission.id]: mission }, text)
  if (!parsed.ok || parsed.damage !== null) return null
  const isSameVersion = compareVersion(mission, parsed.recording.header) === 'same'
  try {
    const replayed = replay(mission, parsed.recording)
    return replayed.damage === null && (isSameVersion ? replayed.digestOk : isVerified(replayed)) ? replayed : null
  } catch (error) {
    // This version may be unable to interpret another version's inputs.
    if (isSameVersion) throw error
    return null
  }
}

/** Reconstructs a round from the server's cached facts. Returns null unless they match the recording's digests. */
function replayFromCachedFacts(mission: Mission, text: string, cachedFacts: string): ReplayResult | null {
  const parsed = parseRecording({ [mission.id]: mission }, text)
  const facts = parsed.ok ? parseCachedFacts(cachedFacts, parsed.recording.header) : null
  if (!parsed.ok || facts === null) return null
  const cached = replayFromCache(mission, parsed.recording, parsed.damage, facts)
  return cached.digestOk ? cached : null
}

/** Returns how long a seat's last student played it. A latecomer is not credited with the previous student's time. */
function playedMs({ recording, facts, endMs }: ReplayResult, seat: number): SimMs {
  const { nodes, settings } = recording.header
  let sinceMs = settings.playedBy[seat] === 'student' ? 0 : null
  let totalMs = 0
  for (const fact of facts) {
    if (fact.kind !== 'seat-changed' || fact.node !== nodes[seat]) continue
    totalMs = fact.reason === 'latecomer' ? 0 : totalMs + fact.atMs - (sinceMs ?? fact.atMs)
    sinceMs = fact.playedBy === 'student' ? fact.atMs : null
  }
  return totalMs + endMs - (sinceMs ?? endMs)
}

/**
 * Computes the metrics of a recording from its text. Returns null if it is damaged or its mission has changed since. In
 * that case, call again with the server's `cachedFacts`, which yield only the time played.
 */
export function computeRoundMetrics(mission: Mission, text: string, cachedFacts?: string): RoundMetrics | null {
  const round =
    cachedFacts === undefined ? replayFromText(mission, text) : replayFromCachedFacts(mission, text, cachedFacts)
  if (round === null) return null
  const { recording, endMs } = round
  const { header } = recording
  const watcher = round.fromCache ? null : runToCompletion(computeResultInSteps(recording, mission, endMs))
  return {
    level: header.settings.level,
    result: watcher?.result() ?? null,
    seats: header.nodes.map((node, seat) => {
      const score = watcher?.studentScore(seat) ?? null
      return {
        node,
        played: Math.ceil((100 * playedMs(round, seat)) / Math.max(1, endMs)),
        moves: score && { ...score.moves, missed: 0 },
      }
    }),
  }
}
