import type { ComponentChildren } from 'preact'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button } from '../../components/controls.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { RoundList } from '../../components/class/round-list.tsx'
import { ToSheets } from '../../components/sheets/to-sheets.tsx'
import { keptSeat, seatInAddress } from '../../link/storage/seats.ts'
import { texts as joinTexts } from '../../texts/join.ts'
import { texts } from '../../texts/play.ts'
import type { Game } from '../../model/student/game.ts'
import { pathTo } from '../../link/page/paths.ts'

/**
 * The rounds in which this student had a seat. `before`: rounds from this one on are left out; `children`: stands there
 * when there is none.
 */
export function OwnRounds({
  game: { code },
  before = Infinity,
  children,
}: {
  game: Game
  before?: number
  children?: ComponentChildren
}) {
  // The seat that the page plays stands in its address, in a browser that keeps nothing too.
  const token = seatInAddress(location.hash)?.token ?? keptSeat(code)?.token ?? null
  return token === null ? (
    <>{children}</>
  ) : (
    <RoundList
      code={code}
      secret={token}
      before={before}
      head={<h2>{before === Infinity ? joinTexts.ownRounds : texts.earlierRounds}</h2>}
    >
      {children}
    </RoundList>
  )
}

/** The class is over; what the student played can still be watched, and their work handed in. */
export function Over({ game }: { game: Game }) {
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{texts.ended}</h1>
        <OwnRounds game={game} />
        <ToSheets code={game.code} mission={null} />
        <Button kind="primary" onClick={() => location.assign(pathTo('/'))}>
          {texts.toStart}
        </Button>
      </main>
    </FogPanel>
  )
}
