import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { MessageId } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import { EXCHANGES_MAX } from './shape.ts'
import type { Given, Step } from './shape.ts'

interface Question {
  asked: FactOf<'sent'>
  heard: FactOf<'delivered'>
}

/** A question to a peer and its answer. */
interface Exchange extends Question {
  answered: FactOf<'sent'>
  back: FactOf<'delivered'>
}

/** What a message is about, which a question and its answer have in common. */
const subjectOf = ({ scenario }: OwnRound, { body }: FactOf<'sent'>): string =>
  scenario.messages[body.kind]?.about(body) ?? ''
const isAnswer = ({ scenario }: OwnRound, { body }: FactOf<'sent'>): boolean =>
  scenario.messages[body.kind]?.family === 'answer'

/** The fact of its node that let a message or a reply leave: a decision, or the end of a write. */
function releaseOf(facts: readonly Fact[], leaving: Fact): Fact | undefined {
  let fact: Fact | undefined = leaving
  while (fact?.kind === 'sent' || fact?.kind === 'replied' || fact?.kind === 'redirected')
    fact = facts[fact.before[0] ?? -1]
  return fact
}

/** What the node asked because of these decisions, and what it asked again of that. */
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

/** The exchanges about a request whose answers came before the node's last decision about it, by their arrival. */
function exchangesOf(round: OwnRound, span: readonly Fact[], request: string): Exchange[] {
  const { node } = round
  const decisions = span.filter(fact => fact.kind === 'acted' && fact.node === node && fact.request === request)
  const lastNo = decisions.at(-1)?.n ?? -1
  const questions = questionsOf(round, span, decisions)
  const arrived = new Map<MessageId | null, Question>()
  // By peer and subject: the question that the peer got or took up last.
  const inHand = new Map<string, Question>()
  const answers = new Map<MessageId, Omit<Exchange, 'back'>>()
  const exchanges: Exchange[] = []
  for (const fact of span) {
    if (fact.kind === 'sent' && fact.to === node && isAnswer(round, fact)) {
      const question = inHand.get(`${fact.node} ${subjectOf(round, fact)}`)
      if (question !== undefined) answers.set(fact.message, { ...question, answered: fact })
    } else if (fact.kind === 'delivered' && fact.n < lastNo) {
      const asked = questions.get(fact.message)
      const answer = answers.get(fact.message)
      if (asked !== undefined) arrived.set(fact.message, { asked, heard: fact })
      if (answer !== undefined) exchanges.push({ ...answer, back: fact })
    }
    const taken = fact.kind === 'delivered' || fact.kind === 'acted' ? arrived.get(fact.message) : undefined
    if (taken !== undefined) inHand.set(`${fact.node} ${subjectOf(round, taken.asked)}`, taken)
  }
  return exchanges
}

/** The time at one node from an arrival to what leaves: a wait, and the disk if that had to be waited for. */
function stay({ facts, header }: OwnRound, arrived: Fact, left: FactOf<'sent' | 'replied'>): Step[] {
  const ms = left.atMs - arrived.atMs
  const diskMs = releaseOf(facts, left)?.kind === 'stored' ? Math.min(ms, header.settings.syncMs) : 0
  return [
    { kind: 'wait', ms: ms - diskMs, node: left.node },
    { kind: 'disk', ms: diskMs, node: left.node },
  ]
}

function flight(round: OwnRound, sent: FactOf<'sent'>, delivered: Fact): Step {
  const { family = 'ask', letter = '' } = round.scenario.messages[sent.body.kind] ?? {}
  const way = isAnswer(round, sent)
    ? ({ kind: 'answer', node: sent.node } as const)
    : ({ kind: 'question', node: sent.to } as const)
  return { ...way, ms: delivered.atMs - sent.atMs, packet: { family, letter } }
}

/**
 * The steps of a reply, found backwards as in a critical path: the last answer that came before the node decided, the
 * question that it answers, the last answer before that question left, and so on. Other traffic is no step.
 */
function stepsOf(round: OwnRound, replied: FactOf<'replied'>, requested: Fact): Step[] {
  const exchanges = exchangesOf(round, round.facts.slice(requested.n, replied.n), replied.request)
  const steps: Step[] = []
  let left: FactOf<'sent' | 'replied'> = replied
  for (let count = 0; count < EXCHANGES_MAX; count++) {
    const leftNo: number = left.n
    const last = exchanges.findLast(({ back }) => back.n < leftNo)
    if (last === undefined) break
    const { asked, heard, answered, back } = last
    steps.unshift(
      flight(round, asked, heard),
      ...stay(round, heard, answered),
      flight(round, answered, back),
      ...stay(round, back, left),
    )
    left = asked
  }
  const way: Step = { kind: 'way', ms: replied.tookMs - (replied.atMs - requested.atMs), node: replied.node }
  return [way, ...stay(round, requested, left), ...steps].filter(({ ms }) => ms > 0)
}

/** The slowest reply of the student's node, in steps. Null if it replied to nobody, or all that time was one step. */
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
