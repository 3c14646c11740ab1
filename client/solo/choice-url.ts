// Encodes the settings of a practice round in the page's URL, so that the same URL gives the same round.

import type { Mission } from '#shared/sim/model/mission.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { LEVELS, STAGES } from '#shared/sim/model/types.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import type { SoloChoice } from './solo-game.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'

const SEED_MAX = 999_999
export const randomSeed = (): number => 1 + Math.floor(Math.random() * SEED_MAX)
export const isSeed = (seed: number): boolean => Number.isInteger(seed) && seed >= 1 && seed <= SEED_MAX
export const ROUND_LENGTHS_MINUTES: readonly number[] = [2, 3, 5, 10]

/** Returns the seed of the round after this one. Adjacent seeds select different fault plans. */
export const nextSeed = (seed: number): number => (seed < SEED_MAX ? seed + 1 : seed - 1)

/** Returns the settings with which a stage is meant to be played. */
export function presetOfStage(mission: Mission, stage: Stage): Omit<SoloChoice, 'seed'> {
  const { seat: _seat, ...options } = soloOptionsOfStage(mission, stage)
  return { ...options, mission, chaos: true }
}

/**
 * Parses a query string such as `?mission=heartbeat&stage=unguided&seed=7`. Omits missing and invalid values. Only the
 * seed of a challenge can be chosen, because its goal depends on the other settings.
 */
export function parseSoloChoice(search: string, missions: { readonly [id: string]: Mission }): Partial<SoloChoice> {
  const params = new URLSearchParams(search)
  const id = params.get('mission') ?? ''
  const mission = Object.hasOwn(missions, id) ? missions[id] : undefined
  const seed = Number(params.get('seed'))
  const stage = STAGES.find(candidate => candidate === params.get('stage'))
  if (mission !== undefined && stage === 'challenge')
    return { ...presetOfStage(mission, stage), ...(isSeed(seed) ? { seed } : {}) }
  const nodes = Number(params.get('nodes'))
  const minutes = Number(params.get('minutes'))
  const role = Object.keys(mission?.lesson.roles ?? {}).find(candidate => candidate === params.get('role'))
  const position = params.get('position') ?? ''
  const startPosition = findStartPosition(mission, position)
  const level = LEVELS.find(candidate => candidate === params.get('level'))
  const parseFlag = (name: 'chaos'): Partial<SoloChoice> =>
    params.has(name) ? { [name]: params.get(name) === 'yes' } : {}
  return {
    ...(mission === undefined ? {} : { mission }),
    ...(stage === undefined ? {} : { stage }),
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
    ...(startPosition === undefined ? {} : { position, nodes: startPosition.nodes }),
  }
}

export const formatSoloChoice = ({
  mission,
  stage,
  level,
  nodes,
  minutes,
  seed,
  chaos,
  role,
  position,
}: SoloChoice): string =>
  `?${new URLSearchParams({
    mission: mission.id,
    ...(stage === undefined ? {} : { stage }),
    level,
    nodes: String(nodes),
    minutes: String(minutes),
    seed: String(seed),
    chaos: chaos ? 'yes' : 'no',
    ...(role === undefined ? {} : { role }),
    ...(position === undefined ? {} : { position }),
  }).toString()}`
