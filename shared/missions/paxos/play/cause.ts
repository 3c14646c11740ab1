// The class's debrief of a violation in `paxos`: what each acceptor has promised and accepted for the affected flight.
// The value of the wrong move is solid.

import type { PlayText } from '#text/missions/paxos'
import { linesOf } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { otherNodeOf, selfAt } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { majority } from '../../kit/protocol.ts'
import { acceptorState, instanceOf, proposerOf } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import { parseGate, parseNodes } from '../state.ts'
import type { Decision, Gate, PaxosFactTypes, Self } from '../state.ts'

type Text = Pick<PlayText, 'cause' | 'gates'>
type Cause = TracedCause<PaxosFactTypes, Mistake>
type Scene = CauseScene<PaxosFactTypes>
type PaxosFact = Fact<PaxosFactTypes>
type Violation = FactOf<'violated'>
type DecisionOf<Kind> = Decision & { kind: Kind }

const PROMISED_COLUMN = 0
const ACCEPTED_COLUMN = 1

/** What differs between the mistakes. `context` and `effect` are shown unless two values were chosen or returned. */
interface Story {
  value: Gate | undefined
  decision: Omit<Scene, 'fact'>
  wrong: { nodes: readonly string[]; column?: number }
  context: Scene | undefined
  effect: Scene | undefined
  symptom: keyof PlayText['cause']['symptoms']
}

function replyScene(fact: PaxosFact | undefined, isWrong: boolean, cause: Cause, { cause: t, gates }: Text) {
  if (fact?.kind !== 'replied') return undefined
  const { node, client, reply } = fact
  const self = selfAt(cause, fact, node)
  const { attempt, chosen } = self === undefined ? {} : instanceOf(self, reply.flight)
  const isLearned = (chosen?.ballot ?? attempt?.ballot) !== attempt?.ballot
  const sources = isLearned ? [] : (attempt?.acceptedBy ?? [])
  const isCorrect = self !== undefined && node !== cause.node && sources.length >= majority(self)
  const movedOn = cause
    .stateAt(fact)
    .nodes.map(member => member.self)
    .filter(({ id, disk }) => sources.includes(id) && acceptorState(disk, reply.flight).accepted?.value !== reply.value)
  return {
    fact,
    notes: Object.fromEntries(movedOn.map(({ id }) => [id, linesOf(t.hadAccepted({ value: gates[reply.value] }))])),
    title: t.answers({ node }),
    outcome: { node, sources, heading: t.client({ number: client + 1 }), value: gates[reply.value], isWrong },
    ...(isCorrect && {
      evidence: { nodes: sources, column: ACCEPTED_COLUMN, text: t.hadMajority({ node }), isCorrect },
    }),
  }
}

/** Returns the scene of the disk write with which a majority had accepted the first or the second value. */
function chosenScene(cause: Cause, { because, values }: Violation, which: 'first' | 'second', text: Text) {
  const { cause: t, gates } = text
  const ballot = Number(values[`${which}Ballot`])
  const fact = because
    .flatMap(n => cause.facts[n] ?? [])
    .filter(write => write.kind === 'stored')
    .findLast(({ disk }) => acceptorState(disk, Number(values['flight'])).accepted?.ballot === ballot)
  if (fact === undefined) return undefined
  const value = gates[parseGate(values[`${which}Value`])]
  const sources = parseNodes(values[`${which}Nodes`])
  return {
    fact,
    title: t.majorityAccepted({ ballot }),
    outcome: { node: fact.node, sources, heading: t.chosenHeading, value, isWrong: which === 'second' },
  }
}

/** Returns the scenes of the two values that a violation of agreement is about, the earlier first. */
function disagreementScenes(cause: Cause, violation: Violation, t: Text): (Scene | undefined)[] {
  if (violation.values['between'] === 'majorities')
    return [chosenScene(cause, violation, 'first', t), chosenScene(cause, violation, 'second', t)]
  return violation.because.map((n, index) => replyScene(cause.facts[n], index > 0, cause, t))
}

