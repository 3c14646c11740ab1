// The story of a round of `crdt`: each replica's tags of one item, and whether it has seen the tag in question.

import type { CrdtText } from '#text/missions/crdt'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import { isAction, ownRequestOf, replyTo } from '../../kit/incident-messages.ts'
import { BLANK_LANE, safeguard } from '../../kit/play.ts'
import { addOf, involvedFacts, updatesOf } from '../incident.ts'
import type { CrdtFact, CrdtIncident } from '../incident.ts'
import { covers, includesTag, tagName } from '../or-set.ts'
import type { ItemState } from '../or-set.ts'
import { lackingNodeOf, openQuestion } from '../protocol.ts'
import { stateOf } from '../state.ts'
import type { CrdtTypes, Item, OwnAdd, Self } from '../state.ts'

/** How many tags fit into a label. */
const TAGS_MAX = 3

const namesOf = ({ item, tag }: OwnAdd, { play }: CrdtText) => ({ ...play.items[item], tag: tagName(tag) })

function createLabels(incident: CrdtIncident, { story: { labels: t }, play }: CrdtText): SequenceLabels<CrdtTypes> {
  const add = addOf(incident)
  const requested = ownRequestOf(incident)?.operation.item
  const parties = involvedFacts(incident).flatMap(fact => [
    fact.node,
    'from' in fact && fact.from,
    'to' in fact && fact.to,
  ])
  const tag = add === undefined ? '' : tagName(add.tag)
  function labelContent(shown: Item, { tags }: ItemState): string {
    const names = tags.map(tagName)
    const first = names.includes(tag) ? tag : names[0]
    const list = names.length > TAGS_MAX ? `${first} +${names.length - 1}` : names.join(' ')
    return t.content({ ...play.items[shown], count: tags.length, tags: list })
  }
  const isDeleted = ({ tags, seen }: ItemState): boolean =>
    add !== undefined && covers(seen, add.tag) && !includesTag(tags, add.tag)
  function labelState(shown: Item, state: ItemState): string {
    const content = labelContent(shown, state)
    return shown === add?.item && isDeleted(state) ? t.deleted({ content, tag }) : content
  }
  return {
    state(self) {
      const item = add?.item ?? requested ?? (self.id === incident.node ? openQuestion(self)?.item : undefined)
      if (item === undefined || (add && !parties.includes(self.id))) return BLANK_LANE
      const state = stateOf(self.disk, item)
      // Gossip that has arrived counts as seen only once it is merged.
      const isUnmerged =
        add &&
        !covers(state.seen, add.tag) &&
        self.inbox.some(({ body }) => body.item === item && includesTag(body.state.tags, add.tag))
      if (isUnmerged) return { label: t.unmerged({ content: labelContent(item, state), tag }), tone: 'idle' }
      return { label: labelState(item, state), tone: add && includesTag(state.tags, add.tag) ? 'active' : 'idle' }
    },
    message: body => labelState(body.item, body.state),
    request: operation => t.request({ ...play.items[operation.item], kind: operation.kind }),
    reply(reply) {
      if (reply.kind === 'value') return labelContent(reply.item, reply.state)
      if (reply.kind === 'removed' && add !== undefined && !covers(reply.seen, add.tag)) return t.removedOthers
      return 'tag' in reply ? tagName(reply.tag) : t[reply.kind]
    },
  }
}

function describeKnowledge(self: Self, incident: CrdtIncident, t: CrdtText): string {
  const { decision } = incident
  const { knowledge } = t.story
  const subject = addOf(incident)
  if (subject === undefined)
    return knowledge[incident.request === null ? 'pendingMerge' : 'pendingRequest']({ node: self.id })
  const kind = decision.kind === 'acted' ? decision.action.kind : null
  const question = kind === 'decide' ? openQuestion(self) : undefined
  const names = { ...namesOf(subject, t), node: self.id }
  if (question !== undefined) return knowledge[question.holder]({ ...question, ...names })
  const isSeen = covers(stateOf(self.disk, subject.item).seen, subject.tag)
  return knowledge[ownRequestOf(incident)?.operation.kind === 'read-own' ? 'read' : 'replica']({ ...names, isSeen })
}

