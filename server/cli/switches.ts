// Raft's switches as options of `sim` and of the library's `runMission`.

import type { Mission } from '#shared/sim/model/mission.ts'
import type { Settings } from '#shared/sim/model/types.ts'

/** The flag of each switch, by the name of its cluster-wide parameter. The library's option has that name too. */
export const SWITCH_FLAGS = { preVote: '--pre-vote', checkQuorum: '--check-quorum' } as const

type SwitchName = keyof typeof SWITCH_FLAGS
type SwitchOptions = { readonly [N in SwitchName]?: boolean | undefined }

const SWITCH_NAMES = Object.keys(SWITCH_FLAGS) as SwitchName[]

/** Returns a switch that is on although the mission lacks it, if there is one. */
export const findUnknownSwitch = (mission: Mission, options: SwitchOptions): SwitchName | undefined =>
  SWITCH_NAMES.find(name => options[name] && mission.setup.parameters?.[name] === undefined)

/** Returns the part of a round's options that turns the switches on. Without any, the header has no parameters. */
export function switchesToParameters(options: SwitchOptions): { parameters?: { [name: string]: number } } {
  const names = SWITCH_NAMES.filter(name => options[name])
  return names.length === 0 ? {} : { parameters: Object.fromEntries(names.map(name => [name, 1])) }
}

/** Returns the names of the switches that are on in a round. */
export const switchNamesOf = (parameters: Settings['chosen']): SwitchName[] =>
  SWITCH_NAMES.filter(name => parameters?.[name] === 1)

/** Returns the fields that report a round's switches in JSON output. */
export const switchesToJson = (parameters: Settings['chosen']): SwitchOptions =>
  Object.fromEntries(switchNamesOf(parameters).map(name => [name, true]))
