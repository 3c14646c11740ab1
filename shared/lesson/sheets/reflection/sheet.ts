import { texts } from '#text/lesson/sheets/reflection'
import type { ReflectionText } from '#text/lesson/sheets/reflection'
import { wordCount } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { StudentRound, Worksheet } from '../worksheet.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Answers, Prefill } from './schema.ts'
import { answersSchema, prefillSchema, REFLECTION_QUESTIONS, WORD_COUNT_MAX, WORD_COUNT_MIN } from './schema.ts'

/**
 * Ranks how bad a fact is, with 0 for harmless. A severe violation outranks a client timeout, which outranks other
 * violations. Anything that involves the student's node outranks everything that does not.
 */
function severityRank(fact: Fact, { facts, node }: StudentRound): number {
  const ownBonus = 10
  if (fact.kind === 'expired') return fact.node === null ? 0 : 2 + (fact.node === node ? ownBonus : 0)
  if (fact.kind !== 'violated') return 0
  const involvesOwnNode = fact.node === node || fact.because.some(n => facts[n]?.node === node)
  return (fact.severity === 'severe' ? 3 : 1) + (involvesOwnNode ? ownBonus : 0)
}

/** Returns the node's state just before a fact, and how long ago it last heard from each peer. */
function nodeKnowledgeAt(
  { header, facts, node }: StudentRound,
  moment: Fact,
): Pick<Prefill, 'nodeState' | 'lastHeard'> {
  const lastHeardAtMs = new Map<NodeId, SimMs>()
  let nodeState: Prefill['nodeState'] = 'running'
  for (const fact of facts.slice(0, moment.n)) {
    if (fact.node !== node) continue
    if (fact.kind === 'delivered') lastHeardAtMs.set(fact.from, fact.atMs)
    else if (fact.kind === 'crashed' || fact.kind === 'paused') nodeState = fact.kind
    else if (fact.kind === 'restarted' || fact.kind === 'resumed') nodeState = 'running'
  }
  const lastHeard = header.nodes
    .filter(peer => peer !== node)
    .map(peer => {
      const atMs = lastHeardAtMs.get(peer)
      return { peer, agoMs: atMs === undefined ? null : moment.atMs - atMs }
    })
  return { nodeState, lastHeard }
}

/**
 * Selects the student's worst moment, the earliest in a tie. Returns null if there was no violation or client timeout.
 */
function prefillFromRound(round: StudentRound): Prefill | null {
  let worst: { fact: Fact; cost: number } | null = null
  for (const fact of round.facts) {
    const cost = severityRank(fact, round)
    if (cost > (worst?.cost ?? 0)) worst = { fact, cost }
  }
  if (worst === null) return null
  const { fact } = worst
  const { header, node } = round
  const incident: Prefill['incident'] =
    fact.kind === 'violated'
      ? { kind: 'violation', mission: header.missionId, invariant: fact.invariant }
      : { kind: 'left', at: fact.node ?? node }
  return { atMs: fact.atMs, incident, node, ...nodeKnowledgeAt(round, fact) }
}

/** Worksheet: answer one of five questions with an example. */
export const reflectionWorksheet: Worksheet<Prefill, Answers, ReflectionText> = {
  id: 'reflection',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    atMs: 98_000,
    incident: { kind: 'left', at: 'C' },
    node: 'C',
    nodeState: 'running',
    lastHeard: [
      { peer: 'A', agoMs: 39_000 },
      { peer: 'B', agoMs: 41_000 },
      { peer: 'D', agoMs: 38_000 },
      { peer: 'E', agoMs: 2_000 },
    ],
  },
  prefill: prefillFromRound,
  blank: (_prefill, question = 0) => ({ question: REFLECTION_QUESTIONS[question - 1] ?? null, text: '' }),
  evaluate(_prefill, { question, text }) {
    const actual = wordCount(text)
    const isMet = actual >= WORD_COUNT_MIN && actual <= WORD_COUNT_MAX
    return [
      atLeastCriterion('question', Number(question !== null), 1, 'minimum'),
      {
        code: 'words',
        actual,
        required: actual > WORD_COUNT_MAX ? WORD_COUNT_MAX : WORD_COUNT_MIN,
        isMet,
        level: 'minimum',
      },
    ]
  },
  text: texts,
  exampleAnswers: text => ({ question: 'order', text }),
}
