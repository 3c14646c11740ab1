import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { MessageId } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import { EXCHANGES_MAX } from './shape.ts'
import type { Given, Step } from './shape.ts'

interface Question {
  requestSent: FactOf<'sent'>
  heard: FactOf<'delivered'>
}

/** A request to a peer and its reply. */
interface Exchange extends Question {
  answered: FactOf<'sent'>
  back: FactOf<'delivered'>
}

/** Returns a message's subject, which a request shares with its reply. */
const subjectOf = ({ mission }: OwnRound, { body }: FactOf<'sent'>): string =>
  mission.messages[body.kind]?.subject(body) ?? ''
const isAnswer = ({ mission }: OwnRound, { body }: FactOf<'sent'>): boolean =>
  mission.messages[body.kind]?.family === 'answer'

/** Returns the local fact that released a message or reply: an action, or the completion of a disk write. */
function releaseOf(facts: readonly Fact[], leaving: Fact): Fact | undefined {
  let fact: Fact | undefined = leaving
  while (fact?.kind === 'sent' || fact?.kind === 'replied' || fact?.kind === 'redirected')
    fact = facts[fact.before[0] ?? -1]
  return fact
}

/** Returns the peer requests that the given decisions caused, including retransmissions. */
function questionsOf(
  round: OwnRound,
  span: readonly Fact[],
  decisions: readonly Fact[],
): Map<MessageId, FactOf<'sent'>> {
  const { facts, node, header } = round
  const decided = new Set<string>()
  const questions = new Map<MessageId, FactOf<'sent'>>()
  for (const fact of span) {
    if (fact.kind !== 'sent' || fact.node !== node || isAnswer(round, fact)) continue
    const release = releaseOf(facts, fact)
    const wording = `${fact.body.kind} ${subjectOf(round, fact)}`
    const isDecided = decisions.some(({ n, atMs }) =>
      release?.kind === 'stored' ? n < release.n && release.atMs - atMs <= header.settings.syncMs : n === release?.n,
    )
    if (isDecided) decided.add(wording)
    if (decided.has(wording)) questions.set(fact.message, fact)
  }
  return questions
}

/**
 * Returns the exchanges for a client request whose replies arrived before the node's last decision on it, in arrival
 * order.
 */
function exchangesOf(round: OwnRound, span: readonly Fact[], request: string): Exchange[] {
  const { node } = round
  const decisions = span.filter(fact => fact.kind === 'acted' && fact.node === node && fact.request === request)
  const lastNo = decisions.at(-1)?.n ?? -1
  const questions = questionsOf(round, span, decisions)
  const arrived = new Map<MessageId | null, Question>()
  // By peer and subject: the request that the peer last received or handled.
  const inHand = new Map<string, Question>()
  const answers = new Map<MessageId, Omit<Exchange, 'back'>>()
  const exchanges: Exchange[] = []
  for (const fact of span) {
    if (fact.kind === 'sent' && fact.to === node && isAnswer(round, fact)) {
      const question = inHand.get(`${fact.node} ${subjectOf(round, fact)}`)
      if (question !== undefined) answers.set(fact.message, { ...question, answered: fact })
    } else if (fact.kind === 'delivered' && fact.n < lastNo) {
      const requestSent = questions.get(fact.message)
      const answer = answers.get(fact.message)
      if (requestSent !== undefined) arrived.set(fact.message, { requestSent, heard: fact })
      if (answer !== undefined) exchanges.push({ ...answer, back: fact })
    }
    const taken = fact.kind === 'delivered' || fact.kind === 'acted' ? arrived.get(fact.message) : undefined
    if (taken !== undefined) inHand.set(`${fact.node} ${subjectOf(round, taken.requestSent)}`, taken)
  }
  return exchanges
}

/** Splits the time between an arrival and a departure at one node into waiting and any disk write. */
function stay({ facts, header }: OwnRound, arrived: Fact, left: FactOf<'sent' | 'replied'>): Step[] {
  const ms = left.atMs - arrived.atMs
  const diskMs = releaseOf(facts, left)?.kind === 'stored' ? Math.min(ms, header.settings.syncMs) : 0
  return [
    { kind: 'wait', ms: ms - diskMs, node: left.node },
    { kind: 'disk', ms: diskMs, node: left.node },
  ]
}

function flight(round: OwnRound, sent: FactOf<'sent'>, delivered: Fact): Step {
  const { family = 'ask', letter: glyph = '' } = round.mission.messages[sent.body.kind] ?? {}
  const way = isAnswer(round, sent)
    ? ({ kind: 'answer', node: sent.node } as const)
    : ({ kind: 'question', node: sent.to } as const)
  return { ...way, ms: delivered.atMs - sent.atMs, packet: { family, letter: glyph } }
}

/**
 * Traces the critical path backwards from a reply: the last peer reply before the node decided, the request that it
 * answers, the last reply before that request was sent, and so on. Other traffic is ignored.
 */
function stepsOf(round: OwnRound, replied: FactOf<'replied'>, requested: Fact): Step[] {
  const exchanges = exchangesOf(round, round.facts.slice(requested.n, replied.n), replied.request)
  const steps: Step[] = []
  let left: FactOf<'sent' | 'replied'> = replied
  for (let count = 0; count < EXCHANGES_MAX; count++) {
    const leftNo: number = left.n
    const last = exchanges.findLast(({ back }) => back.n < leftNo)
    if (last === undefined) break
    const { requestSent, heard, answered, back } = last
    steps.unshift(
      flight(round, requestSent, heard),
      ...stay(round, heard, answered),
      flight(round, answered, back),
      ...stay(round, back, left),
    )
    left = requestSent
  }
  const way: Step = { kind: 'way', ms: replied.tookMs - (replied.atMs - requested.atMs), node: replied.node }
  return [way, ...stay(round, requested, left), ...steps].filter(({ ms }) => ms > 0)
}

/**
 * Returns the phases of the slowest reply of the student's node. Returns null if there is no reply, or it has only one
 * phase.
 */
export function slowestRequest(round: OwnRound): Given | null {
  const { facts, node } = round
  let replied: FactOf<'replied'> | null = null
  for (const fact of facts)
    if (fact.kind === 'replied' && fact.node === node && fact.tookMs > (replied?.tookMs ?? 0)) replied = fact
  if (replied === null) return null
  const { request, local, atMs, tookMs } = replied
  const requested = facts.find(
    fact => fact.kind === 'requested' && fact.node === node && fact.request === request && fact.local === local,
  )
  const steps = requested === undefined ? [] : stepsOf(round, replied, requested)
  return steps.length < 2 ? null : { node, atMs: atMs - tookMs, steps }
}
