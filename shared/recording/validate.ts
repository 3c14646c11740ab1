// Validates recordings from untrusted sources, once, when they are read. Unknown fields are rejected: a reader that
// ignored them would replay a different history from the one that was recorded.

import { z } from 'zod'
import { faults } from '../faults/index.ts'
import { decodeExpected, flatRecordSchema, planFieldSchemas } from '../chaos/plan-schema.ts'
import { formatRequirement } from '../describe/plan-errors.ts'
import { RECORDING_FORMAT, TEXT_LENGTH_MAX } from './format.ts'
import type { RecordingHeader } from './format.ts'
import { nodeIds, validateSettings, seatCountOf } from '../sim/create-world.ts'
import { INTERCEPT_MODES } from '../sim/model/inputs.ts'
import { FAULTS_MAX, NODES_MAX, TIME_MS_MAX, LATENCY_MS_MAX } from '../sim/model/limits.ts'
import type { Settings } from '../sim/model/types.ts'
import { SEAT_REASONS, STAGES } from '../sim/model/types.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import { findMission } from '../sim/model/missions-by-id.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'

/** Maximum number of messages and requests that a `seat` input can reserve for later inputs, as forks do. */
const RESERVED_IDS_MAX = 20_000
const atMs = z.int().min(0).max(TIME_MS_MAX)
const seat = z
  .int()
  .min(0)
  .max(NODES_MAX - 1)
const shortText = z.string().max(TEXT_LENGTH_MAX)
const seed = z.int().min(0).max(Number.MAX_SAFE_INTEGER)
const level = z.enum(['L0', 'L1', 'L2', 'L3'])
const playedBy = z.enum(['student', 'bot'])
/** Fault parameters and action fields. */
const values = flatRecordSchema(TEXT_LENGTH_MAX)
const digest = z.string().regex(/^[0-9a-f]{16}$/)

const ms = z.int().min(0).max(TIME_MS_MAX)
const latencyMs = z.int().min(0).max(LATENCY_MS_MAX)
const latency = z.discriminatedUnion('shape', [
  z.strictObject({ shape: z.literal('constant'), ms }),
  z.strictObject({ shape: z.literal('uniform'), minMs: ms, maxMs: ms }),
  z.strictObject({ shape: z.literal('log-normal'), medianMs: ms, minMs: ms, maxMs: ms }),
  z.strictObject({
    shape: z.literal('tail'),
    of: z.enum(['normal', 'exponential', 'log-normal', 'pareto']),
    medianMs: latencyMs,
    spreadMs: latencyMs,
  }),
])

const settings = z.strictObject({
  nodes: z.int().min(1).max(NODES_MAX),
  level,
  stage: z.enum(STAGES).exactOptional(),
  clockOffsetsMs: z.array(z.int()).max(NODES_MAX),
  latency,
  linkLatenciesMs: z.record(z.string().regex(/^[A-Z]>[A-Z]$/), latencyMs).exactOptional(),
  syncMs: ms,
  beliefs: z.record(z.string().max(2), z.string().max(80)),
  playedBy: z.array(playedBy).max(NODES_MAX),
  hasClients: z.boolean(),
  refreshesFirstRequests: z.literal(true).exactOptional(),
  isCooperative: z.literal(true).exactOptional(),
  isSelfPaced: z.literal(true).exactOptional(),
  isHomework: z.literal(true).exactOptional(),
  durationMs: ms,
  position: z.string().max(80).exactOptional(),
  chosen: z.record(z.string().max(40), z.int()).exactOptional(),
  turn: z.int().exactOptional(),
})

const header = z.strictObject({
  format: z.literal(RECORDING_FORMAT),
  appVersion: z
    .string()
    .regex(/^[\w.+-]{1,40}$/)
    .exactOptional(),
  simVersion: z.int(),
  missionId: z.string().max(80),
  missionVersion: z.int(),
  seed,
  settings,
  nodes: z.array(z.string().max(2)).max(NODES_MAX),
  cluster: shortText,
  round: z.int().min(0),
  roundNumber: z.int().min(0).exactOptional(),
  whatIf: z.strictObject({ fromMs: atMs, description: shortText }).exactOptional(),
})

