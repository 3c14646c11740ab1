import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { exercisesDue } from '#shared/classroom/exercises.ts'
import type { OwnWork } from '#shared/wire/work.ts'
import { OpenHomeworkList } from '../../components/homework/open-homework.tsx'
import { fetchOwnWork } from '../../api/own-work.ts'
import { poll } from '../../api/polling.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button } from '../../components/controls.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { RoundList } from '../../components/class/round-list.tsx'
import { ClassSheetLinks } from '../../components/sheets/class-sheet-links.tsx'
import { findSeatToken } from '../../storage/seats.ts'
import { texts as joinTexts } from '#text/join'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { pathTo } from '../../navigation/paths.ts'
import { SignOutButton } from '../../components/identity/sign-out.tsx'

const POLL_INTERVAL_MS = 20_000

/** A student's work, with the code of its class. */
export interface SeatWork {
  code: string
  ownWork: OwnWork
}

/**
 * Fetches the student's work once they have joined, and again whenever the server reports a change. An ended class
 * reports nothing, so its page polls. Returns null until the first response. Call once per page.
 */
export function useOwnWork(game: StudentSession): SeatWork | null {
  const { code, link, student } = game
  const [ownWork, setOwnWork] = useState<OwnWork | null>(null)
  const lobby = link.lobby.value
  const hasEnded = link.refusedBy.value === 'ended' || lobby?.phase === 'closed'
  const key = hasEnded || student.studentId.value !== null ? game.token() : null
  useEffect(() => {
    if (key === null) return
    const poller = poll(
      () => fetchOwnWork({ code, key }),
      POLL_INTERVAL_MS,
      ({ value }) => {
        if (hasEnded || value !== null) setOwnWork(value)
        if (!hasEnded && value !== null) poller.stop()
      },
    )
    return poller.stop
  }, [key, hasEnded, student.workVersion.value])
  return ownWork && { code, ownWork: { ...ownWork, round: lobby?.roundNumber ?? ownWork.round } }
}

/** Links to the worksheets. It suggests that of the latest round, unless the student has homework to do instead. */
export function OwnSheetLinks({ code, work }: { code: string; work: SeatWork | null }) {
  const hasHomework = exercisesDue(work?.ownWork.exercises ?? [], Date.now()).length > 0
  return <ClassSheetLinks code={code} mission={hasHomework ? null : undefined} />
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
export function ClassEnded({ game, work }: { game: StudentSession; work: SeatWork | null }) {
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{texts.ended}</h1>
        {work && <OpenHomeworkList {...work} />}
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
