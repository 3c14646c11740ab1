import { Button, FogPanel, Wordmark } from '../../components/index.ts'
import type { SavedSeat } from '../../link/storage/seats.ts'
import { texts as joinTexts } from '../../texts/join.ts'
import { texts } from '../../texts/play.ts'

interface Props {
  /** The seat in the URL. Its name is untrusted, since it is chosen by the URL's author. */
  carried: SavedSeat
  /** The seat that this browser holds in the same class. */
  own: SavedSeat | null
  onTake: () => void
  onLeave: () => void
}

/**
 * Asks before taking a seat from a URL that this browser does not hold, since the URL may have been shared in a chat.
 */
export function WhoseSeat({ carried, own, onTake, onLeave }: Props) {
  const t = texts.whoseSeat
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{own === null ? t.title(carried.name) : t.notYours}</h1>
        <p>{own === null ? t.putsOut : t.givesUp(own.name)}</p>
        <Button kind="primary" onClick={onLeave}>
          {own === null ? t.ownName : joinTexts.back(own.name)}
        </Button>
        <Button onClick={onTake}>{own === null ? t.take(carried.name) : t.change}</Button>
      </main>
    </FogPanel>
  )
}
