import { Button } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import type { SavedSeat } from '../../storage/seats.ts'
import { texts as joinTexts } from '#text/join'
import { texts } from '#text/play'
import { texts as common } from '#text/common'

interface Props {
  /** The seat in the URL. Its name is untrusted, since it is chosen by the URL's author. */
  urlSeat: SavedSeat
  /** The seat that this browser holds in the same class. */
  ownSeat: SavedSeat | null
  onTake: () => void
  onDecline: () => void
}

/**
 * Asks for confirmation when the URL names a seat (a student's place in the class) that this browser does not hold,
 * since the URL may have been shared in a chat.
 */
export function ConfirmSeat({ urlSeat, ownSeat, onTake, onDecline }: Props) {
  const t = texts.whoseSeat
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{ownSeat === null ? t.title({ name: urlSeat.name }) : t.notYours}</h1>
        <p>{ownSeat === null ? t.putsOut : t.givesUp({ own: ownSeat.name })}</p>
        <Button kind="primary" onClick={onDecline}>
          {ownSeat === null ? t.ownName : joinTexts.back({ name: ownSeat.name })}
        </Button>
        <Button onClick={onTake}>{ownSeat === null ? t.take({ name: urlSeat.name }) : t.change}</Button>
        <p class="quiet">{common.signOut.signInNote}</p>
      </main>
    </FogPanel>
  )
}
