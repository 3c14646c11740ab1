import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Sums } from '../sim/model/figure.ts'
import type { Json, RoundStart, SimMs } from '../sim/model/types.ts'
import { figureFolds, figureValues, foldFigures } from './figures.ts'

/** How far recent figures look back, in simulated ms: twelve seconds at L3, and room for an election or a crash. */
export const RECENT_MS = 120_000
/** The start of that stretch moves on in steps of so many simulated ms. */
const STEP_MS = 5_000

type Values = ReturnType<typeof figureValues>

export interface FiguresWatch {
  take(fact: Fact): void
  /**
   * Of the whole round so far, and of its last `RECENT_MS`; with what the mission's chart tells, if it has one. All
   * facts before `nowMs` must have been taken.
   */
  at(nowMs: SimMs): { values: Values; recent: Values; chart?: Json }
}

const less = (sums: Sums, before: Sums = {}): Sums =>
  Object.fromEntries(Object.entries(sums).map(([name, sum]) => [name, sum - (before[name] ?? 0)]))

/** A mission's figures for students: after half an hour no slider moves a mean of the whole round any more. */
export function watchFigures(scenario: Scenario, round: RoundStart): FiguresWatch {
  const folds = figureFolds(scenario, round)
  /** The sums of every figure at each step of the stretch, the oldest first. */
  const marks: (Sums | undefined)[][] = []
  const { chart } = scenario
  const charted = chart?.init() ?? {}
  let nextMs = 0
  const markUntil = (nowMs: SimMs): void => {
    for (; nextMs <= nowMs; nextMs += STEP_MS) {
      marks.push(folds.map(({ figure, state }) => figure.sums?.at(state, nextMs)))
      if (marks.length > RECENT_MS / STEP_MS + 1) marks.shift()
    }
  }
  return {
    take(fact) {
      markUntil(fact.atMs)
      foldFigures(folds, fact)
      chart?.fold(charted, fact)
    },
    at(nowMs) {
      markUntil(nowMs)
      const values = figureValues(folds, nowMs)
      const recent = { ...values }
      for (const [place, { id, figure, state }] of folds.entries())
        if (figure.sums !== undefined)
          recent[id] = figure.sums.value(less(figure.sums.at(state, nowMs), marks[0]?.[place]))
      return chart === undefined ? { values, recent } : { values, recent, chart: chart.told(charted) }
    },
  }
}
