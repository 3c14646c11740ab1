import { WRONG_ANSWER_PENALTY_KEY } from '#shared/sim/model/limits.ts'
import type { ClusterParameter, Mission } from '#shared/sim/model/mission.ts'

/**
 * Returns the numeric parameters that are specific to this mission. The cost of a wrong answer is excluded: it applies
 * to every mission, even if one lists it among its own parameters.
 */
export const missionSpecificParameters = ({
  setup: { parameters = {} },
}: Pick<Mission, 'setup'>): [name: string, ClusterParameter][] =>
  Object.entries(parameters).filter(([name]) => name !== WRONG_ANSWER_PENALTY_KEY)