const input = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('act'),
    atMs,
    seat,
    action: z.intersection(
      values,
      z.looseObject({ kind: z.string().max(80), message: shortText.optional(), request: shortText.optional() }),
    ),
    isAutomatic: z.literal(true).exactOptional(),
  }),
  z.strictObject({
    kind: z.literal('fault'),
    atMs,
    id: shortText,
    type: z.string().max(80),
    params: values,
    durationMs: z.int().min(1).max(TIME_MS_MAX).nullable(),
  }),
  z.strictObject({
    kind: z.literal('extend-fault'),
    atMs,
    id: shortText,
    byMs: z.int().min(1).max(TIME_MS_MAX).nullable(),
  }),
  z.strictObject({ kind: z.literal('heal'), atMs, id: shortText }),
  z.strictObject({ kind: z.literal('heal-all'), atMs, except: z.array(shortText).max(FAULTS_MAX) }),
  z.strictObject({
    kind: z.literal('halt'),
    atMs,
    step: shortText.exactOptional(),
    except: z.array(shortText).max(FAULTS_MAX).exactOptional(),
  }),
  z.strictObject({ kind: z.literal('set-clocks'), atMs }),
  z.strictObject({
    kind: z.literal('seat'),
    atMs,
    seat,
    playedBy,
    reason: z.enum(SEAT_REASONS).exactOptional(),
    handover: z.int().min(1).exactOptional(),
    belief: z.string().max(80).nullable().exactOptional(),
    leaves: z.array(shortText).max(RESERVED_IDS_MAX).exactOptional(),
  }),
  z.strictObject({
    kind: z.literal('catch'),
    atMs,
    message: z.string().min(1).max(200),
    copy: z.int().min(0).max(99),
    how: z.enum(INTERCEPT_MODES),
    delayMs: latencyMs.exactOptional(),
  }),
  z.strictObject({ kind: z.literal('luck'), atMs, seed }),
  z.strictObject({ kind: z.literal('level'), atMs, seat, level }),
  z.strictObject({
    kind: z.literal('plan'),
    atMs,
    id: shortText,
    ...planFieldSchemas,
    instead: z.literal(true).exactOptional(),
  }),
  z.strictObject({ kind: z.literal('cancel-fault'), atMs, id: shortText }),
  z.strictObject({ kind: z.literal('bookmark'), atMs, text: shortText }),
  z.strictObject({
    kind: z.literal('prediction'),
    atMs,
    seat,
    n: z.int().min(1),
    question: shortText,
    answer: shortText,
    option: z.int().min(0).exactOptional(),
    confidence: z.number().min(0).max(100).nullable(),
  }),
  z.strictObject({
    kind: z.literal('bet'),
    atMs,
    seat,
    bet: shortText,
    values: z.array(z.int()).max(3),
    answer: z.int(),
    agoMs: atMs,
  }),
  z.strictObject({ kind: z.literal('speed'), atMs, speed: z.number().positive().max(100) }),
  z.strictObject({ kind: z.literal('phase'), atMs, phase: z.enum(['paused', 'running']) }),
  z.strictObject({ kind: z.literal('extend'), atMs, toMs: atMs }),
  z.strictObject({ kind: z.literal('end'), atMs }),
])

const entry = z.discriminatedUnion('t', [
  z.strictObject({ t: z.literal('input'), input }),
  z.strictObject({ t: z.literal('watermark'), toMs: atMs }),
  z.strictObject({ t: z.literal('digest'), fact: z.int().min(0), digest }),
  z.strictObject({ t: z.literal('closed'), atMs, facts: z.int().min(0), digest }),
])

/** Formats the first validation issue with its path, e.g. `input.seat: expected number to be <=8`. */
function formatFirstIssue(error: z.ZodError): string {
  const issue = error.issues[0]
  if (issue === undefined) return 'not of the expected shape'
  const where = issue.path.map(String).join('.')
  const expected = decodeExpected(issue.message)
  if (expected !== null) return formatRequirement(where, expected)
  const detail = issue.message
    .replace(/^(Invalid input|Too big|Too small|Invalid string|Invalid option|Unrecognized key): ?/, '')
    .slice(0, 200)
  return where === '' ? detail : `${where}: ${detail}`
}

