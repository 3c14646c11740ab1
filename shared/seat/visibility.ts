import { clockAt } from '../sim/engine/clock.ts'
import type { HiddenField } from '../sim/model/mission.ts'
import type { Clock } from '../sim/model/world.ts'
import { unreachable } from '../sim/model/assert.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mistake } from '../sim/model/mistake.ts'
import type { ClockMs, InboxMessage, NodeId, PendingRequest, MissionTypes, Self } from '../sim/model/types.ts'

/** How the score counts a press: as wrong if it has a mistake, and otherwise as right. */
export interface PressVerdict {
  mistake: Mistake | null
}

/**
 * A fact as one student may see it. This module alone decides what that is: only facts of the student's own node, with
 * times on that node's clock and its local message and request numbers. True time, latencies, causes and global message
 * ids are withheld, because they would reveal what happened at other nodes.
 */
export type VisibleFact = { atMs: ClockMs } & (
  | { kind: 'requested'; request: PendingRequest['n']; operation: MissionTypes['operation'] }
  | { kind: 'sent'; to: NodeId; body: MissionTypes['message'] }
  | { kind: 'delivered'; inboxNumber: InboxMessage['n']; from: NodeId; body: MissionTypes['message'] }
  | { kind: 'acted'; action: MissionTypes['action']; rule: string | null; verdict?: PressVerdict }
  | { kind: 'refused'; reason: FactOf<'refused'>['reason'] }
  | { kind: 'stored' }
  | { kind: 'chosen'; by: NodeId; values: FactOf<'chosen'>['values'] }
  | { kind: 'timer'; name: string }
  | { kind: 'replied'; request: PendingRequest['n']; reply: MissionTypes['reply'] }
  | { kind: 'redirected'; request: PendingRequest['n']; to: NodeId }
  | { kind: 'expired'; request: PendingRequest['n'] }
  | ({ kind: 'complaint-received' } & Pick<FactOf<'complaint-received'>, 'complaint' | 'wasServedHere'>)
  | { kind: 'crashed' }
  | { kind: 'restarted' }
  | { kind: 'resumed'; pausedMs: number; heldCount: number }
)

/** The student who reads a fact. */
interface Viewer {
  node: NodeId
  clock: Clock
  hiddenFields?: readonly HiddenField[] | undefined
}

/** Returns the part of `fact` that the student's node could know, or null if the node knows nothing of it. */
export function visibleTo(fact: Fact, viewer: Viewer): VisibleFact | null {
  return withoutHiddenFields(localFactOf(fact, viewer), viewer.hiddenFields)
}

/** Where a mission's types occur in a visible fact and in `Self`, unless that is only under their own name. */
const LOCATIONS: { readonly [type: string]: readonly string[] } = {
  message: ['body', 'inbox.*.body'],
  operation: ['operation', 'requests.*.operation'],
}

type Filter = (value: unknown) => unknown

/** Returns a function that omits the fields at `paths`. It copies only the objects that lead to such a field. */
function createFilter(paths: readonly (readonly string[])[]): Filter {
  /** The filter for each key that a path names, or null if the key itself is hidden. */
  const children = new Map<string | undefined, Filter | null>()
  for (const key of new Set(paths.map(([first]) => first))) {
    const rests = paths.filter(([first]) => first === key || first === '*').map(path => path.slice(1))
    children.set(key, rests.some(rest => rest.length === 0) ? null : createFilter(rests))
  }
  // A value that is shared between snapshots must still be shared afterwards, so that the diff can skip it.
  const results = new WeakMap<object, unknown>()
  return value => {
    if (typeof value !== 'object' || value === null) return value
    if (results.has(value)) return results.get(value)
    const entries: [string, unknown][] = Object.entries(value)
    const visible: [string, unknown][] = []
    for (const [key, item] of entries) {
      const child = children.get(children.has(key) ? key : '*')
      if (child !== null) visible.push([key, child === undefined ? item : child(item)])
    }
    const isSame = visible.length === entries.length && visible.every(([, item], index) => item === entries[index]?.[1])
    const result = isSame ? value : Array.isArray(value) ? visible.map(([, item]) => item) : Object.fromEntries(visible)
    results.set(value, result)
    return result
  }
}

function pathsOf(field: HiddenField): string[][] {
  const [type = '', ...keys] = field.split('.')
  return (LOCATIONS[type] ?? [type]).map(location => [...location.split('.'), ...keys])
}

const cachedFilters = new WeakMap<readonly HiddenField[], Filter>()

/** Omits a mission's `hiddenFields` from a fact or a state. `value` is not modified, and must not be modified later. */
export function withoutHiddenFields<T extends VisibleFact | Self | null>(
  value: T,
  hiddenFields: readonly HiddenField[] | undefined,
): T {
  if (hiddenFields === undefined) return value
  const filter = cachedFilters.get(hiddenFields) ?? createFilter(hiddenFields.flatMap(pathsOf))
  cachedFilters.set(hiddenFields, filter)
  // The cast is safe because nothing that runs on a student's page reads a hidden field.
  return filter(value) as T
}

function localFactOf(fact: Fact, viewer: Viewer): VisibleFact | null {
  // Message losses, faults, secret roles and violations belong to no node, so no student observes them.
  if (fact.node === null || fact.node !== viewer.node) return null
  const atMs = clockAt(viewer.clock, fact.atMs)
  switch (fact.kind) {
    case 'requested':
      return { kind: 'requested', atMs, request: fact.local, operation: fact.operation }
    case 'sent':
      return { kind: 'sent', atMs, to: fact.to, body: fact.body }
    case 'delivered':
      return { kind: 'delivered', atMs, inboxNumber: fact.inboxNumber, from: fact.from, body: fact.body }
    case 'acted':
      return { kind: 'acted', atMs, action: fact.action, rule: fact.rule }
    case 'refused':
      return { kind: 'refused', atMs, reason: fact.reason }
    case 'stored':
      return { kind: 'stored', atMs }
    // Cluster-wide parameters are public: the students agree on them aloud.
    case 'chosen':
      return { kind: 'chosen', atMs, by: fact.by, values: fact.values }
    case 'timer':
      return { kind: 'timer', atMs, name: fact.name }
    case 'replied':
      return { kind: 'replied', atMs, request: fact.local, reply: fact.reply }
    case 'redirected':
      return { kind: 'redirected', atMs, request: fact.local, to: fact.to }
    case 'expired':
      return fact.local === null ? null : { kind: 'expired', atMs, request: fact.local }
    case 'complaint-received':
      return { kind: 'complaint-received', atMs, complaint: fact.complaint, wasServedHere: fact.wasServedHere }
    case 'crashed':
      return { kind: 'crashed', atMs }
    case 'restarted':
      return { kind: 'restarted', atMs }
    case 'resumed':
      return { kind: 'resumed', atMs, pausedMs: fact.pausedMs, heldCount: fact.heldCount }
    // A node cannot observe its own pause or a jump of its clock. Seat and help level changes reach the page
    // separately.
    case 'paused':
    case 'seat-changed':
    case 'level-changed':
    case 'clock-changed':
    case 'violated':
      return null
    default:
      return unreachable(fact)
  }
}
