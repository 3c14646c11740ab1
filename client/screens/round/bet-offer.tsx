import { Emphasis } from '../../components/emphasis.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { Icon } from '../../components/icon.tsx'
import { digitOf } from '../../model/read-key.ts'
import type { OpenBet } from './bet.ts'
import './bet-offer.css'

/** The low digits stay with the card's answers. */
const FIRST_KEY = 7

/** Offers a bet beside a card that the student is waiting on. The card keeps its answers and their keys. */
export function BetOffer({ bet, hasKeys }: { bet: OpenBet; hasKeys: boolean }) {
  useShortcutKeys(event => {
    const option = bet.options[(digitOf(event) ?? 0) - FIRST_KEY]
    if (hasKeys && option !== undefined) bet.place(option.id)
  })
  const isPlaced = bet.options.some(({ state }) => state === 'spent')
  return (
    <div class="bet-offer">
      <Icon name={isPlaced ? 'chosen' : 'help'} sizePx={24} />
      <span role="status">
        <Emphasis text={bet.text} />
      </span>
      {!isPlaced && (
        <div>
          {bet.options.map(({ id, label }, index) => (
            <button
              type="button"
              class="button"
              aria-keyshortcuts={hasKeys ? String(FIRST_KEY + index) : undefined}
              onClick={() => bet.place(id)}
            >
              <kbd aria-hidden="true">{FIRST_KEY + index}</kbd> {label}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}
