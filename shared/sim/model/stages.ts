// A stage is a preset of a round's other settings (help level, role and fault plans), and decides
// whether the screen prints the rules.
//
//   guided      The card prints its rule, and an unsafe move warns.
//   unguided    No rule and no warning, and the facts are on the board. The role and the faults differ.
//   challenge   Nobody plays it as a round. It sets up the headless runs of a challenge, if the mission has one.

import type { MissionStep } from './plan.ts'
import type { Level, MissionTypes, NodeId, Rng, RoundStage, Self, Settings, Stage, Timings } from './types.ts'
import type { ScriptedClients, Workload } from './workload.ts'

/** The clients of a stage. The workload still says what they complain about and, by default, when they time out. */
export type StageClients<S extends MissionTypes> = Pick<Workload<S>, 'clientCount'> &
  ScriptedClients<S> & { deadlineMs?: number }

/**
 * What a stage changes when several students share a cluster, so that they wait for each other. The protocol stays the
 * same, and reads the difference from its timings. See docs/decisions/50-students-wait-for-each-other.md.
 */
interface CooperativeSetup<S extends MissionTypes> {
  /** The smallest cluster to which it applies. Default: any. */
  nodesMin?: number
  /** Default: the stage's clients. */
  clients?: StageClients<S>
  /** Timings that differ from the stage's. */
  timings?: Timings
}

/** What the simulation does differently in one stage. */
interface StageModel<S extends MissionTypes = MissionTypes> {
  /** Clients that look for mistakes or pose the challenge. Default: those of the mission's workload. */
  clients?: StageClients<S>
  /** Changes a node's initial disk and memory, so that the round opens in the middle of the action. */
  prepareNode?(self: Self<S>, rng: Rng, students: readonly NodeId[]): void
  /** Timings that differ from the mission's. Rules and briefings do not know them, and must not print them. */
  timings?: Timings
  /** Settings that new rounds of the stage record. They change its behaviour without a new version of the mission. */
  settings?: Partial<Pick<Settings, 'refreshesFirstRequests' | 'latency'>>
  /** Applies to a round with `Settings.isCooperative`. */
  cooperative?: CooperativeSetup<S>
}

/** How the rounds of one stage are set up. */
interface StageSetup<S extends MissionTypes = MissionTypes> extends StageModel<S> {
  /**
   * The fault plans, of which a round's seed selects one. A round's stage has at least two, so that the next round
   * can have another plot.
   */
  plans: readonly (readonly MissionStep[])[]
  /** The length of a round in a class, in wall-clock minutes, if not the default. Every plan must fit into it. */
  classMinutes?: number
  /** Returns the length of homework in this role, in minutes, if the default would give fewer than ten answers. */
  homeworkMinutes?(this: void, role: string | undefined): number | undefined
  /** The role of a student who plays alone, in a mission with roles. */
  role?: string
  /** The roles that have too little to decide among bots, and so are not offered as homework. */
  classOnlyRoles?: readonly string[]
  /** The seat of a student who plays alone. Default: 0. */
  seat?: number
  /** Set if `MissionSetup.giveHeadStart` should favour a peer of a student who plays alone, and not the student. */
  favoursPeer?: true
}

/** A mission's stages. An old recording or result may have the stage `challenge` although its mission has none. */
export interface StagesDefinition<S extends MissionTypes = MissionTypes> {
  guided: StageSetup<S>
  unguided: StageSetup<S>
  challenge?: StageSetup<S>
}

/** What the simulation needs of a mission's stages. */
export type StageModels<S extends MissionTypes = MissionTypes> = { readonly [Name in RoundStage]: StageModel<S> } & {
  readonly challenge?: StageModel<S>
}

/**
 * Returns whether people can play a round with these settings. Up to version 2.0 they also played challenges and help
 * level L3, which had their own rule for stars. Such a round still replays, but is never resumed or scored again.
 */
export const isPlayable = ({ stage, level }: { stage?: Stage | undefined; level: Level }): boolean =>
  stage !== 'challenge' && level !== 'L3'

/** Returns whether the screen prints rules and warns of unsafe moves. So it does in a round without a stage. */
export const isGuided = (stage: Stage | undefined): boolean => stage === undefined || stage === 'guided'

/**
 * Returns whether a student's card states its facts and its rule now, and their board draws conclusions. In a
 * self-paced round that depends on the question, so `pacing` must be its `PacingView`.
 */
export const showsRules = (
  stage: Stage | undefined,
  pacing: { isHomework: boolean; question: { showsRule: boolean } | null } | undefined,
): boolean => (pacing === undefined ? isGuided(stage) : (pacing.question?.showsRule ?? !pacing.isHomework))

/**
 * Returns whether a cluster that starts with these players gets its stage's cooperative setup. It needs two students:
 * among bots, the setup would only make a student wait.
 */
export function startsCooperatively(
  { stages }: { stages?: StageModels },
  {
    stage,
    position,
    playedBy,
  }: { stage?: Stage | undefined; position?: string | undefined } & Pick<Settings, 'playedBy'>,
): boolean {
  const model = stage && stages?.[stage]
  if (model?.cooperative === undefined || position !== undefined) return false
  const studentCount = playedBy.filter(player => player === 'student').length
  return studentCount >= 2 && playedBy.length >= (model.cooperative.nodesMin ?? 0)
}

/** Returns the timings in which a round's stage differs from its mission. */
export function timingsOfStage(
  { stages }: { stages?: StageModels },
  { stage, isCooperative }: Pick<Settings, 'stage' | 'isCooperative'>,
): Timings {
  const model = stage && stages?.[stage]
  return { ...model?.timings, ...(isCooperative && model?.cooperative?.timings) }
}

/** The parts of a mission that have clients. */
interface HasClients {
  stages?: StageModels
  setup: { positions?: { readonly [id: string]: Pick<StageModel, 'clients'> } }
  workload: Workload<MissionTypes>
}

/** Returns the clients that send the requests of a round. A start position never gets those of the stage. */
export function clientsOfStage(
  { stages, setup, workload }: HasClients,
  { stage, position, isCooperative }: Pick<Settings, 'stage' | 'position' | 'isCooperative'>,
) {
  const model = stage && stages?.[stage]
  if (model === undefined) return workload
  if (position !== undefined) return setup.positions?.[position]?.clients ?? workload
  return (isCooperative && model.cooperative?.clients) ?? model.clients ?? workload
}

/** Returns the help level of a stage. A round without a stage counts as guided. */
export const levelOfStage = (stage: Stage | undefined): Level => (stage === 'challenge' ? 'L3' : 'L2')
