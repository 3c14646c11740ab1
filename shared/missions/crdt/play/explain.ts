// The debrief of one decision in `crdt`: the states that the node compared, what all replicas held, and the state after
// the right decision.

import type { FactOf } from '../../../sim/model/facts.ts'
import { COMPACT_BOARD } from '../../../sim/model/view/board.ts'
import type { Board } from '../../../sim/model/view/board.ts'
import type { BoardContext, DebriefPanel, DecisionExplanation, ReviewedDecision } from '../../../sim/model/view/play.ts'
import { sidesOf } from '../../../sim/model/view/shapes.ts'
import { kindOf } from '../../kit/play.ts'
import { add, correctVerdict, covers, includesTag, isSameTag, merge, tagName } from '../or-set.ts'
import type { ItemState } from '../or-set.ts'
import { isSeatFree, openQuestion } from '../protocol.ts'
import { itemsOf, stateOf } from '../state.ts'
import type { CrdtTypes, Item, OwnAdd, Question, ReceivedState, Request, Self } from '../state.ts'
import { drawList, drawMerge, drawReplicas } from './board.ts'
import type { PlayText } from './en.ts'

interface Review extends ReviewedDecision<CrdtTypes> {
  context: Pick<BoardContext, 'size' | 'names'>
  t: PlayText
}

const statesOf = ({ truth }: Review, item: Item): ItemState[] => truth.nodes.map(({ self }) => stateOf(self.disk, item))

/** Draws every replica's true tags, with the student's side of a partition first. */
function drawTruth({ self, truth, context, t }: Review, item: Item): Board {
  const { near, far } = sidesOf(truth, self.id)
  const replicas = [...near.toSorted(), ...far].flatMap(id =>
    truth.nodes.filter(node => node.self.id === id).map(node => ({ id, tags: stateOf(node.self.disk, item).tags })),
  )
  const partitionAfter = far.length > 0 ? near.length : undefined
  return drawReplicas(
    { ownId: self.id, item, replicas, partitionAfter, title: t.pictures.everywhere(item) },
    context,
    t,
  )
}

/** Counts the replicas that held a tag. A tag that was not removed may still have been replaced by a later add. */
function tagTruth(review: Review, { item, tag }: OwnAdd): DebriefPanel {
  const states = statesOf(review, item)
  const count = states.filter(({ tags }) => includesTag(tags, tag)).length
  const isRemoved = states.some(({ observedByRemoves }) => covers(observedByRemoves, tag))
  const isReplaced = states.some(({ tags, seen }) => covers(seen, tag) && !includesTag(tags, tag))
  const fate = isRemoved ? 'removed' : isReplaced ? 'other' : 'live'
  return { board: drawTruth(review, item), caption: review.t.debrief.heldBy[fate](tagName(tag), count, states.length) }
}

/** Adds why the sender's true replica differs from its message, if it has gained or lost the tag since. */
function mergeTruth(review: Review, { from, state }: ReceivedState, question: Question): DebriefPanel {
  const { item, tag } = question
  const panel = tagTruth(review, question)
  const isHeld = review.truth.nodes.some(
    ({ self }) => self.id === from && includesTag(stateOf(self.disk, item).tags, tag),
  )
  if (isHeld === includesTag(state.tags, tag)) return panel
  return { ...panel, caption: `${panel.caption} ${review.t.debrief.changedSince(from, tagName(tag), isHeld)}` }
}

/** Shows where a wrong Keep leads if the other replicas merge their true states correctly. */
function wrongKeepResult(review: Review, { item, tag }: Question): DebriefPanel {
  const { self, context, t } = review
  const converged = statesOf(review, item).reduce((all, state) => merge(all, state, correctVerdict))
  const tags = converged.tags.filter(other => !isSameTag(other, tag))
  const replicas = [self.id, ...self.peers]
    .toSorted()
    .map(id => (id === self.id ? { id, tags: [tag, ...tags], isWrong: true } : { id, tags }))
  const title = t.pictures.afterKeeping(tagName(tag))
  return {
    board: drawReplicas({ ownId: self.id, item, replicas, title }, context, t),
    caption: t.debrief.keptAlone(tagName(tag)),
    isHypothetical: true,
  }
}

const withState = (self: Self, item: Item, state: ItemState): Self => ({
  ...self,
  disk: { items: { ...self.disk.items, [item]: state } },
  memory: { ...self.memory, changes: {} },
})

