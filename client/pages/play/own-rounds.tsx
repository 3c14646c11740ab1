import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { exercisesDue } from '#shared/classroom/exercises.ts'
import type { OwnWork } from '#shared/wire/work.ts'
import type * as Work from '../../components/homework/open-homework.tsx'
import { usePolled } from '../../components/hooks/use-polled.ts'
import { fetchOwnWork } from '../../link/api/own-work.ts'
import { preload } from '../../link/loader/lazy-import.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button } from '../../components/controls.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { RoundList } from '../../components/class/round-list.tsx'
import { ClassSheetLinks } from '../../components/sheets/class-sheet-links.tsx'
import { findSeatToken } from '../../link/storage/seats.ts'
import { texts as joinTexts } from '#text/join'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { pathTo } from '../../link/page/paths.ts'
import { SignOutButton } from '../../components/identity/sign-out.tsx'

/** Short enough that homework set at the end of a lesson appears before the students leave. */
const POLL_INTERVAL_MS = 20_000

/** A student's work, with the code of its class. */
interface SeatWork {
  code: string
  ownWork: OwnWork
}

/** Polls the student's work. Returns null until the first response. Call once per page. */
export function useOwnWork({ code }: StudentSession): SeatWork | null {
  const token = findSeatToken(code) ?? ''
  const ownWork = usePolled(fetchOwnWork, { code, key: token }, POLL_INTERVAL_MS).value
  return ownWork === null ? null : { code, ownWork }
}

/** Lazily loads the homework components once `isWanted`. Returns null until then, or if loading fails. */
function useWorkModule(isWanted: boolean): typeof Work | null {
  const [module, setModule] = useState<typeof Work | null>(null)
  useEffect(() => {
    if (isWanted) void preload(async () => setModule(await import('../../components/homework/open-homework.tsx')))
  }, [isWanted])
  return module
}

/** Shows the student's open homework and latest grades. */
export function OwnHomework({ work }: { work: SeatWork | null }) {
  const { exercises = [], takeHome = [], pieces = [] } = work?.ownWork ?? {}
  const module = useWorkModule(exercises.length + takeHome.length + pieces.length > 0)
  return module === null || work === null ? null : <module.OpenHomeworkList {...work} />
}

/** Links to the worksheets. It suggests that of the latest round, unless the student has homework to do instead. */
export function OwnSheetLinks({ code, work }: { code: string; work: SeatWork | null }) {
  const hasHomework = exercisesDue(work?.ownWork.exercises ?? [], Date.now()).length > 0
  return <ClassSheetLinks code={code} mission={hasHomework ? null : undefined} />
}

/** Shortcuts to the student's work after a round of `mission`. */
export function OwnWorkButtons({ work, mission }: { work: SeatWork | null; mission: string }) {
  const module = useWorkModule(true)
  return module === null || work === null ? null : <module.WorkLinks {...work} mission={mission} />
}

/**
 * Lists the rounds in which the student had a seat, up to but excluding `beforeRound`. Renders `children` if there are
 * none.
 */
export function OwnRounds({
  game: { code },
  beforeRound = Infinity,
  children,
}: {
  game: StudentSession
  beforeRound?: number
  children?: ComponentChildren
}) {
  const token = findSeatToken(code)
  return token === null ? (
    <>{children}</>
  ) : (
    <RoundList
      code={code}
      secret={token}
      beforeRound={beforeRound}
      header={<h2>{beforeRound === Infinity ? joinTexts.ownRounds : texts.earlierRounds}</h2>}
    >
      {children}
    </RoundList>
  )
}

/** The screen for a closed class. The student can still watch replays and submit work. */
export function ClassEnded({ game }: { game: StudentSession }) {
  const work = useOwnWork(game)
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{texts.ended}</h1>
        <OwnHomework work={work} />
        <OwnRounds game={game} />
        <OwnSheetLinks code={game.code} work={work} />
        <Button kind="primary" onClick={() => location.assign(pathTo('/'))}>
          {texts.toStart}
        </Button>
        <SignOutButton />
      </main>
    </FogPanel>
  )
}
