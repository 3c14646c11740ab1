import type { CommandOrigin } from '#shared/classroom/class-record.ts'
import { resolveAlike } from '#shared/chaos/counterparts.ts'
import { findRepeated, isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import { extendedEndMs } from '#shared/sim/active-faults.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { validateFaultStart, isFaultParams } from '#shared/sim/validate-fault.ts'
import { findInFlight } from '#shared/sim/network/intercept.ts'
import { FAULTS_MAX } from '#shared/sim/model/limits.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { Cluster } from '../../round/cluster/cluster.ts'
import type { Round } from '../../round/round.ts'
import type { ClassContext } from '../context.ts'
import type { Questions } from '../questions.ts'
import { faultIdSuffix } from './command-deduplicator.ts'
import { ROUND_MINUTES_MAX } from '#shared/classroom/limits.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { hasRoomForFacts } from '../../round/cluster/fact-budget.ts'
import type { IdempotencyKey } from '../../round/class-log.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import type { ServerError } from '#shared/wire/errors.ts'

// A recording's header, which holds the round's duration, is written only once, so an extension is recorded as an
// input. The fault plan was fitted to the original duration and adds no faults for the extra time.

/**
 * Extends a round by one minute of wall-clock time. Resolves to null once every cluster's recording has the input, or
 * to the reason for refusal. The input holds the new end time, so two simultaneous requests add only one minute.
 */
export async function extendRound(round: Round, commandId: IdempotencyKey): Promise<ServerError | null> {
  const { clusters } = round
  const [first] = clusters
  // All clusters share one end time, so none may continue once another has reached it.
  if (first === undefined || clusters.some(({ isEnding }) => isEnding)) return { code: 'round-over' }
  const { level } = first.header.settings
  const toMs = round.durationMs + Math.round(60_000 * round.speed)
  if (toMs > minutesToSimulatedMs(first.mission, level, ROUND_MINUTES_MAX))
    return { code: 'round-at-max-length', maxMinutes: ROUND_MINUTES_MAX }
  if (!clusters.every(({ facts, nowMs }) => hasRoomForFacts({ facts: facts.length, leftMs: toMs - nowMs })))
    return { code: 'recording-full' }
  await round.submit(clusters, atMs => ({ kind: 'extend', atMs, toMs }), commandId)
  return null
}

type RoundCommandContext = Pick<ClassContext, 'record' | 'round' | 'changed'> & { readonly questions: Questions }

/** Commands that must not be observable from a student's page. */
const HIDDEN_COMMANDS = ['fault', 'heal', 'heal-all', 'halt', 'cancel-fault', 'set-clocks', 'drop-message'] as const

/** The commands that control a round's time. */
type TimeCommandKind = 'pause' | 'resume' | 'speed' | 'step' | 'extend' | 'end'
type RoundCommand = Extract<InstructorCommand, { kind: TimeCommandKind | (typeof HIDDEN_COMMANDS)[number] }>

/** Runs an instructor command on the round in progress. Resolves to null, or to the reason for refusal. */
export async function runRoundCommand(
  context: RoundCommandContext,
  commandId: CommandOrigin,
  command: RoundCommand,
): Promise<ServerError | Rejection | null> {
  const { round } = context
  if (round === null || context.record.phase !== 'round') return { code: 'no-round' }
  // The round must not run while a question is on screen.
  if (command.kind === 'resume') await context.questions.clear()
  const refusal = await dispatchRoundCommand(round, command, commandId)
  // Faults change nothing in the lobby, and a state patch outside the regular timer updates would reveal to students
  // that a fault was injected.
  if (!HIDDEN_COMMANDS.some(kind => kind === command.kind)) context.changed()
  return refusal
}

async function dispatchRoundCommand(
  round: Round,
  command: RoundCommand,
  commandId: CommandOrigin,
): Promise<ServerError | Rejection | null> {
  const targets = 'cluster' in command ? targetsOf(round, command.cluster) : round.clusters
  if (targets === null) return { code: 'cluster-not-found' }
  if (targets.length === 0) return { code: 'round-over' }
  switch (command.kind) {
    case 'pause':
      if (!round.running && !round.isWaitingForStudents) return { code: 'already-paused' }
      await round.pause(commandId)
      return null
    case 'resume':
      if (round.running) return { code: 'already-running' }
      await round.run(commandId)
      return null
    case 'speed':
      await round.changeSpeed(command.speed, commandId)
      return null
    case 'step':
      if (round.running) return { code: 'pause-required' }
      if (round.isWaitingForStudents) await round.pause(null)
      await round.step(targets, commandId)
      return null
    case 'end':
      await round.end(commandId)
      return null
    case 'extend':
      return extendRound(round, commandId)
    case 'halt':
      await round.submit(targets, atMs => ({ kind: 'halt', atMs }), commandId)
      return null
    case 'cancel-fault': {
      const affected = targets.filter(cluster => cluster.isPlanned(command.id))
      if (affected.length === 0) return { code: 'fault-not-coming' }
      await round.submit(affected, atMs => ({ kind: 'cancel-fault', atMs, id: command.id }), commandId)
      return null
    }
    case 'set-clocks':
      await round.submit(targets, atMs => ({ kind: 'set-clocks', atMs }), commandId)
      return null
    case 'heal': {
      const affected = targets.filter(({ sim }) => sim.world.faults.some(({ id }) => id === command.id))
      if (affected.length === 0) return { code: 'fault-ended' }
      await round.submit(affected, atMs => ({ kind: 'heal', atMs, id: command.id }), commandId)
      return null
    }
    case 'heal-all': {
      const plannedIds = ({ pendingFaults }: Cluster) => pendingFaults.filter(isPlannedAdversary).map(({ id }) => id)
      await round.submit(
        targets,
        (atMs, cluster) => ({ kind: 'heal-all', atMs, except: plannedIds(cluster) }),
        commandId,
      )
      return null
    }
    case 'drop-message': {
      const { message, copy } = command
      if (targets.some(({ sim }) => findInFlight(sim.world, message, copy) === undefined))
        return { code: 'message-not-in-flight' }
      await round.submit(targets, atMs => ({ kind: 'catch', atMs, message, copy, how: 'lose' }), commandId)
      return null
    }
    case 'fault':
      return startFault(round, targets, command, commandId)
  }
}

function targetsOf(round: Round, cluster: number | null): readonly Cluster[] | null {
  if (cluster === null) return round.clusters.filter(target => !target.ended)
  const target = round.clusters[cluster]
  return target === undefined ? null : [target]
}

/**
 * Starts a fault in all the given clusters, or in none. Where it is already running, it is extended instead. Resolves
 * to null, or to the first reason for refusal.
 */
async function startFault(
  round: Round,
  clusters: readonly Cluster[],
  { type, params, durationMs, seed, model = clusters[0]?.index ?? 0 }: Extract<InstructorCommand, { kind: 'fault' }>,
  commandId: CommandOrigin,
): Promise<ServerError | Rejection | null> {
  const fault = Object.hasOwn(faultRegistry, type) ? faultRegistry[type] : undefined
  if (fault === undefined) return { code: 'fault-not-found' }
  const modelSituation = round.clusters[model]?.situation
  if (modelSituation === undefined) return { code: 'cluster-not-found' }
  const id = `h${faultIdSuffix(commandId)}`
  const inputs = new Map<Cluster, (atMs: SimMs) => Input>()
  let unchanged: ServerError | null = null
  for (const cluster of clusters) {
    if (cluster.ended) return { code: 'cluster-ended', cluster: cluster.header.cluster }
    const { pendingFaults, sim } = cluster
    const resolved =
      seed !== undefined && isFaultParams(params)
        ? resolveAlike(fault, params, seed, modelSituation, cluster.situation)
        : params
    const refusal = validateFaultStart(fault, resolved, durationMs, sim.ids, cluster.mission)
    if (refusal !== null) return refusal
    const repeated = findRepeated(pendingFaults, { type, params }, { type, params: resolved }, sim.ids)
    if (repeated === undefined) {
      if (pendingFaults.length >= FAULTS_MAX) return { code: 'too-many-active-faults', max: FAULTS_MAX }
      inputs.set(cluster, atMs => ({ kind: 'fault', atMs, id, type, params: resolved, durationMs }))
    } else if (extendedEndMs(fault, repeated, durationMs) !== repeated.endsAtMs)
      inputs.set(cluster, atMs => ({ kind: 'extend-fault', atMs, id: repeated.id, byMs: durationMs }))
    else
      unchanged =
        repeated.endsAtMs === null ? { code: 'fault-held' } : { code: 'fault-at-limit', maxMs: fault.durationMsMax }
  }
  if (inputs.size === 0) return unchanged
  await round.submit([...inputs.keys()], (atMs, cluster) => inputs.get(cluster)?.(atMs) ?? fail('no input'), commandId)
  return null
}
