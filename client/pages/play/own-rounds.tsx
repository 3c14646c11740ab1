import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { OwnWork } from '#shared/wire/work.ts'
import type * as Work from '../../components/homework/open-homework.tsx'
import { usePolled } from '../../components/hooks/use-polled.ts'
import { fetchOwnWork } from '../../link/api/own-work.ts'
import { loadAhead } from '../../link/page/updates.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button } from '../../components/controls.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { RoundList } from '../../components/class/round-list.tsx'
import { ToSheets } from '../../components/sheets/to-sheets.tsx'
import { loadSeat, seatInAddress } from '../../link/storage/seats.ts'
import { texts as joinTexts } from '../../texts/join.ts'
import { texts } from '../../texts/play.ts'
import type { Game } from '../../model/student/game.ts'
import { pathTo } from '../../link/page/paths.ts'

/** Returns the seat's token. The URL takes precedence, which also works without browser storage. */
const tokenIn = (code: string): string | null => seatInAddress(location.hash)?.token ?? loadSeat(code)?.token ?? null

/** Short enough that homework set at the end of a lesson appears before the students leave. */
const POLL_INTERVAL_MS = 20_000

/** A student's work, with the credentials to access it. */
interface SeatsWork {
  code: string
  token: string
  own: OwnWork
}

/** Polls the student's work. Returns null until the first response. Call once per page. */
export function useOwnWork({ code }: Game): SeatsWork | null {
  const token = tokenIn(code) ?? ''
  const own = usePolled(fetchOwnWork, { code, key: token }, POLL_INTERVAL_MS).value
  return own === null ? null : { code, token, own }
}

/** Lazily loads the homework components once `isWanted`. Returns null until then, or if loading fails. */
function useWorkPart(isWanted: boolean): typeof Work | null {
  const [part, setPart] = useState<typeof Work | null>(null)
  useEffect(() => {
    if (isWanted) void loadAhead(async () => setPart(await import('../../components/homework/open-homework.tsx')))
  }, [isWanted])
  return part
}

/** Shows the student's open homework and latest grades. */
export function OwnHomework({ work }: { work: SeatsWork | null }) {
  const part = useWorkPart(work !== null && work.own.exercises.length + work.own.pieces.length > 0)
  return part === null || work === null ? null : <part.OpenHomework {...work} />
}

/** Shortcuts to the student's work after a round of `mission`. */
export function OwnWorkKeys({ work, mission }: { work: SeatsWork | null; mission: string }) {
  const part = useWorkPart(true)
  return part === null || work === null ? null : <part.WorkKeys {...work} mission={mission} />
}

/**
 * Lists the rounds in which the student had a seat, up to but excluding `beforeRound`. Renders `children` if there are
 * none.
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

/** The screen for a closed class. The student can still watch replays and submit work. */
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
