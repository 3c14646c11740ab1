import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Figure } from '../sim/model/figure.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'
import { clusterOf } from '../sim/create.ts'

/** The figures of one round, folded as it goes. */
export interface FigureFold {
  id: string
  figure: Figure
  state: object
}

/** A fold for one figure of a mission, before the first fact. */
export function figureFold(scenario: Scenario, id: string, figure: Figure, round: RoundStart): FigureFold {
  return { id, figure, state: figure.init(clusterOf(scenario, round)) }
}

/** A fold for each figure of a mission. */
export function figureFolds(scenario: Scenario, round: RoundStart): FigureFold[] {
  return Object.entries(scenario.figures).map(([id, figure]) => figureFold(scenario, id, figure, round))
}

/** Folds a fact into every figure. */
export function foldFigures(folds: readonly FigureFold[], fact: Fact): void {
  for (const { figure, state } of folds) figure.fold(state, fact)
}

/** The value of every figure now, by its id; null where there is nothing to say. */
export const figureValues = (folds: readonly FigureFold[], nowMs: SimMs): { [id: string]: number | null } =>
  Object.fromEntries(folds.map(({ id, figure, state }) => [id, figure.value(state, nowMs)]))

/** Whether a value meets its objective; null when there is none, or nothing to say. */
export function meets(figure: Pick<Figure, 'objective'>, value: number | null): boolean | null {
  const { objective } = figure
  if (objective === null || value === null) return null
  return (
    (objective.atMost === undefined || value <= objective.atMost) &&
    (objective.atLeast === undefined || value >= objective.atLeast)
  )
}
