// An instructor can leave a finished round out of the class's results. Nothing is deleted, so that this can be undone:
// the round keeps its number, its recordings and its worksheets. A trial student's round is left out from its start.
// Rounds are numbered as by `roundNumberOf` here.

import { acceptChange, rejectChange } from './class-record.ts'
import type { ClassChange, ClassRecord } from './class-record.ts'
import { isPracticeRound, roundNumberOf } from './practice.ts'

/** Returns whether a round is part of the class's results. Whatever adds up or compares rounds must ask this. */
export const isCounted = ({ uncountedRounds = [] }: ClassRecord, round: number): boolean =>
  !uncountedRounds.includes(round)

/** Returns whether only the trial student played in a round. */
export const isTrialRound = ({ trialRounds = [] }: ClassRecord, round: number): boolean => trialRounds.includes(round)

/** Lets the running round be counted later, because a real student has joined it. */
export function endTrialRound(record: ClassRecord): ClassRecord {
  const { phase, round, trialRounds } = record
  if (phase !== 'round' || trialRounds === undefined || isPracticeRound(record, round)) return record
  return { ...record, trialRounds: trialRounds.filter(other => other !== roundNumberOf(record, round)) }
}

export const isFinished = (record: ClassRecord, round: number): boolean =>
  round <= roundNumberOf(record, record.phase === 'round' ? record.round - 1 : record.round)

/** Includes a round in the results, or leaves it out. Rejects a round that has not finished, and a trial round. */
export function setRoundCounted(record: ClassRecord, round: number, counts: boolean): ClassChange {
  if (!isFinished(record, round)) return rejectChange({ code: 'round-not-finished', round })
  if (isTrialRound(record, round)) return rejectChange({ code: 'trial-round', round })
  const others = record.uncountedRounds?.filter(other => other !== round) ?? []
  return acceptChange({ ...record, uncountedRounds: counts ? others : [...others, round] })
}
