// The class votes on the story's own diagram before it hears the story. The vote is an ordinary question to the class,
// so it has the usual second vote and disclosure.

import { texts as t } from '#text/story'
import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import type { CorrectAnswer } from '../../classroom/questions/question.ts'
import type { Incident } from '../../sim/model/incident.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { DiagramView, SequenceDiagram } from '../../sim/model/view/sequence.ts'
import type { TracedRun } from './diagram.ts'

/** The question of which node broke a rule. Only `culprit` gives the answer away. */
export interface Vote {
  /** The headline: what went wrong. */
  symptom: string
  /** The rule that the class needs to judge the diagram. */
  legend: string
  /** The nodes on the ballot, in alphabetical order. */
  nodes: readonly NodeId[]
  culprit: NodeId
}

/**
 * Returns the vote on a clean incident. The second node on the ballot is the most plausible one that made none of the
 * `wrongPresses` during the diagram. Returns null if every node made one.
 */
export function createVote(
  { mission: { view } }: TracedRun,
  { node: culprit, mistake, violation, complaint, isClean }: Incident,
  { lanes, requests, messages, fromMs, toMs }: SequenceDiagram,
  wrongPresses: readonly NodeDecision[],
): Vote | null {
  if (!isClean || culprit === null || mistake === null) return null
  const symptom = view.symptoms[complaint?.complaint.code ?? ''] ?? view.symptoms[violation?.invariant ?? '']
  const { legend } = view.describeMistake(culprit, mistake)
  const guilty = new Set(wrongPresses.flatMap(({ node, atMs }) => (atMs >= fromMs && atMs <= toMs ? node : [])))
  const [other] = [
    ...requests.toReversed().map(({ node }) => node),
    ...messages.toReversed().map(({ from }) => from),
    ...lanes.map(({ node }) => node),
  ].filter(node => node !== culprit && !guilty.has(node))
  if (symptom === undefined || legend === undefined || other === undefined) return null
  return { symptom, legend, nodes: [culprit, other].toSorted(), culprit }
}

/** Returns a story's whole diagram without its marks. A red reply would point at the culprit, so none is red. */
export const questionViewOf = (diagram: SequenceDiagram): DiagramView => ({
  diagram: { ...diagram, requests: diagram.requests.map(request => ({ ...request, isWrong: false })) },
  untilMs: diagram.toMs,
  focus: [],
  covered: diagram.marks.map(({ id }) => id),
})

/** Returns a story's whole diagram, with the mistake emphasized. */
export const answerViewOf = (diagram: SequenceDiagram): DiagramView => ({
  diagram,
  untilMs: diagram.toMs,
  focus: ['mistake'],
  covered: [],
})

/** Returns the question to ask the class. `title` is the story's, which students receive only with the disclosure. */
export const ballotOf = (
  { nodes, culprit }: Vote,
  title: string,
): { text: string; options: readonly string[]; right: CorrectAnswer } => ({
  text: t.vote.question,
  options: [...nodes.map(node => t.vote.node({ node })), t.vote.noNode],
  right: { option: nodes.indexOf(culprit), why: `${title}.` },
})

/** Returns whether a question is this vote, also if it was asked in another language. */
export const isVoteOn = ({ nodes }: Vote, { options }: { options: readonly string[] }): boolean =>
  options.length === nodes.length + 1 && nodes.every((node, index) => options[index]?.endsWith(` ${node}`))
