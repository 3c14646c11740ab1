// Encodes the settings of a practice round in the page's URL, so that the same URL gives the same round.

import type { Mission } from '#shared/sim/model/mission.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { Level } from '#shared/sim/model/types.ts'
import type { SoloChoice } from './solo-game.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'

const SEED_MAX = 999_999
export const randomSeed = (): number => 1 + Math.floor(Math.random() * SEED_MAX)
export const isSeed = (seed: number): boolean => Number.isInteger(seed) && seed >= 1 && seed <= SEED_MAX
export const ROUND_LENGTHS_MINUTES: readonly number[] = [2, 3, 5, 10]

/** Returns the settings that depend on the mission. None carries over from another mission. */
export const defaultsForMission = (
  mission: Mission,
  level: Level = mission.setup.defaultLevel ?? 'L2',
): Pick<SoloChoice, 'mission' | 'level' | 'nodes' | 'role' | 'position'> => ({
  mission,
  level,
  nodes: mission.setup.nodes.defaultCount,
  role: undefined,
  position: undefined,
})

/** Parses a query string such as `?mission=heartbeat&seed=7`. Omits missing and invalid values. */
export function parseSoloChoice(search: string, missions: { readonly [id: string]: Mission }): Partial<SoloChoice> {
  const params = new URLSearchParams(search)
  const id = params.get('mission') ?? ''
  const mission = Object.hasOwn(missions, id) ? missions[id] : undefined
  const seed = Number(params.get('seed'))
  const nodes = Number(params.get('nodes'))
  const minutes = Number(params.get('minutes'))
  const role = Object.keys(mission?.lesson.roles ?? {}).find(candidate => candidate === params.get('role'))
  const position = params.get('position') ?? ''
  const startPosition = findStartPosition(mission, position)
  const level = LEVELS.find(candidate => candidate === params.get('level'))
  const parseFlag = (name: 'chaos' | 'hidden'): Partial<SoloChoice> =>
    params.has(name) ? { [name]: params.get(name) === 'yes' } : {}
  return {
    ...(mission === undefined ? {} : { mission }),
    ...(level === undefined ? {} : { level }),
    ...(role === undefined ? {} : { role }),
    ...(isSeed(seed) ? { seed } : {}),
    ...(mission !== undefined &&
    Number.isInteger(nodes) &&
    nodes >= mission.setup.nodes.min &&
    nodes <= mission.setup.nodes.max
      ? { nodes }
      : {}),
    ...(ROUND_LENGTHS_MINUTES.includes(minutes)
      ? { minutes }
      : startPosition === undefined
        ? {}
        : { minutes: startPosition.minutes }),
    ...parseFlag('chaos'),
    ...parseFlag('hidden'),
    ...(startPosition === undefined ? {} : { position, nodes: startPosition.nodes, hidden: false }),
  }
}

export const formatSoloChoice = ({
  mission,
  level,
  nodes,
  minutes,
  seed,
  chaos,
  hidden,
  role,
  position,
}: SoloChoice): string =>
  `?${new URLSearchParams({
    mission: mission.id,
    level,
    nodes: String(nodes),
    minutes: String(minutes),
    seed: String(seed),
    chaos: chaos ? 'yes' : 'no',
    hidden: hidden ? 'yes' : 'no',
    ...(role === undefined ? {} : { role }),
    ...(position === undefined ? {} : { position }),
  }).toString()}`
