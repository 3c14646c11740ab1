// The wording of a round's result, shared by all pages, reports and the command line.

import { texts } from '#text/results'
import type { MoveCounts, RoundResult } from '../sim/model/results.ts'

const THREE_STAR_KEYS = { answers: 'none-answers', outcome: 'none-outcome', earlier: 'none' } as const

/** Returns the key of the sentence in `shortfall` for a result. A broken assumption is never called safe. */
export function shortfallKeyOf({
  shortfall,
  safety,
  scoredBy,
}: Pick<RoundResult, 'shortfall' | 'safety' | 'scoredBy'>): keyof typeof texts.shortfall {
  const key = shortfall ?? 'none'
  if (safety.brokenAssumption === undefined) return shortfall ?? THREE_STAR_KEYS[scoredBy ?? 'earlier']
  if (key === 'wrong-move' || key === 'wasteful-move') return 'assumption-wrong-move'
  if (key === 'objective') return 'assumption-objective'
  return key === 'none' ? 'assumption-none' : key
}

/**
 * Says in a few words whether a cluster was unsafe, lucky or not tested, and why it lacks a star. It gives no share
 * of right answers, which on the chart would be mistaken for availability.
 */
export function describeBriefly({
  safety,
  shortfall,
}: Pick<RoundResult, 'safety'> & Partial<Pick<RoundResult, 'shortfall'>>): string {
  const reasons: { readonly [code: string]: string } = texts.briefShortfall
  const verdict =
    safety.isLucky || safety.isTooShort || safety.violations > 0 || !safety.isExercised
      ? formatSafety(safety, 'short')
      : undefined
  return [verdict, reasons[shortfall ?? '']].filter(part => part !== undefined).join(', ')
}

/** Words a cluster's result for every screen, e.g. `3 violations from 1 cause`. The short form omits the causes. */
export function formatSafety(safety: RoundResult['safety'], form: 'long' | 'short' = 'long'): string {
  const { causes, violations, isExercised, brokenAssumption, isLucky } = safety
  if (violations > 0) {
    const violated = texts.safety.violated({ violations })
    return form === 'long' && causes < violations ? texts.safety.withCauses({ violated, causes }) : violated
  }
  if (brokenAssumption !== undefined) return texts.safety.brokenAssumption
  if (safety.isTooShort) return texts.safety.tooShort
  if (isLucky) return texts.safety.lucky
  return isExercised ? texts.safety.held : texts.safety.notExercised
}

/** Words the counts of answers, e.g. `17 right, 3 wrong (1 unsafe)`. */
export const formatMoves = ({ right, wrong, unsafe = 0, late }: MoveCounts): string =>
  texts.moves({ right, wrong, unsafe, late, total: right + wrong })
