// Validates WebSocket messages, join options and HTTP bodies from browsers. They are parsed once, here, and later code
// trusts the types. Unknown fields are rejected.

import { z } from 'zod'
import { formatPlanError } from '../describe/plan-errors.ts'
import { boundedKeyCount, FIELDS_MAX } from '../chaos/bounded-schemas.ts'
import { parsePlan } from '../chaos/validate-plan.ts'
import type { FaultPlan } from '../chaos/plan.ts'
import { NOTICE_LENGTH_MAX, SPEEDS } from './messages.ts'
import { correctAnswerSchema, optionIndexSchema, questionFields, votedStorySchema } from './question-schemas.ts'
import { DISCLOSURES } from '../classroom/questions/question.ts'
import {
  OPEN_CLASS_KEY_LENGTH_MAX,
  ROUND_MINUTES_MAX,
  STAND_IN_OPTIONS_S,
  TABLE_NUMBER_MAX,
  TITLE_LENGTH_MAX,
} from '../classroom/limits.ts'
import type { InstructorCommand, JoinOptions, MessagesToServer } from './messages.ts'
import { singleLineTextSchema } from './single-line-text.ts'
import { lessonCommandSchemas } from './lesson-plan.ts'
import { RETENTION_OPTIONS } from './retention.ts'
import { SHARE_DAYS_MAX } from './share.ts'
import type { ShareRequest } from './share.ts'
import { LEVELS, STAGES } from '../sim/model/types.ts'
import type { Json } from '../sim/model/types.ts'
import type { ServerError } from './errors.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'

export type ParseResult<T> = { ok: true; value: T } | { ok: false; reason: ServerError }

/** Limits on the nesting depth and string length of JSON values in a message. */
const JSON_DEPTH_MAX = 6
const TEXT_LENGTH_MAX = 200
/** Maximum length of a validation error's detail. Fault plan errors are long, because they list all allowed values. */
const ERROR_DETAIL_LENGTH_MAX = 480
const seq = z.int().min(1).max(1_000_000_000)
const cluster = z.int().min(0).max(99)
const id = z.string().min(1).max(60)
const numbersByName = boundedKeyCount({ error: `must have at most ${FIELDS_MAX} fields` }).pipe(z.record(id, z.int()))

function isJson(value: unknown, depth = 0): value is Json {
  if (value === null || typeof value === 'boolean') return true
  if (typeof value === 'string') return value.length <= TEXT_LENGTH_MAX
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || depth >= JSON_DEPTH_MAX) return false
  if (Array.isArray(value)) return value.every(child => isJson(child, depth + 1))
  const prototype: unknown = Object.getPrototypeOf(value)
  return (
    (prototype === Object.prototype || prototype === null) &&
    Object.entries(value).every(
      ([name, child]) => name !== '__proto__' && name.length <= TEXT_LENGTH_MAX && isJson(child, depth + 1),
    )
  )
}
const json = z.custom<Json>(value => isJson(value), 'must be plain JSON')

const planSchema = (missions: MissionsById) =>
  z.unknown().transform((value, context): FaultPlan => {
    const result = parsePlan(missions, value)
    if (result.ok) return result.plan
    context.addIssue({ code: 'custom', message: formatPlanError(result.error) })
    return z.NEVER
  })