/**
 * Returns the scene in which the culprit last sent a message of one of these kinds, with this ballot, before its
 * decision.
 */
function sentScene(
  { facts, decision, node }: Cause,
  flight: number,
  kinds: readonly string[],
  title: string,
  ballot: number,
) {
  const fact = facts
    .slice(0, decision.n)
    .findLast(
      sent =>
        sent.kind === 'sent' &&
        sent.node === node &&
        sent.body.flight === flight &&
        sent.body.ballot === ballot &&
        kinds.includes(sent.body.kind),
    )
  return fact && { fact, title }
}

function proposeStory(cause: Cause, self: Self, decision: DecisionOf<'propose'>, text: Text): Story | undefined {
  const { cause: t, gates } = text
  const { node, mistake, violation } = cause
  const { flight, value, requestedValue } = decision
  const { attempt } = instanceOf(self, flight)
  if (attempt === null) return undefined
  const { ballot, promises } = attempt
  const sources = Object.keys(promises)
  const notes = Object.fromEntries(
    Object.entries(promises).map(([peer, report]) => [
      peer,
      linesOf(report === null ? t.reportedNothing : t.reported({ value: gates[report.value], ballot: report.ballot })),
    ]),
  )
  const story = {
    value,
    decision: {
      title: t.proposes({ node }),
      outcome: { node, sources, heading: t.ballotHeading({ ballot }), value: gates[value] },
      notes,
    },
    context: sentScene(cause, flight, ['prepare'], t.prepares({ node }), ballot),
    effect: { fact: violation, title: t.acceptInTransit },
    symptom: 'atRisk' as const,
  }
  if (mistake.code === 'ignoredReport') {
    const reporters = sources.filter(peer => promises[peer]?.ballot === mistake.values.ballot)
    return { ...story, wrong: { nodes: reporters, column: ACCEPTED_COLUMN } }
  }
  if (mistake.code !== 'unrequestedValue') return { ...story, wrong: { nodes: sources, column: PROMISED_COLUMN } }
  const request = cause.facts.find(
    fact =>
      fact.kind === 'requested' &&
      fact.node === node &&
      'request' in cause.decision &&
      fact.request === cause.decision.request,
  )
  if (violation.invariant !== 'validity' || request?.kind !== 'requested') return undefined
  const client = request.client + 1
  return {
    ...story,
    wrong: { nodes: [node] },
    context: {
      fact: request,
      title: t.requestArrives({ node }),
      notes: { [node]: linesOf(t.wants({ client, value: gates[requestedValue] })) },
    },
    effect: { fact: violation, title: t.valueChosen },
    symptom: 'unrequested',
  }
}

function acceptStory(cause: Cause, decision: DecisionOf<'accept'>, { cause: t, gates }: Text): Story | undefined {
  const { node, violation, facts, decision: move } = cause
  const { flight, ballot, promisedBallot } = decision
  const sent = facts.find(fact => fact.kind === 'sent' && 'message' in move && fact.message === move.message)
  if (sent?.kind !== 'sent' || sent.body.kind !== 'accept') return undefined
  const { value } = sent.body
  const outcome = { node, sources: [node], heading: t.ballotHeading({ ballot }), value: gates[value] }
  if (cause.mistake.code !== 'notPersisted')
    return {
      value,
      decision: { title: t.accepts({ node }), outcome },
      wrong: { nodes: [node], column: PROMISED_COLUMN },
      context: sentScene(cause, flight, ['prepare', 'promise', 'accepted'], t.promises({ node }), promisedBallot),
      effect: {
        fact: violation,
        title: t.acceptedInTransit,
      },
      symptom: 'atRisk',
    }
  const reply = replyScene(cause.witness.at(-1), false, cause, { cause: t, gates })
  return {
    value,
    decision: { title: t.accepts({ node }), outcome: { ...outcome, heading: t.keptIn, value: t.memory } },
    wrong: { nodes: [node], column: ACCEPTED_COLUMN },
    context: {
      fact: sent,
      title: t.proposes({ node: sent.node }),
    },
    effect: reply,
    symptom: 'notChosen',
  }
}

