// Encodes a practice round in the page's URL, so that the same URL gives the same round.

import { findTopic } from '#shared/lesson/topics.ts'
import { selfPacedStagesOf, soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { texts } from '#text/stages'
import type { SoloChoice } from './solo-game.ts'

const SEED_MAX = 999_999
export const randomSeed = (): number => 1 + Math.floor(Math.random() * SEED_MAX)
const isSeed = (seed: number): boolean => Number.isInteger(seed) && seed >= 1 && seed <= SEED_MAX

/** Returns the seed of the round after this one. Adjacent seeds select different fault plans. */
export const nextSeed = (seed: number): number => (seed < SEED_MAX ? seed + 1 : seed - 1)

/** Returns whether a round is optional: it has a start position, but is not its topic's final round. */
export const isOptionalRound = ({ mission, position }: Pick<SoloChoice, 'mission' | 'position'>): boolean =>
  position !== undefined && position !== findTopic(mission.id)?.finalPosition

/** Returns the settings with which a stage is meant to be played, from a start position if one is given. */
export function presetOfStage(mission: Mission, stage: RoundStage, position?: string): Omit<SoloChoice, 'seed'> {
  const { seat: _seat, ...options } = soloOptionsOfStage(mission, stage, position)
  const isSelfPaced = position !== undefined || selfPacedStagesOf(mission).includes(stage)
  return { ...options, mission, isSelfPaced }
}

/** Returns the name of a round, as a student alone sees it. */
export function nameOfRound({ mission, stage = 'guided', position, isSelfPaced }: Omit<SoloChoice, 'seed'>): string {
  if (!isSelfPaced || stage === 'challenge') return texts.names[stage]
  return (position === undefined ? mission.lesson.soloRounds?.[stage] : undefined) ?? texts.selfPaced.name
}

interface NamedRound {
  stage: RoundStage
  position?: string | undefined
}

/** Returns the round that an address names, if any. In links of version 2.0, a final round is the stage `challenge`. */
function findNamedRound(params: URLSearchParams, mission: Mission): NamedRound | undefined {
  const finalPosition = findTopic(mission.id)?.finalPosition
  const position = (params.get('stage') === 'challenge' ? finalPosition : params.get('position')) ?? undefined
  const stage = ROUND_STAGES.find(candidate => candidate === params.get('stage'))
  if (findStartPosition(mission, position) === undefined) return stage && { stage }
  return { stage: position === finalPosition ? 'unguided' : (stage ?? 'guided'), position }
}

/**
 * Returns the round of `mission` that a query string such as `?stage=unguided&seed=7` names, or else `defaultRound`.
 * Invalid and unknown parameters are ignored, and a missing seed is random. A stage that solo play does not offer opens
 * as a class plays it.
 */
export function parseSoloChoice(
  search: string,
  mission: Mission,
  defaultRound: NamedRound = { stage: selfPacedStagesOf(mission)[0] ?? 'guided' },
): SoloChoice {
  const params = new URLSearchParams(search)
  const requestedSeed = Number(params.get('seed'))
  const seed = isSeed(requestedSeed) ? requestedSeed : randomSeed()
  const { stage, position } = findNamedRound(params, mission) ?? defaultRound
  const preset = presetOfStage(mission, stage, position)
  const role = Object.keys(mission.lesson.roles ?? {}).find(candidate => candidate === params.get('role'))
  return { ...preset, seed, role: role ?? preset.role }
}

/** Returns the query string that names a round. */
export const formatSoloChoice = ({
  mission,
  stage,
  seed,
  role,
  position,
}: Pick<SoloChoice, 'mission' | 'stage' | 'seed' | 'role' | 'position'>): string =>
  `?${new URLSearchParams({
    mission: mission.id,
    ...(stage === undefined ? {} : { stage }),
    seed: String(seed),
    ...(role === undefined ? {} : { role }),
    ...(position === undefined ? {} : { position }),
  }).toString()}`
