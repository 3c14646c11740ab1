import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { Gate, Report } from './types.ts'

/** The arithmetic of Paxos: whose a number is, and which gates some promises allow. */

/** The last digit of a number is the seat of its proposer, from 1. */
const ROUND = 10

export const roundOf = (number: number): number => Math.floor(number / ROUND)
export const ownerOf = (number: number): NodeId => NODE_IDS[(number % ROUND) - 1] ?? '?'

/** A node's own number in the round after that of `highest`. */
export const numberAbove = (highest: number, node: NodeId): number =>
  (roundOf(highest) + 1) * ROUND + NODE_IDS.indexOf(node) + 1

/** For putting reports in order: one of nothing is below all others. */
export const rankOf = (report: Report): number => report?.number ?? 0

/** The report with the highest number; null if nobody has accepted anything. */
export const highestOf = (reports: readonly Report[]): Report =>
  reports.reduce((best, one) => (rankOf(one) > rankOf(best) ? one : best), null)

/** The proposal that a majority of these promises report. It is chosen, and their reader knows it. Else null. */
export const provenBy = (reports: readonly Report[], majority: number): Report =>
  reports.find(one => one !== null && reports.filter(other => rankOf(other) === one.number).length >= majority) ?? null

/**
 * Whether some majority of these promises allows a gate: none of that majority reports anything, or the highest of its
 * reports has this gate (Lamport, “Paxos Made Simple”, 2001, section 2.2, P2c). So a proposer need not count a promise
 * that came after it had enough.
 */
export const isAllowedBy = (reports: readonly Report[], gate: Gate, majority: number): boolean =>
  reports.some(
    top => (top === null || top.gate === gate) && reports.filter(one => rankOf(one) <= rankOf(top)).length >= majority,
  )
