// The story of a round of `truetime`: two requests in real time, and the timestamps that they got. An interval changes
// every second, so the diagram shows only the bound that the rule needs: latest on arrival, or earliest at the commit.

import type { StoryText } from '#text/missions/truetime'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import type { IncidentContext } from '../../../sim/model/incident.ts'
import { indexFacts } from '../../kit/fact-index.ts'
import { arrivalOfRequest, replyTo } from '../../kit/incident-messages.ts'
import { safeguard } from '../../kit/play.ts'
import { isMove, repliesOf } from '../blame.ts'
import type { ReplyFact } from '../blame.ts'
import { findNewWrite, versionsOf } from '../queries.ts'
import { isMaster, keyOf } from '../state.ts'
import type { Self, TrueTimeTypes } from '../state.ts'

type TimeFact = Fact<TrueTimeTypes>
type TimeIncident = IncidentContext<TrueTimeTypes>

/** `timestamp` is that of the request: a read's own, or a write's commit timestamp. */
const valuesOf = ({ node, client, reply }: ReplyFact) => ({ ...reply.version, ...reply, node, client: client + 1 })

/** Returns the values of each key that an incident is about. */
function involvedValuesOf(incident: TimeIncident): { key: string; value: number }[] {
  const { facts, decision } = incident
  const operation = arrivalOfRequest(facts, decision)?.operation
  const answer = isMove(decision) && 'visible' in decision.action ? decision.action : undefined
  return [
    ...repliesOf(incident).map(valuesOf),
    ...(operation?.kind === 'write' ? [operation] : []),
    ...(answer ? [answer, { key: answer.key, value: answer.visible }] : []),
  ]
}

function createLabels(incident: TimeIncident, t: StoryText): SequenceLabels<TrueTimeTypes> {
  const step = isMove(incident.decision) ? incident.decision.action.kind : null
  const involved = involvedValuesOf(incident)
  const nodes = new Set([incident, ...repliesOf(incident)].map(({ node }) => node))
  function state(self: Self): LaneState {
    if (isMaster(self)) return { label: t.states.master, tone: 'idle' }
    const key = keyOf(self.id)
    const isInvolved = ({ value }: { value: number }) =>
      involved.some(other => other.key === key && other.value === value)
    const [unassigned] = self.requests.flatMap(({ n, operation }) =>
      step === 'assign' && operation.kind === 'write' && isInvolved(operation) ? (findNewWrite(self, n) ?? []) : [],
    )
    if (unassigned !== undefined)
      return { label: t.states.unassigned({ ...unassigned.interval, lastUsed: self.disk.lastUsed }), tone: 'idle' }
    const versions = versionsOf(self).filter(isInvolved)
    if (versions.length === 0) return { label: nodes.has(self.id) ? t.states.owner({ key }) : '', tone: 'idle' }
    const drawn = step === 'commit' ? versions.slice(-1) : versions
    const label = `${key}=${drawn.map(version => t.states.version(version)).join(', ')}`
    return { label, tone: drawn.every(({ isCommitted }) => isCommitted) ? 'active' : 'strong' }
  }
  return {
    state,
    message: body =>
      formatByKind(t.messages, {
        ...body,
        value: 'version' in body ? body.version.value : '',
        time: 'timeMs' in body ? Math.floor(body.timeMs / 1_000) : '',
      }),
    request: operation => formatByKind(t.requests, operation),
    reply(reply) {
      const earliest = step === 'commit' ? (reply.version.earliestAtCommit ?? null) : null
      return t.replies[reply.kind]({ ...reply.version, ...reply, earliest })
    },
  }
}

function describeKnowledge(self: Self, incident: TimeIncident, { knowledge: t }: StoryText): string {
  const node = self.id
  const action = isMove(incident.decision) ? incident.decision.action : undefined
  if (action !== undefined && 'visible' in action) {
    const versions = versionsOf(self).filter(({ value }) => value === action.value || value === action.visible)
    return t.read({ ...action, node, versions: versions.map(version => t.version(version)) })
  }
  if (action?.kind === 'assign') return t.write({ ...action, node })
  return action?.kind === 'commit' ? t.commit({ ...action, node }) : t.ready({ node })
}

const sentReads = indexFacts<TimeFact>(fact =>
  fact.kind === 'sent' && fact.body.kind === 'read' ? fact.body.readId : null,
)

/** Tells the earlier of two conflicting requests, and why a later read was ordered before it. */
function describeContext(incident: TimeIncident, t: StoryText): Statement<TrueTimeTypes>[] {
  const { facts, decision } = incident
  const [first, second] = repliesOf(incident)
  if (first === undefined || second === undefined) return []
  const earlier = first === replyTo(facts, decision) ? [] : [{ text: t.earlier(valuesOf(first)), facts: [first] }]
  const written = first.reply.version.timestamp
  if (second.reply.kind !== 'value' || !second.reply.isCurrent || second.reply.timestamp >= written) return earlier
  const [forwarded] = sentReads(facts, `${second.node}${second.local}`)
  return [...earlier, { text: t.laterRead({ ...valuesOf(second), written }), facts: [forwarded ?? second] }]
}

function describeAlternative(
  incident: TimeIncident,
  sequel: readonly TimeFact[],
  { would: t }: StoryText,
): Statement<TrueTimeTypes> | null {
  const { decision, mistake } = incident
  if (!isMove(decision)) return null
  const { action, request } = decision
  if ('visible' in action) {
    const actual = repliesOf(incident).find(
      ({ reply }) => reply.kind === 'value' && reply.version.value === action.value,
    )
    const read = replyTo(sequel, actual)
    if (read?.reply.key !== action.key) return null
    const values = { ...valuesOf(read), actual: action.value }
    if (values.value !== action.value) return { text: t.read(values), facts: [read] }
    const isDelayed = mistake?.code === 'uncommittedRead' && read.reply.version.earliestAtCommit !== undefined
    return isDelayed ? { text: t.readLater(values), facts: [read] } : null
  }
  const move = sequel.filter(isMove).find(other => other.request === request && other.action.kind === action.kind)
  if (move === undefined) return null
  const facts = [replyTo(sequel, move) ?? move]
  if (move.action.kind === 'commit')
    return move.action.earliest > move.action.timestamp ? { text: t.commit(move.action), facts } : null
  if (move.action.kind !== 'assign') return null
  const other = repliesOf(incident).find(reply => reply.request !== request)
  if (other === undefined || move.action.timestamp <= valuesOf(other).timestamp) return null
  return { text: t.assign({ ...move.action, other: valuesOf(other).timestamp, kind: other.reply.kind }), facts }
}

function safeguardOf(fact: TimeFact, { safeguards: t }: StoryText): Safeguard | null {
  if (!isMove(fact)) return null
  const { node, action } = fact
  if (action.kind === 'commit') return safeguard(t.commitWait, { ...action, node }, 1)
  if (!('visible' in action)) return null
  return safeguard(t.snapshot, { ...action, node })
}

export const createStory = (t: StoryText): MissionStory<TrueTimeTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork.slice(firstChanged), t),
  safeguardOf: (_self, fact) => safeguardOf(fact, t),
})
