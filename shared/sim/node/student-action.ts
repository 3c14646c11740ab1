import { clockAt } from '../engine/clock.ts'
import { fail } from '../model/assert.ts'
import { parseFields } from '../model/fields.ts'
import type { RecordedAction } from '../model/inputs.ts'
import { toInboxNumber, findInboxIndex } from '../engine/inbox.ts'
import { performAction, checkAction, emitRefusal } from './node.ts'
import type { ActionSpecs } from './node.ts'
import { nodeAt, updateClockReading } from '../engine/context.ts'
import { rescheduleTimers } from './timers.ts'
import type { Run } from '../model/run.ts'
import type { Refusal } from '../model/refusals.ts'
import type { Json, MissionTypes } from '../model/types.ts'
import type { BacklogItem, NodeWorld } from '../model/world.ts'
import { actionSpecOf } from '../model/wait.ts'

type LocalAction = { [name: string]: Json | undefined }

/**
 * Converts the global ids in a recorded action to the node's local numbers. Refuses if the message or request is gone.
 */
export function toLocalAction(
  node: NodeWorld,
  action: RecordedAction,
): { ok: true; local: LocalAction } | { ok: false; refusal: Refusal } {
  const local: LocalAction = { ...action }
  if (action.message !== undefined) {
    local['message'] = toInboxNumber(node, action.message)
    if (local['message'] === undefined) return { ok: false, refusal: { code: 'message-gone' } }
  }
  if (action.request !== undefined) {
    const n = Object.keys(node.requestIds).find(key => node.requestIds[key] === action.request)
    if (n === undefined) return { ok: false, refusal: { code: 'request-gone' } }
    local['request'] = Number(n)
  }
  return { ok: true, local }
}

/**
 * Returns the field values that are filled in automatically from L1 on. They are computed when the node processes the
 * action, not when the student presses the button: the second of two quick clicks was made on a screen that did not yet
 * show the first.
 */
export function autofillFields(
  node: NodeWorld,
  spec: ActionSpecs[string],
  { message, request }: { readonly [name: string]: Json | undefined },
): { readonly [name: string]: Json } {
  if (spec.autofill === undefined || node.level === 'L0') return {}
  return spec.autofill(
    node.self,
    node.self.inbox.find(({ n }) => n === message) ?? node.self.requests.find(({ n }) => n === request) ?? null,
  )
}

/** Performs a student's action on a running node, or emits `refused`. */
export function performStudentAction(
  run: Run,
  seat: number,
  { action, decidedAtMs, isAutomatic }: Extract<BacklogItem, { kind: 'act' }>,
): void {
  const node = nodeAt(run, seat)
  updateClockReading(run, node)
  const parsed = parseStudentAction(run, node, action)
  if (!parsed.ok) return emitRefusal(run, node, action as Json, parsed.refusal)
  performAction(run, seat, parsed.action, null, decidedAtMs, isAutomatic)
  rescheduleTimers(run, seat)
}

/** Returns why the action would be refused if the node processed it now, or null. Has no side effects. */
export function checkStudentAction(run: Run, seat: number, action: RecordedAction): Refusal | null {
  const node = nodeAt(run, seat)
  if (!node.isUp) return { code: 'crashed' }
  const self = { ...node.self, clockMs: clockAt(node.clock, run.world.nowMs) }
  const parsed = parseStudentAction(run, node, action)
  if (!parsed.ok) return parsed.refusal
  const spec =
    actionSpecOf(run.mission, parsed.action.kind) ??
    fail(`mission ${run.mission.id} has no action ${parsed.action.kind}`)
  return checkAction(self, spec, parsed.action, self.inbox[findInboxIndex(self.inbox, parsed.action.message ?? -1)])
}

/** Resolves, completes and validates a recorded action for this node. */
function parseStudentAction(
  run: Run,
  node: NodeWorld,
  action: RecordedAction,
): { ok: true; action: MissionTypes['action'] } | { ok: false; refusal: Refusal } {
  const spec = actionSpecOf(run.mission, action.kind)
  if (spec === undefined) return { ok: false, refusal: { code: 'unknown-action' } }
  const resolved = toLocalAction(node, action)
  if (!resolved.ok) return resolved
  const parsed = parseFields(
    spec.fields,
    { ...autofillFields(node, spec, resolved.local), ...resolved.local },
    node.self,
  )
  return parsed.ok ? { ok: true, action: { ...parsed.value, kind: action.kind } as MissionTypes['action'] } : parsed
}