/**
 * Returns an error message if `value` is not a valid header, or null. The mission must be one of `missions`, but its
 * version may differ. The message for any other mission lists `knownIds`.
 */
export function validateHeader(missions: MissionsById, value: unknown, knownIds: readonly string[]): string | null {
  if (value !== null && typeof value === 'object' && 'format' in value && value.format !== RECORDING_FORMAT) {
    return `the format is ${JSON.stringify(value.format)?.slice(0, 60)}; this program reads ${RECORDING_FORMAT}.`
  }
  const parsed = header.safeParse(value)
  if (!parsed.success) return `the header is invalid (${formatFirstIssue(parsed.error)}).`
  const { missionId: id, seed, settings: headerSettings, nodes } = parsed.data
  const mission = findMission(missions, id)
  if (mission === undefined)
    return `there is no mission ${JSON.stringify(id)} here; the missions are ${knownIds.join(', ')}.`
  const { latency: shape } = headerSettings
  if ('minMs' in shape && shape.minMs > shape.maxMs) return 'the shortest latency is longer than the longest.'
  const error = validateSettings(mission, seed, headerSettings satisfies Settings)
  if (error !== null) return error
  return nodes.join() === nodeIds(headerSettings.nodes).join()
    ? null
    : `the nodes are ${nodes.join(', ')}; a cluster of ${headerSettings.nodes} has ${nodeIds(headerSettings.nodes).join(', ')}.`
}

/**
 * Returns a stateful validator that must be called on the entries of one recording in order. It checks the shape, that
 * seats and faults exist, that time never decreases, and that nothing follows the `closed` entry. The validator returns
 * an error message, or null for a valid entry.
 */
export function createEntryValidator(
  mission: MissionModel,
  context: Pick<RecordingHeader, 'settings' | 'missionId'>,
): (value: unknown) => string | null {
  const { nodes } = context.settings
  const { misconceptions } = mission.protocol
  const seatCount = seatCountOf(mission, nodes)
  // An action that was being persisted when the round ended follows the `end` input and has no effect.
  let inputMs = 0
  let endMs: number | null = null
  let fact = -1
  let closed = false
  const validateInput = (item: z.infer<typeof input>): string | null => {
    if (item.atMs < inputMs) return `its time runs backwards, from ${inputMs} to ${item.atMs} ms`
    if ('seat' in item && item.seat >= nodes) return `there is no seat ${item.seat} in a cluster of ${nodes}`
    if ((item.kind === 'act' || (item.kind === 'seat' && item.playedBy === 'student')) && item.seat >= seatCount)
      return `students can play only the first ${seatCount} nodes of ${context.missionId}`
    if (item.kind === 'fault' && !Object.hasOwn(faults, item.type))
      return `there is no fault ${JSON.stringify(item.type)}; the faults are ${Object.keys(faults).join(', ')}`
    if (item.kind === 'seat' && typeof item.belief === 'string' && !Object.hasOwn(misconceptions, item.belief))
      return `the misconceptions of ${context.missionId} are ${Object.keys(misconceptions).join(', ')}; not ${JSON.stringify(item.belief)}`
    if (item.kind === 'extend' && item.toMs <= context.settings.durationMs)
      return `it must extend the round beyond ${context.settings.durationMs} ms, not to ${item.toMs} ms`
    inputMs = item.atMs
    return null
  }
  return value => {
    const parsed = entry.safeParse(value)
    if (!parsed.success) return formatFirstIssue(parsed.error)
    if (closed) return 'it comes after the end'
    const item = parsed.data
    switch (item.t) {
      case 'input':
        if (item.input.kind === 'end') endMs ??= item.input.atMs
        return validateInput(item.input)
      // A watermark may decrease: watermarks are written ahead of time, and single-stepping while paused writes a lower
      // one.
      case 'watermark':
        return null
      case 'digest':
        if (item.fact <= fact) return `its digests run backwards, from fact ${fact} to ${item.fact}`
        fact = item.fact
        return null
      case 'closed':
        if (item.atMs < (endMs ?? inputMs))
          return `its time runs backwards, from ${endMs ?? inputMs} to ${item.atMs} ms`
        closed = true
        return null
    }
  }
}
