// One run of a cluster of bots: a real `ClassSession` without students, whose store is in memory.

import { hashSecret, missions, newSecret, nextTurn } from '#platform'
import { planOfChoice } from '#shared/chaos/fault-choice.ts'
import { botMinutes, completeBotSetup, outageOf } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { seatCountOf } from '#shared/sim/create-world.ts'
import { assert, fail } from '#shared/sim/model/assert.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, Seed } from '#shared/sim/model/types.ts'
import { BOTS_CODE, BOTS_KEY } from '#shared/wire/bots.ts'
import type { EarlierFinding } from '#shared/wire/bots.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { ClassSession } from '../class/class-session.ts'
import { runCommand } from '../class/commands/run-command.ts'
import { MemoryBudget } from '../class/resources/memory-budget.ts'
import type { Clock } from '../infra/clock.ts'
import type { Cluster } from '../round/cluster/cluster.ts'
import type { EarlierViolation } from './compare-runs.ts'
import type { Round } from '../round/round.ts'
import { MemoryStore } from './memory-store.ts'

/** The cluster's name in its recording. */
const RECORDED_NAME = 'Bots'

/** The inputs that only pace or end a run. All others that a cluster of bots gets belong to its faults. */
const PACING_KINDS: ReadonlySet<Input['kind']> = new Set(['phase', 'speed', 'end'])

/** Returns the set-up's mission, which must have been loaded. */
export const missionOf = ({ missionId }: BotSetup): Mission => missions[missionId] ?? fail('the mission is not loaded')

/** Returns a class in the briefing, whose next round is a run of `setup`. */
export function createBotRecord(setup: BotSetup, clusterName: string): ClassRecord {
  const mission = missionOf(setup)
  const { rules, believer, faults, chosen, nodes, position } = completeBotSetup(mission, setup)
  const plan = planOfChoice(faults)
  const clusterSize = seatCountOf(mission, nodes)
  // The page joins as a co-instructor, whose key a browser does not list among its classes.
  const record = createClassRecord(mission, '', { coInstructorHash: hashSecret(BOTS_KEY), projectorHash: newSecret() })
  return {
    ...record,
    phase: 'briefing',
    // A stage's clients are written for its plans, and miss other faults: Raft's never read at a partitioned leader.
    setup: {
      ...record.setup,
      stage: setup.stage ?? (faults === 'mission' ? 'guided' : outageOf(setup)?.stage),
      clusterSize,
      minutes: botMinutes(mission, position),
      chosen,
      position,
      rules,
      believer,
    },
    clusters: [{ name: clusterName, seats: Array.from({ length: clusterSize }, () => null) }],
    ...(plan !== null && { plan }),
  }
}

export interface BotRunOptions {
  setup: BotSetup
  seed: Seed
  clusterName: string
  clock: Clock
  /** The faults of an earlier run, which this one repeats at their times. */
  repeated: readonly Input[]
  /** The latest violation among the runs whose faults this one repeats. */
  earlier: EarlierViolation | null
  /** Under an outage, what those runs have shown instead. */
  earlierFindings: readonly EarlierFinding[]
}

export class BotRun {
  readonly options: BotRunOptions
  readonly session: ClassSession
  readonly #store = new MemoryStore()
  #commandCount = 0
  /** The class unloads its round a while after the end, and the next run still needs its faults. */
  #round: Round | null = null

  constructor(options: BotRunOptions) {
    const { setup, seed, clusterName, clock, repeated } = options
    this.options = options
    this.session = new ClassSession({
      store: this.#store,
      classId: BOTS_CODE,
      ownerEpoch: 1,
      instructorSecretHash: hashSecret(newSecret()),
      record: createBotRecord(setup, clusterName),
      memory: new MemoryBudget(),
      clock,
      gracePeriodMs: 0,
      newSeed: () => seed,
      roundListener: {
        onRoundStarted: () => {
          this.#round = this.session.round
          this.cluster.repeat(repeated)
        },
        onRoundEnded() {},
      },
    })
  }

  /** Throws before `start`. */
  get cluster(): Cluster {
    return this.#round?.clusters[0] ?? fail('the run has not started')
  }

  get speed(): number {
    return this.#round?.speed ?? 1
  }

  /** The inputs that started, extended and healed the faults so far, and those that have yet to be repeated. */
  get faultInputs(): Input[] {
    return this.cluster.allInputs.filter(({ kind }) => !PACING_KINDS.has(kind)).toSorted((a, b) => a.atMs - b.atMs)
  }

  /** The node that holds the misconception, or null unless exactly one does. */
  get soleBeliever(): NodeId | null {
    const { nodes, settings } = this.cluster.header
    const believers = nodes.filter((_, seat) => seat in settings.beliefs)
    return believers.length === 1 ? (believers[0] ?? null) : null
  }

  /** What the outage's point measures so far, or null if the run has no outage. */
  get finding(): number | null {
    const { facts, mission } = this.cluster
    return outageOf(this.options.setup)?.point.measure(facts, mission) ?? null
  }

  async start(speed: number): Promise<void> {
    await this.command({ kind: 'start', chaos: this.options.setup.faults !== 'none' })
    await this.command({ kind: 'speed', speed })
  }

  /** Runs a command as a second page of the instructor would. Throws if the class refuses it. */
  async command(command: InstructorCommand): Promise<void> {
    const refusal = await runCommand(this.session, { author: 'worker', seq: ++this.#commandCount }, command)
    assert(refusal === null, `the cluster of bots refused ${command.kind}: ${JSON.stringify(refusal)}`)
  }

  /** Ends the run unless it is over, and returns the text of its recording. */
  async end(): Promise<string> {
    const { session } = this
    if (!this.cluster.isEnding) await this.command({ kind: 'end' })
    while (session.record.phase === 'round') await nextTurn()
    const id = session.record.playing?.clusters[0]?.recordingId ?? ''
    const { header, entries } = this.#store.recordingOf(id) ?? fail('the run has no recording')
    return encodeRecording({ header: { ...header, cluster: RECORDED_NAME }, entries })
  }
}
