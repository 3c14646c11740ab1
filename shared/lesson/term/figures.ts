import { qualityOf } from '../../analysis/decisions/decision-quality.ts'
import { watchEarned } from '../../analysis/earned.ts'
import { originOf } from '../../fork/run.ts'
import { fromCache, readFacts } from '../../recording/cached-facts.ts'
import { isVouched, missionOf, readRecording, replay, versionOf } from '../../recording/replay.ts'
import type { Replayed } from '../../recording/replay.ts'
import { runThrough } from '../../recording/run-steps.ts'
import { parSteps } from '../../report/par.ts'
import type { Range } from '../../report/par.ts'
import type { Level, NodeId, SimMs } from '../../sim/model/types.ts'

/** What the table of the term needs of one recording: some 300 bytes, without a name. */
export interface RoundFigures {
  level: Level
  /** By the cluster, as in its report. */
  earned: number
  seats: readonly SeatFigures[]
}

/** Of the last student who had a seat. */
interface SeatFigures {
  node: NodeId
  /** How much of the round they played it themselves, in percent, rounded up: 0 only if they never did. */
  played: number
  /** As in `SeatQuality`; null where no student sat, and where only the facts of the round were kept. */
  decisions: Decisions | null
}

export interface Decisions {
  offered: number
  agreed: number
}

/** The round in a text, played again; null unless this version plays it as it went. */
function replayedOf(text: string): Replayed | null {
  const read = readRecording(text)
  if (!read.ok || read.damage !== null) return null
  const isOwn = versionOf(read.recording.header) === 'same'
  try {
    const again = replay(read.recording)
    return again.damage === null && (isOwn ? again.digestOk : isVouched(again)) ? again : null
  } catch (error) {
    // This version may make nothing of another one's inputs.
    if (isOwn) throw error
    return null
  }
}

/** The round from the facts that the server kept; null unless the recording's digests agree with them. */
function keptOf(text: string, keptFacts: string): Replayed | null {
  const read = readRecording(text)
  const facts = read.ok ? readFacts(keptFacts, read.recording.header) : null
  if (!read.ok || facts === null) return null
  const kept = fromCache(read.recording, read.damage, facts)
  return kept.digestOk ? kept : null
}

/** For how long the last student of a seat played it: a latecomer is not credited with the time of who sat there. */
function playedMs({ recording, facts, endMs }: Replayed, seat: number): SimMs {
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
 * The figures of a recording, given as text. Null where it is damaged, or where an update has changed its mission:
 * then ask again with `keptFacts`, the server's text of them, from which all follows but the quality of decisions.
 */
export function figuresOf(text: string, keptFacts?: string): RoundFigures | null {
  const round = keptFacts === undefined ? replayedOf(text) : keptOf(text, keptFacts)
  if (round === null) return null
  const { recording, facts, endMs } = round
  const { header } = recording
  const mission = missionOf(header)
  const earned = watchEarned(mission, header)
  const quality = round.fromCache ? [] : qualityOf(recording, mission)
  for (const fact of facts) earned.take(fact)
  return {
    level: header.settings.level,
    earned: earned.result(endMs).total,
    seats: header.nodes.map((node, seat) => {
      const own = quality.find(one => one.seat === seat)
      return {
        node,
        played: Math.ceil((100 * playedMs(round, seat)) / Math.max(1, endMs)),
        decisions: own === undefined ? null : { offered: own.offered, agreed: own.agreed },
      }
    }),
  }
}

/** Par of the cluster, as in its report; null where this version cannot play the round. It plays 100 rounds. */
export function clusterPar(text: string): Range | null {
  const round = replayedOf(text)
  const par = round === null ? null : runThrough(parSteps(originOf(missionOf(round.recording.header), round, 0)))
  return par === null ? null : { total: par.total, low: par.low, high: par.high }
}