function replyStory(cause: Cause, self: Self, decision: DecisionOf<'reply'>, text: Text): Story | undefined {
  const { cause: t } = text
  const { node, violation, facts, decision: move } = cause
  const { flight, value } = decision
  const { attempt } = instanceOf(self, flight)
  const own = facts.find(fact => fact.kind === 'replied' && 'request' in move && fact.request === move.request)
  const scene = replyScene(own, false, cause, text)
  if (scene === undefined || attempt === null) return undefined
  const { ballot, acceptedBy } = attempt
  return {
    value,
    decision: { title: scene.title, outcome: { ...scene.outcome, sources: acceptedBy } },
    wrong: { nodes: acceptedBy, column: ACCEPTED_COLUMN },
    context: sentScene(cause, flight, ['accept'], t.proposes({ node }), ballot),
    effect: { fact: violation, title: t.clientRelies },
    symptom: 'notChosen',
  }
}

function storyOf(cause: Cause, self: Self, decision: Decision, t: Text): Story | undefined {
  if (decision.kind === 'propose') return proposeStory(cause, self, decision, t)
  if (decision.kind === 'reply') return replyStory(cause, self, decision, t)
  return decision.kind === 'accept' ? acceptStory(cause, { ...decision, kind: 'accept' }, t) : undefined
}

export function explainCause(cause: Cause, text: Text): CausePictures<PaxosFactTypes> | null {
  const { cause: t, gates } = text
  const { node, decision: move, mistake, violation } = cause
  const decision = move.kind === 'acted' ? (move.action.decision ?? null) : null
  const self = selfAt(cause, move, node)
  if (decision === null || self === undefined || decision.flight !== violation.values['flight']) return null
  const { flight } = decision
  const story = storyOf(cause, self, decision, text)
  if (story === undefined) return null
  const isDisagreement = violation.invariant === 'agreement'
  // The culprit's own reply is already in the picture of its decision.
  const scenes = isDisagreement
    ? disagreementScenes(cause, violation, text).filter(scene => decision.kind !== 'reply' || scene?.fact.node !== node)
    : [story.effect]
  const [context, effect] = [story.context, ...scenes].slice(-2)
  if (effect === undefined || scenes.length === 0) return null
  // If another node answered early too, the question would have two right answers.
  const isEarlyReply = ({ fact, outcome, evidence }: Scene): boolean =>
    fact.kind === 'replied' && fact.node !== node && evidence === undefined && outcome?.sources.length !== 0
  if (decision.kind === 'reply' && isEarlyReply(effect)) return null
  // If the report that the proposer ignored already contradicted the first value, an earlier proposer is to blame.
  const reported = mistake.code === 'ignoredReport' ? mistake.values.reported : null
  const shownValues = scenes.map(scene => scene?.outcome?.value)
  if (isDisagreement && reported !== null && !shownValues.includes(gates[reported])) return null
  const disagreement = violation.values['between'] === 'replies' ? 'twoReplies' : 'twoValues'
  const rival = 'ballot' in decision ? proposerOf(decision.ballot) : null
  return {
    ...t.symptoms[isDisagreement ? disagreement : story.symptom],
    otherNode: otherNodeOf(self, effect.outcome?.node, rival, ...story.wrong.nodes),
    columns: [t.promisedColumn, t.acceptedColumn],
    rowsOf: ({ nodes }) =>
      nodes.map(({ self: { id, disk }, syncedDisk = disk }) => {
        const { promisedBallot, accepted } = acceptorState(syncedDisk, flight)
        const fill = accepted?.value === story.value ? 'solid' : 'outlined'
        return {
          node: id,
          cells: [
            { label: promisedBallot === 0 ? '' : t.ballot({ ballot: promisedBallot }) },
            accepted === null
              ? { label: '' }
              : { label: gates[accepted.value], note: t.ballot({ ballot: accepted.ballot }), fill },
          ],
        }
      }),
    decision: { ...story.decision, fact: move, evidence: story.wrong },
    ...(context && { fault: context }),
    effect,
  }
}
