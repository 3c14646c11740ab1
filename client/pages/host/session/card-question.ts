import { isCardId } from '../../../../shared/lesson/cards/ids.ts'
import { useKeys } from '../../../components/hooks/use-keys.ts'
import { deck } from '../../../localized/cards.ts'
import { latinKey } from '../../../model/student/digit-key.ts'
import type { InRound } from '../state/session.ts'

/**
 * What puts the question of the card that is shown to the class, which the key A does too. Null where no card is
 * shown, where its question is better left open, and while the class is asked something.
 */
export function useCardQuestion({ session, lobby }: InRound): (() => void) | null {
  const slide = lobby.shown?.slide,
    card = slide?.kind === 'card' && isCardId(slide.card) ? deck[slide.card] : null,
    vote = session.question.value === null ? (card?.vote ?? null) : null
  const ask =
    card === null || vote === null
      ? null
      : () => {
          const right = vote.right === null ? {} : { right: { option: vote.right, why: card.answer } }
          void session.command({ kind: 'ask', text: card.ask, options: vote.options, ...right })
        }
  useKeys(event => {
    if (latinKey(event).toLowerCase() === 'a') ask?.()
  })
  return ask
}
