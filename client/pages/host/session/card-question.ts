import { useLayoutEffect } from 'preact/hooks'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { useKeys } from '../../../components/hooks/use-keys.ts'
import { deck } from '../../../localized/cards.ts'
import { latinKey } from '../../../model/student/digit-key.ts'
import type { InRound, Session } from '../state/session.ts'
import { markVoted } from './votes.ts'

/** Puts the question of a card to the class. For one that has no vote, the space bar goes on from now on. */
export function askCard(session: Session, id: string): void {
  const running = session.running.peek()
  if (!isCardId(id)) return
  const { ask, answer, vote } = deck[id]
  if (vote === null) return running === null ? undefined : markVoted(running)
  const right = vote.right === null ? {} : { right: { option: vote.right, why: answer } }
  void session.command({ kind: 'ask', text: ask, options: vote.options, ...right })
}

/**
 * What puts the question of the card that is shown to the class, which the key A does too. Null where no card is
 * shown, where its question is better left open, and while the class is asked something.
 */
export function useCardQuestion({ session, lobby }: InRound): (() => void) | null {
  const slide = lobby.shown?.slide
  const id = slide?.kind === 'card' && isCardId(slide.card) ? slide.card : null
  const question = session.question.value
  const ask = id === null || deck[id].vote === null || question !== null ? null : () => askCard(session, id)
  const isVoteDone = id !== null && question?.text === deck[id].ask
  useLayoutEffect(() => {
    const running = session.running.peek()
    if (isVoteDone && running !== null) markVoted(running)
  }, [id, isVoteDone])
  useKeys(event => {
    if (latinKey(event).toLowerCase() === 'a') ask?.()
  })
  return ask
}