function explainVerdict(review: Review, received: ReceivedState, question: Question): DecisionExplanation {
  const { self, action, isSound, violation, context, t } = review
  const { item, tag } = question
  const right = correctVerdict(question)
  const verdict = action !== 'nothing' && action.kind === 'decide' ? action.verdict : undefined
  const text = t.debrief.verdicts[verdict ?? right]
  const harm = violation?.invariant === 'add-wins' ? text.misledClient(item) : text.harm
  const merged = withState(self, item, merge(stateOf(self.disk, item), received.state, correctVerdict))
  return {
    decision: verdict === undefined ? t.debrief.leftUndecided(tagName(tag)) : text.decision(item, tagName(tag)),
    consequence: verdict === undefined ? t.debrief.delayedMerge : isSound ? text.sound : harm,
    saw: { board: drawMerge(self, received, question, context, t), caption: t.debrief.sawVector(question) },
    truth:
      verdict === 'keep' && right === 'drop'
        ? wrongKeepResult(review, question)
        : mergeTruth(review, received, question),
    advice: { board: drawList(merged, question, context, t), caption: t.debrief.verdicts[right].advice(question) },
  }
}

function explainRead(review: Review, ownAdd: OwnAdd): DecisionExplanation {
  const { self, action, isSound, violation, context, t } = review
  const { item, tag } = ownAdd
  const text = t.debrief.read
  const state = stateOf(self.disk, item)
  const isSeen = covers(state.seen, tag)
  const arrived = isSeen ? self : withState(self, item, add(state, tag, self.clockMs))
  const early = violation !== null || state.tags.length === 0 ? text.vanished(item) : text.otherTag
  const [sound, unsound] = action === 'nothing' ? [text.soundWait, text.needlessWait] : [text.soundAnswer, early]
  return {
    decision: (action === 'nothing' ? text.waited : text.answered)(item, tagName(tag)),
    consequence: isSound ? sound : unsound,
    saw: {
      board: drawList(self, ownAdd, context, t),
      caption: text.saw(tag.origin, state.seen[tag.origin] ?? 0, tagName(tag), isSeen),
    },
    truth: tagTruth(review, ownAdd),
    advice: { board: drawList(arrived, ownAdd, context, t), caption: text.advice(tagName(tag), isSeen) },
  }
}

/** Returns the three pictures of a decision that concerns no particular tag. */
function itemPanels(review: Review, item: Item, advice: string): Pick<DecisionExplanation, 'saw' | 'truth' | 'advice'> {
  const { self, context, t } = review
  const board = drawList(self, { item }, context, t)
  const states = statesOf(review, item)
  const count = states.filter(({ tags }) => tags.length > 0).length
  return {
    saw: { board, caption: t.debrief.sawItem(item, stateOf(self.disk, item).tags.length > 0) },
    truth: { board: drawTruth(review, item), caption: t.debrief.itemHeldBy(count, states.length, item) },
    advice: { board, caption: advice },
  }
}

function explainBooking(review: Review): DecisionExplanation {
  const { self, action, isSound } = review
  const text = review.t.debrief.booking
  const kind = kindOf(action)
  const { decision, sound, unsound } = text[kind === 'sell' || kind === 'refuse-sale' ? kind : 'nothing']
  const advice = isSeatFree(self) ? text.adviceIfFree : text.adviceIfBooked
  return { decision, consequence: isSound ? sound : unsound, ...itemPanels(review, 'booking', advice) }
}

/** Explains a second sale of the last seat by a replica that had not seen the first. */
function explainDoubleSale(review: Review, { values }: FactOf<'violated'>): DecisionExplanation {
  const text = review.t.debrief.doubleSale
  const [first, second] = [String(values['first']), String(values['node'])]
  const panels = itemPanels(review, 'booking', text.advice)
  return {
    ...panels,
    decision: text.decision,
    consequence: text.consequence(first, second),
    truth: { ...panels.truth, caption: text.truth(first, second) },
  }
}

function explainRoutine(review: Review, item: Item): DecisionExplanation {
  const { done, omitted, advice } = review.t.debrief.routine
  return { ...(review.action === 'nothing' ? omitted : done), ...itemPanels(review, item, advice) }
}

function requestOfDecision({ self, action, situation }: Review): Request | undefined {
  if (action !== 'nothing') return 'request' in action ? self.requests.find(({ n }) => n === action.request) : undefined
  return situation?.event.on === 'request' ? situation.event.request : undefined
}

export function explainDecision(
  decision: ReviewedDecision<CrdtTypes>,
  names: BoardContext['names'],
  t: PlayText,
): DecisionExplanation {
  const review: Review = { ...decision, context: { size: COMPACT_BOARD, names }, t }
  const { self, action, isSound, violation } = decision
  if (isSound && violation?.invariant === 'one-booking') return explainDoubleSale(review, violation)
  const operation = requestOfDecision(review)?.operation
  if (operation?.kind === 'read-own') return explainRead(review, operation)
  if (operation?.kind === 'book') return explainBooking(review)
  const question = openQuestion(self)
  const [received] = self.memory.queue
  const isAboutTag = operation === undefined && (action === 'nothing' || action.kind === 'decide')
  if (isAboutTag && question !== undefined && received !== undefined) return explainVerdict(review, received, question)
  return explainRoutine(review, operation?.item ?? received?.item ?? itemsOf(self.disk)[0] ?? 'milk')
}
