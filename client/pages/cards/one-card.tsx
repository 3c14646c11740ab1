import { useRef, useState } from 'preact/hooks'
import { CARD_IDS } from '#shared/lesson/cards/ids.ts'
import type { CardId } from '#shared/lesson/cards/ids.ts'
import { cardRegistry } from '#shared/lesson/cards/registry.ts'
import { CardNotes } from '../../components/cards/card-notes.tsx'
import { ConceptCard } from '../../components/cards/concept-card.tsx'
import { Button, KeyButton } from '../../components/controls.tsx'
import { useKeys } from '../../components/hooks/use-keys.ts'
import { cardOf } from '../../localized/cards.ts'
import { texts } from '../../texts/cards.ts'
import { Readings } from './reading.tsx'
import { hasNotes, toggleNotes, turnTo } from './state.ts'

/** Presentation remotes send Page Up and Page Down. */
const STEPS: { readonly [key: string]: number } = { ' ': 1, ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }

/** Shows the answer to a card's question on demand, for self-study. */
function Answer({ id }: { id: CardId }) {
  const [isShown, setShown] = useState(false)
  useKeys(({ key }) => {
    if (key.toLowerCase() === 'a') setShown(!isShown)
  })
  return (
    <div class="cards-answer">
      <Button kind={isShown ? 'plain' : 'primary'} onClick={() => setShown(!isShown)}>
        {isShown ? texts.one.hideAnswer : texts.one.showAnswer}
      </Button>
      <p role="status">{isShown && cardOf(id).answer}</p>
    </div>
  )
}

/** Shows one card as large as the window allows, optionally with the instructor's notes. */
export function OneCard({ id }: { id: CardId }) {
  const place = CARD_IDS.indexOf(id)
  const { title, minutes } = cardOf(id)
  const before = CARD_IDS[place - 1]
  const next = CARD_IDS[place + 1]
  const screen = useRef<HTMLDivElement>(null)
  const fill = (): void => {
    if (document.fullscreenElement !== null) void document.exitFullscreen()
    else if (document.fullscreenEnabled) void screen.current?.requestFullscreen()
  }
  useKeys(event => {
    const { key, target } = event
    // Leave Space to a focused button.
    if (key === ' ' && document.fullscreenElement === null && target instanceof HTMLButtonElement) return
    const step = STEPS[key]
    if (step !== undefined) {
      event.preventDefault()
      turnTo(CARD_IDS[place + step] ?? id)
    } else if (key.toLowerCase() === 'n') toggleNotes()
    else if (key.toLowerCase() === 'f') fill()
  })
  return (
    <main class={hasNotes.value ? 'cards-one has-notes' : 'cards-one'}>
      <div class="cards-screen" ref={screen} aria-live="polite">
        <div class="cards-face">
          <ConceptCard id={id} />
        </div>
      </div>
      {hasNotes.value && (
        <aside key={id} aria-label={texts.notes.title} tabIndex={0}>
          <CardNotes id={id} />
          <h3>{texts.views.reading}</h3>
          <Readings part={cardRegistry[id].part} />
        </aside>
      )}
      {!hasNotes.value && <Answer key={id} id={id} />}
      <div class="cards-dock">
        <div>
          <h1>{title}</h1>
          <small>
            {texts.one.place(place + 1, CARD_IDS.length)}, {texts.minutes(minutes)}. {texts.one.keys}
          </small>
        </div>
        <Button icon="book" pressed={hasNotes.value} onClick={toggleNotes}>
          {texts.one.notes}
        </Button>
        {document.fullscreenEnabled && (
          <Button icon="expand" onClick={fill}>
            {texts.one.fill}
          </Button>
        )}
        <Button icon="left" onClick={() => turnTo(before ?? 'all')}>
          {texts.one.before}
        </Button>
        <KeyButton
          number={next === undefined ? null : texts.one.space}
          label={next === undefined ? texts.one.last : texts.one.next}
          consequence={next === undefined ? texts.one.isLast : cardOf(next).title}
          state="rest"
          onPress={() => turnTo(next ?? 'all')}
        />
      </div>
    </main>
  )
}
