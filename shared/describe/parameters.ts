// Puts a round's cluster-wide parameters into words. A switch is mentioned only while it is on.

import { texts as t } from '#text/parameters'
import type { ClusterParameter, Mission } from '../sim/model/mission.ts'

type Values = { readonly [name: string]: number }

export const isSwitch = ({ switchHint }: ClusterParameter): boolean => switchHint !== undefined

/** Returns the switches of a mission that are on, in the mission's order. */
export const switchesOn = ({ setup: { parameters = {} } }: Mission, values: Values = {}): ClusterParameter[] =>
  Object.entries(parameters).flatMap(([name, parameter]) =>
    isSwitch(parameter) && values[name] === 1 ? parameter : [],
  )

/** Formats the parameters in `values` as a list: numbers with their labels, then the switches that are on. */
export function formatParameters(values: Values, mission: Mission): string {
  const numbers = Object.entries(values).flatMap(([name, value]) => {
    const parameter = mission.setup.parameters?.[name]
    return parameter !== undefined && isSwitch(parameter) ? [] : `${parameter?.label ?? name} ${value}`
  })
  return [...numbers, ...switchesOn(mission, values).map(({ label }) => t.on({ label }))].join(', ')
}
