import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { OwnWork } from '#shared/wire/work.ts'
import type * as Work from '../../components/homework/open-homework.tsx'
import { usePolled } from '../../components/hooks/use-polled.ts'
import { askOwnWork } from '../../link/api/own-work.ts'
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

/** Homework that is set at the end of a lesson is on the students' pages before they leave. In ms. */
const ASK_EVERY_MS = 20_000

/** A student's work, and the seat that opens it. */
interface SeatsWork {
  code: string
  token: string
  own: OwnWork
}

/** The student's work, kept up to date; null until the server has told it. A page calls this once. */
export function useOwnWork({ code }: Game): SeatsWork | null {
  const token = tokenIn(code) ?? ''
  const own = usePolled(askOwnWork, { code, key: token }, ASK_EVERY_MS).value
  return own === null ? null : { code, token, own }
}

/** What shows a student's work. It is loaded once it `isWanted`, and nothing is shown if it does not come. */
function useWorkPart(isWanted: boolean): typeof Work | null {
  const [part, setPart] = useState<typeof Work | null>(null)
  useEffect(() => {
    if (isWanted) void loadAhead(async () => setPart(await import('../../components/homework/open-homework.tsx')))
  }, [isWanted])
  return part
}

/** The homework that this student can do, and their latest marks. */
export function OwnHomework({ work }: { work: SeatsWork | null }) {
  const part = useWorkPart(work !== null && work.own.exercises.length + work.own.pieces.length > 0)
  return part === null || work === null ? null : <part.OpenHomework {...work} />
}

/** The short ways to this student's work, after a round of `mission`. */
export function OwnWorkKeys({ work, mission }: { work: SeatsWork | null; mission: string }) {
  const part = useWorkPart(true)
  return part === null || work === null ? null : <part.WorkKeys {...work} mission={mission} />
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
  const work = useOwnWork(game)
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{texts.ended}</h1>
        <OwnHomework work={work} />
        <OwnRounds game={game} />
        <ToSheets code={game.code} />
        <Button kind="primary" onClick={() => location.assign(pathTo('/'))}>
          {texts.toStart}
        </Button>
      </main>
    </FogPanel>
  )
}
