import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { Figure } from '../sim/model/figure.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'
import { clusterOf } from '../sim/create.ts'

/** The running state of one mission metric in a round. */
export interface FigureFold {
  id: string
  figure: Figure
  state: object
}

export function figureFold(mission: Mission, id: string, figure: Figure, round: RoundStart): FigureFold {
  return { id, figure, state: figure.init(clusterOf(mission, round)) }
}

/** Creates a fold for each metric of a mission. */
export function figureFolds(mission: Mission, round: RoundStart): FigureFold[] {
  return Object.entries(mission.figures).map(([id, figure]) => figureFold(mission, id, figure, round))
}

export function foldFigures(folds: readonly FigureFold[], fact: Fact): void {
  for (const { figure, state } of folds) figure.fold(state, fact)
}

/** Returns the current value of each metric by id. A value is null if there is no data. */
export const figureValues = (folds: readonly FigureFold[], nowMs: SimMs): { [id: string]: number | null } =>
  Object.fromEntries(folds.map(({ id, figure, state }) => [id, figure.value(state, nowMs)]))

/** Returns whether a value meets the metric's objective, or null if either is missing. */
export function meets(figure: Pick<Figure, 'objective'>, value: number | null): boolean | null {
  const { objective } = figure
  if (objective === null || value === null) return null
  return (
    (objective.atMost === undefined || value <= objective.atMost) &&
    (objective.atLeast === undefined || value >= objective.atLeast)
  )
}