const commandSchema = (plan: z.ZodType<FaultPlan>) =>
  z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('set-up'),
      missionId: id,
      stage: z.enum(STAGES).optional(),
      level: z.enum(LEVELS),
      clusterSize: z.int().min(1).max(99),
      minutes: z.int().min(1).max(ROUND_MINUTES_MAX).optional(),
      position: id.optional(),
      chosen: numbersByName.optional(),
      keepsBriefing: z.literal(true).optional(),
    }),
    z.strictObject({ kind: z.literal('brief') }),
    z.strictObject({ kind: z.literal('plan'), plan: plan.nullable() }),
    z.strictObject({ kind: z.literal('outage'), id }),
    z.strictObject({ kind: z.literal('start'), chaos: z.boolean() }),
    z.strictObject({ kind: z.literal('pause') }),
    z.strictObject({ kind: z.literal('resume') }),
    z.strictObject({
      kind: z.literal('speed'),
      speed: z.number().refine(speed => SPEEDS.includes(speed), `must be one of ${SPEEDS.join(', ')}`),
    }),
    z.strictObject({ kind: z.literal('step'), cluster: cluster.nullable() }),
    z.strictObject({ kind: z.literal('extend') }),
    z.strictObject({ kind: z.literal('end') }),
    z.strictObject({
      kind: z.literal('fault'),
      cluster: cluster.nullable(),
      type: id,
      params: json,
      durationMs: z.int().min(1).nullable(),
      seed: z.uint32().exactOptional(),
      model: cluster.exactOptional(),
    }),
    z.strictObject({ kind: z.literal('heal'), cluster: cluster.nullable(), id }),
    z.strictObject({ kind: z.literal('heal-all'), cluster: cluster.nullable() }),
    z.strictObject({
      kind: z.literal('drop-message'),
      cluster,
      message: z.string().min(1).max(TEXT_LENGTH_MAX),
      copy: z.int().min(0).max(99),
    }),
    z.strictObject({ kind: z.literal('halt'), cluster: cluster.nullable() }),
    z.strictObject({ kind: z.literal('cancel-fault'), cluster: cluster.nullable(), id }),
    z.strictObject({ kind: z.literal('set-clocks'), cluster: cluster.nullable() }),
    z.strictObject({ kind: z.literal('rename'), student: id, name: z.string().max(TEXT_LENGTH_MAX * 2) }),
    z.strictObject({ kind: z.literal('move'), student: id, cluster, seat: z.int().min(0).max(99) }),
    z.strictObject({ kind: z.literal('bot'), student: id, on: z.boolean() }),
    z.strictObject({
      kind: z.literal('stand-in'),
      afterS: z
        .int()
        .refine(afterS => STAND_IN_OPTIONS_S.includes(afterS), `must be one of ${STAND_IN_OPTIONS_S.join(', ')}`),
    }),
    z.strictObject({
      kind: z.literal('message'),
      student: id.nullable(),
      text: singleLineTextSchema(NOTICE_LENGTH_MAX),
    }),
    z.strictObject({ kind: z.literal('ask'), ...questionFields, story: votedStorySchema.exactOptional() }),
    z.strictObject({ kind: z.literal('close-question'), disclosure: z.enum(DISCLOSURES).exactOptional() }),
    z.strictObject({ kind: z.literal('vote-again') }),
    z.strictObject({ kind: z.literal('mark-answer'), right: correctAnswerSchema.nullable() }),
    z.strictObject({ kind: z.literal('dismiss') }),
    z.strictObject({ kind: z.literal('shared-laptops'), allowed: z.boolean() }),
    z.strictObject({ kind: z.literal('real-names'), on: z.boolean() }),
    z.strictObject({ kind: z.literal('scores'), live: z.boolean() }),
    z.strictObject({ kind: z.literal('projector-faults'), hidden: z.boolean() }),
    z.strictObject({ kind: z.literal('close-challenge'), on: z.boolean() }),
    z.strictObject({ kind: z.literal('close') }),
    ...lessonCommandSchemas,
  ]) satisfies z.ZodType<InstructorCommand>

const action = z.custom<MessagesToServer['act']['action']>(
  value =>
    isJson(value) &&
    value !== null &&
    typeof value === 'object' &&
    !Array.isArray(value) &&
    'kind' in value &&
    typeof value.kind === 'string' &&
    value.kind.length <= 60,
  'must be an action with its kind',
)

/** No puzzle allows a longer attack, or has a move with a longer code. */
const ATTACK_MOVES_MAX = 12
const MOVE_CODE_LENGTH_MAX = 120

const messageSchemas = {
  attack: z.strictObject({
    seq,
    puzzle: z.string().max(60),
    moves: z.array(z.string().max(MOVE_CODE_LENGTH_MAX)).max(ATTACK_MOVES_MAX),
  }),
  propose: z.strictObject({ seq, missionId: id, run: z.int().min(1).max(99), setting: numbersByName }),
  answer: z.strictObject({
    seq,
    question: z.int().min(1).max(999),
    option: optionIndexSchema,
    confidence: z.int().min(0).max(100).nullable(),
  }),
  act: z.strictObject({ seq, round: z.int().min(0).optional(), action }),
  play: z.strictObject({ seq }),
  table: z.strictObject({ seq, table: z.int().min(1).max(TABLE_NUMBER_MAX).nullable() }),
  watch: z.strictObject({ cluster }),
  look: z.strictObject({ cluster, seat: z.int().min(0).max(99) }),
  ping: z.strictObject({ n: z.number() }),
  resync: z.strictObject({}),
}

/** A message from a page, discriminated by `type`. */
export type BrowserMessage = {
  [K in keyof MessagesToServer]: { type: K; body: MessagesToServer[K] }
}[keyof MessagesToServer]

