import { faultRegistry } from '#shared/faults/index.ts'
import type { RunSpec } from './failure.ts'
import { nodeIds, specialSeatOf } from '#shared/sim/create-world.ts'
import type { Fields } from '#shared/sim/model/fields.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import { validateFaultParams, isFaultParams } from '#shared/sim/validate-fault.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'

/** The new id of each remaining node. */
type NodeRenaming = ReadonlyMap<NodeId, NodeId>

/**
 * Returns the round without the `dropped` seats. The remaining seats are renumbered and keep their clock offset,
 * player, role and misconception. Removed nodes are deleted from fault parameters, and a fault that becomes invalid is
 * removed. So are the inputs of removed seats and the actions that refer to their nodes or messages. The caller must
 * check that the mission allows the smaller cluster.
 */
export function withoutSeats(
  mission: Mission,
  { seed, settings, inputs }: RunSpec,
  dropped: readonly number[],
): RunSpec {
  const ids = nodeIds(settings.nodes)
  const remaining = ids.map((_, seat) => seat).filter(seat => !dropped.includes(seat))
  const newIds = nodeIds(remaining.length)
  const renamed: NodeRenaming = new Map(
    remaining.map((seat, newSeat): [NodeId, NodeId] => [ids[seat] ?? '', newIds[newSeat] ?? '']),
  )
  const remains = <T>(_: T, seat: number): boolean => remaining.includes(seat)
  return {
    seed,
    settings: {
      ...settings,
      nodes: remaining.length,
      clockOffsetsMs: settings.clockOffsetsMs.filter(remains),
      playedBy: settings.playedBy.filter(remains),
      ...(mission.setup.assignRoles === undefined
        ? {}
        : { turn: Math.max(0, remaining.indexOf(specialSeatOf({ seed, settings }))) }),
      beliefs: Object.fromEntries(
        remaining.flatMap((seat, newSeat) => {
          const misconception = settings.beliefs[String(seat)]
          return misconception === undefined ? [] : [[String(newSeat), misconception]]
        }),
      ),
    },
    inputs: inputs.flatMap((input): Input[] => {
      switch (input.kind) {
        case 'fault': {
          const params = renameParams(input.type, input.params, renamed, newIds)
          return params === null ? [] : [{ ...input, params }]
        }
        case 'act': {
          const action = renameAction(mission, input.action, renamed)
          return action === null || !remaining.includes(input.seat)
            ? []
            : [{ ...input, seat: remaining.indexOf(input.seat), action }]
        }
        case 'seat':
        case 'level':
        case 'prediction':
        case 'bet':
          return remaining.includes(input.seat) ? [{ ...input, seat: remaining.indexOf(input.seat) }] : []
        default:
          return [input]
      }
    }),
  }
}

function renameParams(type: string, params: Json, renamed: NodeRenaming, ids: readonly NodeId[]): Json | null {
  const fault = Object.hasOwn(faultRegistry, type) ? faultRegistry[type] : undefined
  if (fault === undefined || !isFaultParams(params)) return null
  const changed = Object.fromEntries(
    Object.entries(params).map(([name, value]): [string, Json] => {
      const field = fault.fields[name]?.type
      if (field === 'node') return [name, renamed.get(String(value)) ?? null]
      return [
        name,
        field === 'nodes' && Array.isArray(value) ? value.flatMap(node => renamed.get(String(node)) ?? []) : value,
      ]
    }),
  )
  return validateFaultParams(fault, changed, ids) === null ? changed : null
}

/** The sender and receiver at the start of a message id, as in `A>C ask-vote 3 #1`. */
const ENDPOINTS_PATTERN = /^(\w)>(\w)(?= )/

function renameAction(mission: Mission, action: RecordedAction, renamed: NodeRenaming): RecordedAction | null {
  const spec = (mission.protocol.actions as { readonly [kind: string]: { fields: Fields } | undefined })[action.kind]
  const changed: RecordedAction = { ...action }
  for (const [name, field] of Object.entries(spec?.fields ?? {})) {
    if (field.type !== 'peer') continue
    const peer = renamed.get(String(action[name]))
    if (peer === undefined) return null
    changed[name] = peer
  }
  if (action.message === undefined) return changed
  const [endpoints = '', from = '', to = ''] = ENDPOINTS_PATTERN.exec(action.message) ?? []
  const [sender, receiver] = [renamed.get(from), renamed.get(to)]
  return sender === undefined || receiver === undefined
    ? null
    : { ...changed, message: `${sender}>${receiver}${action.message.slice(endpoints.length)}` }
}
