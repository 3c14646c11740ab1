// The story of a round of `truetime`: two requests in real time, and the timestamps that they got. An interval changes
// every second, so the sentences give it and the lanes show versions.

import type { StoryText } from '#text/missions/truetime'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import type { IncidentContext } from '../../../sim/model/incident.ts'
import { replyTo } from '../../kit/incident-messages.ts'
import { isMove, repliesOf } from '../blame.ts'
import type { ReplyFact } from '../blame.ts'
import { findNewWrite, intervalNow, versionsOf } from '../queries.ts'
import { isMaster, keyOf } from '../state.ts'
import type { Self, TrueTimeTypes } from '../state.ts'

type TimeFact = Fact<TrueTimeTypes>
type TimeIncident = IncidentContext<TrueTimeTypes>

/** `timestamp` is that of the request: a read's own, or a write's commit timestamp. */
const valuesOf = ({ node, client, reply }: ReplyFact) => ({ ...reply.version, ...reply, node, client: client + 1 })

/** Returns the node's versions that an incident is about, in timestamp order. */
function versionsIn(self: Self, { decision }: TimeIncident, replies: readonly ReplyFact[]) {
  const key = keyOf(self.id)
  const values = replies.flatMap(({ reply }) => (reply.key === key ? reply.version.value : []))
  if (decision.node === self.id && isMove(decision) && 'visible' in decision.action)
    values.push(decision.action.value, decision.action.visible)
  return versionsOf(self)
    .filter(({ value }) => values.includes(value))
    .slice(-2)
}

function createLabels(incident: TimeIncident, t: StoryText): SequenceLabels<TrueTimeTypes> {
  const replies = repliesOf(incident)
  function state(self: Self): LaneState {
    if (isMaster(self)) return { label: t.states.master, tone: 'idle' }
    const key = keyOf(self.id)
    const [newest, older] = versionsIn(self, incident, replies).toReversed()
    if (newest === undefined) return { label: t.states.owner({ key }), tone: 'idle' }
    if (!newest.isCommitted) return { label: t.states.waiting(newest), tone: 'strong' }
    const label =
      older === undefined
        ? `${key}=${t.states.version(newest)}`
        : [older, newest].map(version => t.states.version(version)).join(', ')
    return { label, tone: 'active' }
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
    reply: reply => t.replies[reply.kind]({ ...reply.version, ...reply }),
  }
}

function describeKnowledge(self: Self, incident: TimeIncident, { knowledge: t }: StoryText): string {
  const node = self.id
  const action = isMove(incident.decision) ? incident.decision.action : undefined
  if (action !== undefined && 'visible' in action)
    return t.read({ ...action, node, versions: versionsIn(self, incident, []).map(version => t.version(version)) })
  const write = action?.kind === 'assign' ? findNewWrite(self, action.request) : undefined
  if (write !== undefined) return t.write({ ...write.interval, node, lastUsed: self.disk.lastUsed })
  const interval = intervalNow(self)
  if (interval === null) return t.noInterval({ node })
  return action?.kind === 'commit' ? t.commit({ ...action, ...interval, node }) : t.interval({ ...interval, node })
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
  if (action.kind === 'commit')
    return {
      ...t.commitWait,
      sentence: t.commitWait.sentence({ ...action, node }),
      priority: 1,
    }
  if (!('visible' in action)) return null
  return { ...t.snapshot, sentence: t.snapshot.sentence({ ...action, node }) }
}

export const createStory = (t: StoryText): MissionStory<TrueTimeTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident =>
    repliesOf(incident)
      .slice(0, -1)
      .filter(reply => reply !== replyTo(incident.facts, incident.decision))
      .map(reply => ({ text: t.earlier(valuesOf(reply)), facts: [reply] })),
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork.slice(firstChanged), t),
  safeguardOf: (_self, fact) => safeguardOf(fact, t),
})
