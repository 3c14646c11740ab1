import { useLayoutEffect } from 'preact/hooks'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import { markVoted } from './votes.ts'

/**
 * Polls the class with a concept card's question. If the card has no options to vote on, only marks its poll as done,
 * so that Space advances.
 */
export function startConceptCardPoll(session: InstructorSession, id: string): void {
  const running = session.runningPlan.peek()
  if (!isConceptCardId(id)) return
  const { question, answer, vote } = getConceptCard(id)
  if (vote === null) return running === null ? undefined : markVoted(running)
  const right = vote.correctOption === null ? {} : { right: { option: vote.correctOption, why: answer } }
  void session.command({ kind: 'ask', text: question, options: vote.options, ...right })
}

/**
 * Returns a function that polls the class with the current card's question, and binds it to the A key. Returns null if
 * no card is shown, the card has no vote, or a poll is already running.
 */
export function useConceptCardQuestion({ session, lobby }: SessionProps): (() => void) | null {
  const slide = lobby.shown?.slide
  const id = slide?.kind === 'card' && isConceptCardId(slide.card) ? slide.card : null
  const question = session.question.value
  const startPoll =
    id === null || getConceptCard(id).vote === null || question !== null
      ? null
      : () => startConceptCardPoll(session, id)
  const isVoteDone = id !== null && question?.text === getConceptCard(id).question
  useLayoutEffect(() => {
    const running = session.runningPlan.peek()
    if (isVoteDone && running !== null) markVoted(running)
  }, [id, isVoteDone])
  useKeyActions({ askCard: startPoll ?? undefined })
  return startPoll
}
