import { clockAt } from '../engine/clock.ts'
import { fail } from '../model/assert.ts'
import { parseFields } from '../model/fields.ts'
import type { RecordedAction } from '../model/inputs.ts'
import { toInboxNumber, placeOf } from '../engine/inbox.ts'
import { perform, refusalAt, refuse } from './node.ts'
import type { Specs } from './node.ts'
import { nodeAt, wind } from '../engine/context.ts'
import { rescheduleTimers } from './alarms.ts'
import type { Run } from '../model/run.ts'
import type { Refusal } from '../model/refusals.ts'
import type { Json, Shape } from '../model/types.ts'
import type { NodeWorld } from '../model/world.ts'

type Local = { [name: string]: Json | undefined }

/**
 * Converts the global ids in a recorded action to the node's local numbers. Refuses if the message or request is gone.
 */
export function localise(
  node: NodeWorld,
  action: RecordedAction,
): { ok: true; local: Local } | { ok: false; refusal: Refusal } {
  const local: Local = { ...action }
  if (action.letter !== undefined) {
    local['letter'] = toInboxNumber(node, action.letter)
    if (local['letter'] === undefined) return { ok: false, refusal: { code: 'letter-gone' } }
  }
  if (action.request !== undefined) {
    const n = Object.keys(node.requestIds).find(one => node.requestIds[one] === action.request)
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
export function machineFills(
  node: NodeWorld,
  spec: Specs[string],
  { letter: message, request }: { readonly [name: string]: Json | undefined },
): { readonly [name: string]: Json } {
  if (spec.fill === undefined || node.level === 'L0') return {}
  return spec.fill(
    node.self,
    node.self.inbox.find(({ n }) => n === message) ?? node.self.requests.find(({ n }) => n === request) ?? null,
  )
}

/** Performs a student's action on a running node, or emits `refused`. */
export function click(run: Run, seat: number, action: RecordedAction): void {
  const node = nodeAt(run, seat)
  wind(run, node)
  const read = readClick(run, node, action)
  if (!read.ok) return refuse(run, node, action as Json, read.refusal)
  perform(run, seat, read.action, null)
  rescheduleTimers(run, seat)
}

/** Returns why the action would be refused if the node processed it now, or null. Has no side effects. */
export function refusalOf(run: Run, seat: number, action: RecordedAction): Refusal | null {
  const node = nodeAt(run, seat)
  if (!node.up) return { code: 'crashed' }
  const self = { ...node.self, clockMs: clockAt(node.clock, run.world.nowMs) }
  const read = readClick(run, node, action)
  if (!read.ok) return read.refusal
  const spec =
    (run.mission.actions as Specs)[read.action.kind] ??
    fail(`mission ${run.mission.id} has no action ${read.action.kind}`)
  return refusalAt(self, spec, read.action, self.inbox[placeOf(self.inbox, read.action.letter ?? -1)])
}

/** Resolves, completes and validates a recorded action for this node. */
function readClick(
  run: Run,
  node: NodeWorld,
  action: RecordedAction,
): { ok: true; action: Shape['action'] } | { ok: false; refusal: Refusal } {
  const spec = Object.hasOwn(run.mission.actions, action.kind) ? (run.mission.actions as Specs)[action.kind] : undefined
  if (spec === undefined) return { ok: false, refusal: { code: 'unknown-action' } }
  const found = localise(node, action)
  if (!found.ok) return found
  const parsed = parseFields(spec.fields, { ...machineFills(node, spec, found.local), ...found.local }, node.self)
  return parsed.ok ? { ok: true, action: { ...parsed.value, kind: action.kind } as Shape['action'] } : parsed
}
