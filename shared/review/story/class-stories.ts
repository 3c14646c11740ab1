// What a story must be like for the projector. `choose.ts` decides which ones a class gets.

import type { ResultWatcher } from '../../analysis/round-result.ts'
import type { Question } from '../../classroom/questions/question.ts'
import type { Recording } from '../../recording/format.ts'
import type { SequenceDiagram } from '../../sim/model/view/sequence.ts'
import type { Story } from './story.ts'
import { ballotOf } from './vote.ts'

/** With more labels of states, messages and requests than this, the back row cannot read them. */
const LABELS_MAX = 40

/** A story that the instructor can project. */
export interface ClassStory extends Story {
  /** The index of its cluster. Null for the mission's example. */
  cluster: number | null
}

/** A cluster's recording, with the results of its replay. */
export interface AnalysedRound {
  cluster: number | null
  recording: Recording
  results: ResultWatcher
}

const countLabels = ({ lanes, messages, requests }: SequenceDiagram): number =>
  lanes.flatMap(({ states }) => states).length + messages.length + requests.length

/** Returns whether a story has a vote, a what-if in which the harm is gone, and diagrams that the back row can read. */
export const isProjectable = ({ vote, steps }: Story): boolean =>
  vote !== null && steps.at(-1)?.kind === 'what-if' && steps.every(({ diagram }) => countLabels(diagram) <= LABELS_MAX)

/** Returns the question on the round's story at `index`, or null if that has no vote. */
export function questionOn(
  { vote, title, cluster, incident }: ClassStory,
  index: number,
): Pick<Question, 'text' | 'options' | 'right' | 'story'> | null {
  if (vote === null || incident === null) return null
  const { nodes, culprit, hasTraitor } = vote
  return {
    ...ballotOf(vote),
    right: { option: nodes.indexOf(culprit), why: `${title}.` },
    story: {
      index,
      nodes,
      ...(hasTraitor && { hasTraitor }),
      source: cluster === null ? null : { cluster, incident: incident.id },
    },
  }
}
