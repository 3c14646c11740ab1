// The class votes on the story's own diagram before it hears the story. The vote is an ordinary question to the class,
// so it has the usual second vote and disclosure.

import { texts as t } from '#text/story'
import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import type { Question } from '../../classroom/questions/question.ts'
import type { Incident } from '../../sim/model/incident.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { DiagramView, SequenceDiagram } from '../../sim/model/view/sequence.ts'
import type { ClassStory } from './class-stories.ts'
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

/**
 * Returns a story's whole diagram with nothing that points at the culprit. No reply is red, and the marks are removed
 * rather than covered, because the layout gives a mark a tick and room.
 */
export const questionViewOf = (diagram: SequenceDiagram): DiagramView => ({
  diagram: { ...diagram, requests: diagram.requests.map(request => ({ ...request, isWrong: false })), marks: [] },
  untilMs: diagram.toMs,
  focus: [],
  covered: [],
})

/** Returns a story's whole diagram, with the mistake emphasized. */
export const answerViewOf = (diagram: SequenceDiagram): DiagramView => ({
  diagram,
  untilMs: diagram.toMs,
  focus: ['mistake'],
  covered: [],
})

/** Returns the words of a ballot with these nodes. */
export const ballotOf = (nodes: readonly NodeId[]): Pick<Question, 'text' | 'options'> => ({
  text: t.vote.question,
  options: [...nodes.map(node => t.vote.node({ node })), t.vote.noNode],
})

/** Returns the question on the round's story at `index`, or null if that has no vote. */
export function questionOn(
  { vote, title, cluster, incident }: ClassStory,
  index: number,
): Pick<Question, 'text' | 'options' | 'right' | 'story'> | null {
  if (vote === null || incident === null) return null
  const { nodes, culprit } = vote
  return {
    ...ballotOf(nodes),
    right: { option: nodes.indexOf(culprit), why: `${title}.` },
    story: { index, nodes, source: cluster === null ? null : { cluster, incident: incident.id } },
  }
}
