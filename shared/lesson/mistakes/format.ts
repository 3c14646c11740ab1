// Formats the counts of mistakes, for screens and for spreadsheets.

import { texts } from '#text/learnt'
import { texts as cardIndex } from '#text/lesson/card-index'
import { texts as mistakeNames } from '#text/lesson/mistakes'
import type { RoundSummary } from '../../classroom/history.ts'
import type { MistakeTrend } from '../../classroom/mistake-counts.ts'
import type { Cell } from '../../export/workbook.ts'
import { cardOfMistake, isMistakeKindId } from './kinds.ts'

/** Formats the rounds in which a mistake was met, such as "14 of 31, then 3 of 33". */
export const formatTrend = ({ rounds }: MistakeTrend): string =>
  rounds
    .filter(({ met }) => met > 0)
    .map(texts.count)
    .reduce((before, after) => texts.sequence({ before, after }))

/**
 * Returns a heading, and a row for each round and each mistake that was met in it. Dates are in the local time zone. A
 * kind that no longer exists has only its id and its counts.
 */
export function mistakeRows(summaries: readonly RoundSummary[]): Cell[][] {
  const t = texts.columns
  const rows = summaries.flatMap(({ round, endedAtMs, missionId = '', stage = null, mistakes = [] }) =>
    mistakes.map(({ code, met, made }) => {
      // Swedish dates are ISO 8601, which every spreadsheet reads.
      const date = endedAtMs === undefined ? null : new Date(endedAtMs).toLocaleDateString('sv')
      const name = isMistakeKindId(code) ? mistakeNames[code] : null
      const card = isMistakeKindId(code) ? cardOfMistake(missionId, code) : null
      return [round, date, missionId, stage, code, name, made, met, card && cardIndex[card].title]
    }),
  )
  return [[t.round, t.date, t.mission, t.stage, t.id, t.mistake, t.made, t.met, t.card], ...rows]
}
