// The wording of a round's result, shared by all pages, reports and the command line.

import { texts } from '#text/results'
import { formatByKind } from '../i18n/message.ts'
import type { MoveCounts, RoundResult, Blame } from '../sim/model/results.ts'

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

/** Says in a few words whether a cluster was only lucky, and why it lacks a star. Empty if there is nothing to say. */
export function describeBriefly({
  safety,
  shortfall,
}: Pick<RoundResult, 'safety'> & Partial<Pick<RoundResult, 'shortfall'>>): string {
  const reasons: { readonly [code: string]: string } = texts.briefShortfall
  return [safety.isLucky && texts.safety.lucky, reasons[shortfall ?? '']].filter(part => part !== undefined).join(', ')
}

/** Summarises a round's safety, e.g. `1 cause, 3 violations`. */
export function formatSafety(safety: RoundResult['safety']): string {
  const { causes, violations, isExercised, brokenAssumption, isLucky } = safety
  if (violations > 0) return texts.safety.violated({ causes, violations })
  if (brokenAssumption !== undefined) return texts.safety.brokenAssumption
  if (isLucky) return texts.safety.lucky
  return isExercised ? texts.safety.held : texts.safety.notExercised
}

/** Summarises moves, e.g. `4 of 5 moves right, 1 late`. */
export const formatMoves = ({ right, wrong, late }: MoveCounts): string =>
  texts.moves({ right, total: right + wrong, late })

/** Returns the headline of a root cause. */
export const describeBlame = (blame: Blame): string => formatByKind(texts.blame, blame)
