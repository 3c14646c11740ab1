// Encodes a student's moves as bits. `coded-actions.ts` numbers the actions, and the mission's field definitions
// determine the layout of each, so no names are written. The format cannot express faults, seat changes or other nodes'
// actions.

import type { SentAction } from '../../../seat/action.ts'
import { assert, fail, unreachable } from '../../../sim/model/assert.ts'
import type { Field } from '../../../sim/model/fields.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import type { Json, NodeId } from '../../../sim/model/types.ts'
import { actionSpecOf } from '../../../sim/model/wait.ts'
import { MOVES_MAX } from '../limits.ts'
import type { HomeworkMove } from '../play.ts'
import type { BitReader, BitWriter } from './bits.ts'
import { codedKindsOf } from './coded-actions.ts'

/** The Golomb order (see `bits.ts`) for the time between moves, which is typically a few seconds, about 2^11 ms. */
const GAP_ORDER = 11
const COUNT_ORDER = 4
/** A parameter is typically set a few steps from its default. */
const STEPS_ORDER = 2
const TIMESTAMP_ORDER = 3

/** The message and request that were answered last. The next ones are encoded as deltas from these. */
type LastAnswered = { message: number; request: number }

const specOf = (mission: Mission, kind: string) =>
  actionSpecOf(mission, kind) ?? fail(`mission ${mission.id} has no action ${kind}`)

function asNumber(value: Json): number {
  assert(typeof value === 'number', 'a move that was played has a number here')
  return value
}

function writeField(
  writer: BitWriter,
  field: Field,
  value: Json,
  nodes: readonly NodeId[],
  latest: LastAnswered,
): void {
  switch (field.type) {
    case 'message':
    case 'request':
      writer.signed(asNumber(value) - latest[field.type], 1)
      latest[field.type] = asNumber(value)
      return
    case 'peer':
    case 'choice': {
      const options: readonly Json[] = field.type === 'peer' ? nodes : field.options
      return writer.choice(options.indexOf(value), options.length)
    }
    case 'integer': {
      const distance = asNumber(value) - field.defaultValue
      const isOnStep = distance % field.step === 0
      writer.flag(isOnStep)
      return writer.signed(isOnStep ? distance / field.step : distance, STEPS_ORDER)
    }
    case 'stamp':
      assert(Array.isArray(value), 'a stamp is a list')
      for (const number of value as readonly Json[]) writer.natural(asNumber(number), TIMESTAMP_ORDER)
      return
    case 'durable':
      return assert(value === true, "a student's actions are durable")
    default:
      return unreachable(field)
  }
}

function readField(reader: BitReader, field: Field, nodes: readonly NodeId[], latest: LastAnswered): Json {
  switch (field.type) {
    case 'message':
    case 'request':
      latest[field.type] += reader.signed(1)
      return latest[field.type]
    case 'peer':
      return reader.choice(nodes)
    case 'choice':
      return reader.choice(field.options)
    case 'integer':
      return field.defaultValue + (reader.flag() ? field.step : 1) * reader.signed(STEPS_ORDER)
    case 'stamp':
      return Array.from({ length: nodes.length + 1 }, () => reader.natural(TIMESTAMP_ORDER))
    case 'durable':
      return true
    default:
      return unreachable(field)
  }
}

/** Writes moves. Throws `AssertionFailed` if they do not fit the mission or the nodes. */
export function writeMoves(
  writer: BitWriter,
  moves: readonly HomeworkMove[],
  mission: Mission,
  nodes: readonly NodeId[],
): void {
  const kinds = codedKindsOf(mission)
  const latest = { message: 0, request: 0 }
  writer.natural(moves.length, COUNT_ORDER)
  for (const [index, { atMs, action }] of moves.entries()) {
    assert(kinds.includes(action.kind), `a homework code of ${mission.id} cannot hold the action ${action.kind}`)
    const spec = specOf(mission, action.kind)
    writer.natural(atMs - (moves[index - 1]?.atMs ?? 0), GAP_ORDER)
    writer.choice(kinds.indexOf(action.kind), kinds.length)
    for (const [name, field] of Object.entries(spec.fields)) {
      const value = action[name]
      // A field is optional only if the action can fill it in automatically.
      if (spec.autofill === undefined) assert(value !== undefined, `${action.kind} needs its ${name}`)
      else writer.flag(value !== undefined)
      if (value !== undefined) writeField(writer, field, value, nodes, latest)
    }
  }
}

/** Reads moves in chronological order, without checking that they are playable. Throws `DecodeError`. */
export function readMoves(reader: BitReader, mission: Mission, nodes: readonly NodeId[]): HomeworkMove[] {
  const kinds = codedKindsOf(mission)
  const latest = { message: 0, request: 0 }
  let atMs = 0
  return Array.from({ length: reader.count(MOVES_MAX, COUNT_ORDER) }, () => {
    atMs += reader.natural(GAP_ORDER)
    const kind = reader.choice(kinds)
    const spec = specOf(mission, kind)
    const action: SentAction = { kind }
    for (const [name, field] of Object.entries(spec.fields))
      if (spec.autofill === undefined || reader.flag()) action[name] = readField(reader, field, nodes, latest)
    return { atMs, action }
  })
}