function toServerError({ issues: [issue] }: z.ZodError): ServerError {
  const detail = (issue?.message ?? 'not what was expected').slice(0, ERROR_DETAIL_LENGTH_MAX).replace(/\.$/, '')
  return issue === undefined || issue.path.length === 0
    ? { code: 'invalid-message', detail }
    : { code: 'invalid-field', field: issue.path.map(String).join('.').slice(0, 60), detail }
}

function validate<T>(schema: z.ZodType<T>, value: unknown): ParseResult<T> {
  const result = schema.safeParse(value)
  return result.success ? { ok: true, value: result.data } : { ok: false, reason: toServerError(result.error) }
}

/**
 * Returns a function that validates the untrusted type and body of a message, and never throws. Fault plans are checked
 * against `missions`.
 */
export function createMessageParser(
  missions: MissionsById,
): (type: unknown, body: unknown) => ParseResult<BrowserMessage> {
  const schemas: { [K in keyof MessagesToServer]: z.ZodType<MessagesToServer[K]> } = {
    ...messageSchemas,
    command: z.strictObject({ seq, command: commandSchema(planSchema(missions)) }),
  }
  const schemasByType = new Map<unknown, z.ZodType>(Object.entries(schemas))
  return (type, body) => {
    const schema = schemasByType.get(type)
    if (schema === undefined) return { ok: false, reason: { code: 'unknown-message-type' } }
    const parsed = validate(schema, type === 'resync' ? (body ?? {}) : body)
    // The cast is safe because `schemas` pairs each type with its body.
    return parsed.ok ? { ok: true, value: { type, body: parsed.value } as BrowserMessage } : parsed
  }
}

const withSeq = z.object({ seq })

/** Returns the `seq` of a possibly invalid message, for use in the reply. Returns 0 if it has no valid one. */
export function extractSeq(body: unknown): number {
  const result = withSeq.safeParse(body)
  return result.success ? result.data.seq : 0
}

const token = z.string().min(1).max(TEXT_LENGTH_MAX)
const pageId = z.string().regex(/^[a-z0-9]{1,16}$/, 'must be up to 16 small letters and digits')
const joinOptions = z.discriminatedUnion('role', [
  z.strictObject({
    role: z.literal('student'),
    name: z.string().max(TEXT_LENGTH_MAX * 2),
    token: token.optional(),
    existingToken: token.optional(),
    namesake: z.enum(['ask', 'claim']).optional(),
    pageLoadId: pageId.optional(),
    isReconnect: z.literal(true).optional(),
  }),
  z.strictObject({
    role: z.literal('instructor'),
    secret: z.string().min(1).max(TEXT_LENGTH_MAX),
    device: pageId.optional(),
  }),
])

/** Validates the options that a page sends when it joins. */
export const parseJoinOptions = (options: unknown): ParseResult<JoinOptions> => validate(joinOptions, options)

/** Validates the body of `POST /api/classes`. */
export function parseCreateClass(body: unknown): ParseResult<{ title: string; realNames: boolean; key: string }> {
  const key = z.string().max(OPEN_CLASS_KEY_LENGTH_MAX).default('')
  return validate(
    z.strictObject({ title: z.string().max(TITLE_LENGTH_MAX * 4), realNames: z.boolean().default(false), key }),
    body,
  )
}

/** Creates the parser of an HTTP body. `detail` tells the sender of an invalid body what was expected. */
export function createBodyParser<T>(shape: z.ZodType<T>, detail: string): (body: unknown) => ParseResult<T> {
  return body => {
    const result = shape.safeParse(body)
    return result.success
      ? { ok: true, value: result.data }
      : { ok: false, reason: { code: 'invalid-request', detail } }
  }
}

/** Validates the body of `PUT /api/classes/CODE/keeping`. */
export const parseRetention = createBodyParser(
  z.strictObject({ retention: z.enum(RETENTION_OPTIONS) }),
  `expected "retention", one of ${RETENTION_OPTIONS.join(', ')}`,
)

/** Validates the body of `POST /api/recordings/ID/shares`. */
export const parseShareRequest = createBodyParser<ShareRequest>(
  z
    .strictObject({ names: z.boolean(), scores: z.boolean().optional(), days: z.int().min(1).max(SHARE_DAYS_MAX) })
    .refine(({ names, scores }) => names || scores !== true),
  `expected "names", true or false, and "days", a whole number from 1 to ${SHARE_DAYS_MAX}; "scores" needs "names"`,
)
