// Tells a student who needed them. The mission finds what their node did for its peers. This module keeps what the
// student can take credit for, and chooses a few that differ.

import type { Stint } from '../../analysis/decisions/decision-quality.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId, Settings } from '../../sim/model/types.ts'
import { isPress } from '../../sim/model/view/contribution.ts'
import type { Contribution } from '../../sim/model/view/contribution.ts'
import { partitionPoint } from '../../util/collections.ts'

const CONTRIBUTIONS_MAX = 3

/** A finished round, and one student's stints at one node. */
interface StudentRound {
  mission: Mission
  settings: Pick<Settings, 'level' | 'playedBy'>
  results: ResultWatcher
  node: NodeId
  stints: readonly Stint[]
}

const actionsOf = ({ witness }: Contribution, node: NodeId): Fact[] =>
  witness.filter(fact => fact.kind === 'acted' && fact.node === node)

/** Returns a test of whether an action of the node was the student's, and sound. */
function createCreditCheck({ settings, results, node, stints }: StudentRound): (action: Fact) => boolean {
  const { trace, quality } = results
  const decisions = stints.flatMap(stint => stint.decisions)
  const soundPresses = new Set(
    decisions.flatMap(({ kind, mistake, fact }) => (kind === 'move' && !mistake ? fact : [])),
  )
  const excusedMistakes = new Set(quality.excusedMistakes().map(({ fact }) => fact))
  const seatChanges = trace.facts.filter(fact => fact.kind === 'seat-changed').filter(fact => fact.node === node)
  const seatStints = quality.stints().filter(stint => stint.node === node)
  const opening = { atMs: 0, playedBy: settings.playedBy[trace.nodes.indexOf(node)] }

  function wasPlaying(action: Fact): boolean {
    const { atMs, playedBy } = seatChanges[partitionPoint(seatChanges, ({ n }) => n < action.n) - 1] ?? opening
    const current = seatStints.findLast(({ fromMs }) => fromMs <= atMs)
    return playedBy === 'student' && stints.some(({ handover }) => handover === current?.handover)
  }

  // A press goes by its decision and not by its time, because a paused node may perform it after a handover.
  return action => !excusedMistakes.has(action.n) && (isPress(action) ? soundPresses.has(action.n) : wasPlaying(action))
}

/** Returns all contributions that rest only on the student's sound presses, and on what ran while they played. */
export function listContributions(round: StudentRound): Contribution[] {
  const { mission, settings, results, node } = round
  const found = mission.play.findContributions?.(results.trace, node, settings.level) ?? []
  if (found.length === 0) return []
  const deservesCredit = createCreditCheck(round)
  return found.filter(contribution => actionsOf(contribution, node).every(deservesCredit))
}

/**
 * Chooses up to three contributions of a node, and returns them in the order of time. Presses come before what ran
 * automatically, the `classmates` before bots, and a new peer or kind before a repeated one. No two have both the same
 * kind and the same peers.
 */
export function chooseContributions(
  contributions: readonly Contribution[],
  node: NodeId,
  classmates: readonly NodeId[],
): Contribution[] {
  const chosen: Contribution[] = []
  const isPressed = (one: Contribution): number => Number(actionsOf(one, node).some(isPress))
  const helpsClassmate = ({ peers }: Contribution): number => Number(peers.some(peer => classmates.includes(peer)))
  const countRepeats = ({ kind, peers }: Contribution): number =>
    chosen.filter(other => other.kind === kind).length +
    chosen.filter(other => other.peers.some(peer => peers.includes(peer))).length
  const isNew = ({ kind, peers }: Contribution): boolean =>
    !chosen.some(other => other.kind === kind && other.peers.join() === peers.join())
  const advantage = (a: Contribution, b: Contribution): number =>
    isPressed(a) - isPressed(b) ||
    helpsClassmate(a) - helpsClassmate(b) ||
    countRepeats(b) - countRepeats(a) ||
    a.priority - b.priority

  for (let rest = contributions; rest.length > 0 && chosen.length < CONTRIBUTIONS_MAX; rest = rest.filter(isNew))
    chosen.push(rest.reduce((best, other) => (advantage(other, best) > 0 ? other : best)))
  return chosen.toSorted((a, b) => a.atMs - b.atMs)
}

/** Returns the contributions that a student reads after the round. */
export function findContributions(round: StudentRound): Contribution[] {
  const classmates = round.results.quality.result().map(({ node }) => node)
  return chooseContributions(listContributions(round), round.node, classmates)
}
