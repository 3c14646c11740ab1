import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { describeRefusal } from '#shared/describe/refusals.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * Formats a round as a readable transcript, one line per fact. Omits timers, disk writes, and routines such as
 * heartbeats with their messages, unless they are part of a witness.
 */
export function formatTranscript(mission: Mission, facts: readonly Fact[]): string[] {
  const witness = new Set(facts.flatMap(fact => (fact.kind === 'violated' ? [...fact.because] : [])))
  const included: Fact[] = []
  const isInRoutine = new Map<NodeId, boolean>()
  const routineMessageIds = new Set<string>()
  for (const fact of facts) {
    if (fact.kind === 'acted')
      isInRoutine.set(fact.node, fact.rule !== null && mission.protocol.rules[fact.rule]?.category === 'routine')
    if (fact.kind === 'timer' || fact.kind === 'delivered') isInRoutine.delete(fact.node)
    if (fact.kind === 'sent' && isInRoutine.get(fact.node) === true) routineMessageIds.add(fact.message)
    const isOmitted =
      fact.kind === 'acted'
        ? isInRoutine.get(fact.node) === true
        : fact.kind === 'sent' || fact.kind === 'delivered' || fact.kind === 'lost'
          ? routineMessageIds.has(fact.message)
          : fact.kind === 'timer' || fact.kind === 'stored'
    if (!isOmitted || witness.has(fact.n)) included.push(fact)
  }
  return included.map(
    fact =>
      `${witness.has(fact.n) ? '*' : ' '} ${formatTime(fact.atMs)}  ${fact.node ?? ' '}  ${formatFact(mission, fact)}`,
  )
}

function formatTime(ms: number): string {
  const seconds = Math.floor(ms / 1_000)
  return `${String(Math.floor(seconds / 60)).padStart(2, '0')}:${String(seconds % 60).padStart(2, '0')}.${String(ms % 1_000).padStart(3, '0')}`
}

const formatFields = (value: object): string =>
  Object.entries(value)
    .filter(([name]) => name !== 'kind')
    .map(([name, part]) => `${name} ${typeof part === 'string' ? part : JSON.stringify(part)}`)
    .join(', ')
const formatTagged = (value: { kind: string }): string =>
  [value.kind, formatFields(value)].filter(part => part !== '').join(' ')
const formatFactNumbers = (numbers: readonly FactNo[]): string => numbers.join(', ')

function formatFact(mission: Mission, fact: Fact): string {
  switch (fact.kind) {
    case 'requested':
      return `client ${fact.client} asks: ${formatTagged(fact.operation)} (${fact.request})`
    case 'asked':
      return `client ${fact.client} asks ${fact.to}, which takes nothing up yet (${fact.request})`
    case 'unreachable':
      return `client ${fact.client} cannot reach ${fact.to} (${fact.request})`
    case 'sent':
      return `says to ${fact.to}: ${formatTagged(fact.body)}`
    case 'delivered':
      return `hears from ${fact.from}: ${formatTagged(fact.body)}${fact.copy > 0 ? ' (again)' : ''}`
    case 'held':
      return `kept back on its way from ${fact.from} to ${fact.to} (${fact.why}): ${fact.message}`
    case 'caught':
      return `caught on its way from ${fact.from} to ${fact.to} (${fact.how}): ${fact.message}`
    case 'released':
      return `goes on from ${fact.from} to ${fact.to}: ${fact.message}`
    case 'clock-changed':
      return `its clock is bent by ${fact.byMs} ms, drift ${fact.driftPpm}`
    case 'fault-extended':
      return `FAULT ${fact.fault} is extended until ${fact.endsAtMs ?? 'healed'}`
    case 'fault-toggled':
      return `FAULT ${fact.fault} turns: ${fact.type}, phase ${fact.phase}`
    case 'lost':
      return `lost on its way from ${fact.from} to ${fact.to} (${fact.reason}): ${fact.message}`
    case 'acted':
      return `does: ${formatTagged(withoutLocalIds(fact.action))}${fact.rule === null ? ', by hand' : `, by the rule ${fact.rule}`}`
    case 'chosen':
      return `goes by what ${fact.by} set for all: ${formatFields(fact.values)}`
    case 'refused':
      return `cannot: ${describeRefusal(fact.reason, mission)}`
    case 'stored':
      return `has on disk: ${formatFields(fact.disk)}`
    case 'timer':
      return `timer: ${fact.name}`
    case 'replied':
      return `answers client ${fact.client}: ${formatTagged(fact.reply)} (${fact.request})`
    case 'redirected':
      return `sends client ${fact.client} on to ${fact.to} (${fact.request})`
    case 'expired':
      return `client ${fact.client} waited too long (${fact.request})`
    case 'crashed':
      return fact.lostWrite ? 'crashes, and loses what it had not synced' : 'crashes'
    case 'restarted':
      return 'restarts'
    case 'paused':
      return 'is paused'
    case 'complained':
      return `${fact.request} complains: ${fact.complaint.code} ${JSON.stringify(fact.complaint.values)}`
    case 'complaint-received':
      return `receives the complaint ${fact.complaint.code}`
    case 'resumed':
      return `wakes up after ${fact.pausedMs} ms; ${fact.heldCount} things had queued`
    case 'fault-started':
      return `FAULT ${fact.fault}: ${fact.type} ${JSON.stringify(fact.params)}`
    case 'fault-ended':
      return `FAULT ${fact.fault} is over: ${fact.type}`
    case 'fault-refused':
      return `no such fault: ${describeFaultRefusal(fact.reason)}`
    case 'seat-changed':
      return `is played by a ${fact.playedBy}`
    case 'level-changed':
      return `plays at ${fact.level}`
    case 'secret-roles':
      return `SECRET ROLES in period ${fact.period}: ${formatFields(fact.roles)}`
    case 'violated':
      return `VIOLATION of ${fact.invariant}: ${mission.scoring.invariants[fact.invariant]?.sentence(fact.values) ?? fact.key} (facts ${formatFactNumbers(fact.because)} and ${fact.n})`
    case 'ended':
      return 'The round is over.'
  }
}

/** Removes a node's local message and request numbers, which mean nothing to a reader. */
function withoutLocalIds(action: { kind: string; message?: number; request?: number }): { kind: string } {
  const { message: _message, request: _request, ...rest } = action
  return rest
}
