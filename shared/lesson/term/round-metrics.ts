import { computeDecisionQuality } from '../../analysis/decisions/decision-quality.ts'
import { gradeDecisionsInSteps } from '../../analysis/decisions/graded-decisions.ts'
import { watchEarned } from '../../analysis/earned.ts'
import { forkOriginOf } from '../../fork/run.ts'
import { replayFromCache, parseCachedFacts } from '../../recording/cached-facts.ts'
import { isVerified, missionOf, parseRecording, replay, compareVersion } from '../../recording/replay.ts'
import type { ReplayResult } from '../../recording/replay.ts'
import { runToCompletion } from '../../recording/run-to-completion.ts'
import { computeParInSteps } from '../../report/par.ts'
import type { ScoreRange } from '../../report/par.ts'
import type { Level, NodeId, SimMs } from '../../sim/model/types.ts'

/** What the table of results over the school term needs from one recording: about 300 bytes, with no names. */
export interface RoundMetrics {
  level: Level
  /** The cluster's points, as in its report. */
  earned: number
  seats: readonly SeatMetrics[]
}

/** Metrics of the last student who had a seat. */
interface SeatMetrics {
  node: NodeId
  /** The percentage of the round that the student played. Rounded up, so 0 means never. */
  played: number
  /**
   * The number of decisions (`offered`), and how many of them a correct node could have made (`agreed`). Null if no
   * student played the seat, or if only cached facts are available.
   */
  decisions: DecisionCounts | null
}

export interface DecisionCounts {
  offered: number
  agreed: number
}

/** Parses and replays a recording. Returns null unless this version reproduces it exactly. */
function replayFromText(text: string): ReplayResult | null {
  const parsed = parseRecording(text)
  if (!parsed.ok || parsed.damage !== null) return null
  const isSameVersion = compareVersion(parsed.recording.header) === 'same'
  try {
    const replayed = replay(parsed.recording)
    return replayed.damage === null && (isSameVersion ? replayed.digestOk : isVerified(replayed)) ? replayed : null
  } catch (error) {
    // This version may be unable to interpret another version's inputs.
    if (isSameVersion) throw error
    return null
  }
}

/** Reconstructs a round from the server's cached facts. Returns null unless they match the recording's digests. */
function replayFromCachedFacts(text: string, cachedFacts: string): ReplayResult | null {
  const parsed = parseRecording(text)
  const facts = parsed.ok ? parseCachedFacts(cachedFacts, parsed.recording.header) : null
  if (!parsed.ok || facts === null) return null
  const cached = replayFromCache(parsed.recording, parsed.damage, facts)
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
 * that case, call again with the server's `cachedFacts`, which yield everything except decision quality.
 */
export function computeRoundMetrics(text: string, cachedFacts?: string): RoundMetrics | null {
  const round = cachedFacts === undefined ? replayFromText(text) : replayFromCachedFacts(text, cachedFacts)
  if (round === null) return null
  const { recording, facts, endMs } = round
  const { header } = recording
  const mission = missionOf(header)
  const earned = watchEarned(mission, header)
  const quality = round.fromCache
    ? []
    : computeDecisionQuality(recording, mission).map(own =>
        runToCompletion(gradeDecisionsInSteps(recording, mission, own)),
      )
  for (const fact of facts) earned.onFact(fact)
  return {
    level: header.settings.level,
    earned: earned.result(endMs).total,
    seats: header.nodes.map((node, seat) => {
      const own = quality.find(candidate => candidate.seat === seat)
      return {
        node,
        played: Math.ceil((100 * playedMs(round, seat)) / Math.max(1, endMs)),
        decisions: own === undefined ? null : { offered: own.offered, agreed: own.agreed },
      }
    }),
  }
}

/**
 * Computes the cluster's reference score by simulating the round 100 times with bots. Returns null if this version
 * cannot replay the round.
 */
export function computeClusterPar(text: string): ScoreRange | null {
  const round = replayFromText(text)
  const par =
    round === null
      ? null
      : runToCompletion(computeParInSteps(forkOriginOf(missionOf(round.recording.header), round, 0)))
  return par === null ? null : { total: par.total, low: par.low, high: par.high }
}
