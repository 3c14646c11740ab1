// What the projector and the students' pages show during the vote on a story. This module alone decides what of a story
// reaches a student before its answer.

import type { DiagramView } from '../../sim/model/view/sequence.ts'
import type { ClassStory } from './class-stories.ts'
import { answerViewOf, questionViewOf } from './vote.ts'
import type { Vote } from './vote.ts'

/** The content of the vote's screen, in one language. It names no cluster, student or recording. */
export interface VoteScreen extends Pick<Vote, 'legend' | 'nodes' | 'hasTraitor'> {
  /** What went wrong or, with the answer, the mistake. */
  headline: string
  view: DiagramView
  /** Whether the story is the mission's example. Otherwise it happened in one of the class's clusters. */
  isExample: boolean
}

/** A vote's screen by language. Codes cannot be sent in its place, because the legend's key names the mistake. */
export type TranslatedVoteScreen = { readonly [language: string]: VoteScreen }

/** Returns the screen of a story's vote, before or with its answer. Returns null if the story has no vote. */
export function voteScreenOf({ title, vote, steps, cluster }: ClassStory, isAnswered: boolean): VoteScreen | null {
  const diagram = steps[0]?.diagram
  if (vote === null || diagram === undefined) return null
  const { symptom, legend, nodes, hasTraitor } = vote
  return {
    headline: isAnswered ? title : symptom,
    legend,
    nodes,
    ...(hasTraitor && { hasTraitor }),
    view: isAnswered ? answerViewOf(diagram) : questionViewOf(diagram),
    isExample: cluster === null,
  }
}
