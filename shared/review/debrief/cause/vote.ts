// The class's vote on a cause is an ordinary question to the class, so it has the usual second vote and disclosure.

import type { CorrectAnswer } from '../../../classroom/questions/question.ts'
import type { CauseSlide } from './slide.ts'

/**
 * Returns the instructor command that starts the vote on a slide's ballot. Students receive the correct answer only
 * once the instructor discloses it.
 */
export function causeVoteCommand({ ballot, mistake }: CauseSlide): {
  kind: 'ask'
  text: string
  options: readonly string[]
  right: CorrectAnswer
} {
  const right = { option: ballot.rightIndex, why: `${mistake}.` }
  return { kind: 'ask', text: ballot.question, options: ballot.options, right }
}

/** Returns whether a question is the vote on this slide, also if it was asked in another language. */
export const isVoteOn = ({ ballot }: CauseSlide, { options }: { options: readonly string[] }): boolean =>
  options.length === ballot.options.length && ballot.nodes.every((node, index) => options[index]?.endsWith(` ${node}`))