function describeContext(incident: CrdtIncident, t: CrdtText): Statement<CrdtTypes>[] {
  const subject = addOf(incident)
  if (subject === undefined) return []
  return updatesOf(incident, subject).map(fact => {
    const { node, client, reply } = fact
    const values = { ...namesOf(subject, t), node, client: client + 1 }
    const text =
      reply.kind === 'removed'
        ? t.story.removed({ ...values, isSeen: covers(reply.seen, subject.tag) })
        : t.story.added(values)
    return { text, facts: [fact] }
  })
}

/** Names the tag of the decision. The invariant's own sentence may name another that the same read got wrong. */
function findHarm(incident: CrdtIncident) {
  const { violation, witness } = incident
  const add = addOf(incident)
  if (violation?.invariant !== 'add-wins' || add === undefined) return null
  const code = violation.values['isLost'] === true ? 'lostAdd' : 'lostRemove'
  return { code, values: { ...violation.values, tag: tagName(add.tag) }, facts: witness }
}

/** Says what the harmed client reads in a fork, or else what the corrected merge leaves in the replica. */
function describeAlternative(
  incident: CrdtIncident,
  sequel: readonly CrdtFact[],
  t: CrdtText,
): Statement<CrdtTypes> | null {
  const { node, decision, witness } = incident
  const subject = addOf(incident)
  if (subject === undefined) return null
  const { item, tag } = subject
  const isListed = (fact: CrdtFact | undefined): boolean | null =>
    fact?.kind === 'replied' && fact.reply.kind === 'value' && fact.reply.item === item
      ? fact.reply.state.tags.length > 0
      : null
  const action = decision.kind === 'acted' ? decision.action : undefined
  const read = replyTo(sequel, witness.at(-1))
  const isFound = isListed(read)
  if (read !== undefined && isFound !== null && isFound !== isListed(witness.at(-1))) {
    const arrival = sequel.find(
      fact =>
        fact.kind === 'delivered' &&
        fact.node === node &&
        fact.n < read.n &&
        fact.body.item === item &&
        covers(fact.body.state.seen, tag),
    )
    const text = t.story.wouldRead({ ...namesOf(subject, t), client: read.client + 1, isFound })
    return { text, facts: action?.kind === 'answer' && arrival ? [arrival, read] : [read] }
  }
  if (action?.kind !== 'decide' || node === null) return null
  const isKept = action.verdict === 'drop'
  const own = sequel.filter(fact => fact.node === node && fact.atMs >= decision.atMs - 1)
  const merge = own.find(fact => isAction(fact, 'merge'))
  const stored =
    merge &&
    own.find(
      fact => fact.kind === 'stored' && fact.n > merge.n && includesTag(stateOf(fact.disk, item).tags, tag) === isKept,
    )
  return stored ? { text: t.story.wouldHold({ ...namesOf(subject, t), isKept }), facts: [stored] } : null
}

function safeguardOf(self: Self, fact: CrdtFact, { story: { safeguards: t } }: CrdtText): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const { node, action } = fact
  if (action.kind === 'answer') {
    const operation = self.requests.find(({ n }) => n === action.request)?.operation
    if (operation?.kind !== 'read-own') return null
    return safeguard(t.read, { node, tag: tagName(operation.tag) })
  }
  if (action.kind !== 'decide') return null
  const question = openQuestion(self)
  if (question === undefined) return null
  const values = { node, tag: tagName(question.tag), lacking: lackingNodeOf(self, question) }
  if (action.verdict === 'drop') return safeguard(t.drop, values, question.holder === 'other' ? 2 : 0)
  if (question.isMissingFromLater) return safeguard(t.keep, values, 3)
  return safeguard(t.keep, values, question.holder === 'own' ? 1 : 0)
}

export const createStory = (t: CrdtText): MissionStory<CrdtTypes> => ({
  labels: incident => createLabels(incident, t),
  nextInQueue: ({
    memory: {
      queue: [next],
    },
  }) => next && { kind: 'state', item: next.item, state: next.state },
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork.slice(firstChanged), t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
