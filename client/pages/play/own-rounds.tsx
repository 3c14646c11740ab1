import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type * as Work from '../../components/homework/open-homework.tsx'
import { loadAhead } from '../../link/page/updates.ts'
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

/** The seat that the page plays stands in its address, in a browser that keeps nothing too. */
const tokenIn = (code: string): string | null => seatInAddress(location.hash)?.token ?? keptSeat(code)?.token ?? null

/** What tells of a student's work. It is no part of the first load, and nothing is shown if it does not come. */
function useWorkPart(): typeof Work | null {
  const [part, setPart] = useState<typeof Work | null>(null)
  useEffect(() => void loadAhead(async () => setPart(await import('../../components/homework/open-homework.tsx'))), [])
  return part
}

/** The homework that this student can do, and their latest marks. */
export function OwnHomework({ game: { code } }: { game: Game }) {
  const [part, token] = [useWorkPart(), tokenIn(code)]
  return part === null || token === null ? null : <part.OpenHomework code={code} token={token} />
}

/** The short ways to this student's work, after a round of `mission`. */
export function OwnWorkKeys({ game: { code }, mission }: { game: Game; mission: string }) {
  const [part, token] = [useWorkPart(), tokenIn(code)]
  return part === null || token === null ? null : <part.WorkKeys code={code} token={token} mission={mission} />
}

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
  const token = tokenIn(code)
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
        <OwnHomework game={game} />
        <OwnRounds game={game} />
        <ToSheets code={game.code} />
        <Button kind="primary" onClick={() => location.assign(pathTo('/'))}>
          {texts.toStart}
        </Button>
      </main>
    </FogPanel>
  )
}
