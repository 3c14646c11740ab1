import { useEffect, useState } from 'preact/hooks'
import { fetchClassSummary } from '../../link/api/classes.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { texts as joinTexts } from '#text/join'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { CoachButton } from '../../screens/coach/use-coach.tsx'
import type { CoachControl } from '../../screens/coach/use-coach.tsx'
import { usePreloadStage } from './lobby.tsx'
import { DisconnectedBanner, PlayTopBar } from '../../screens/round/top-bar.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { NewTabLink } from '../../components/index.ts'

const noClearings = [] as const

/** Opens solo practice in a new tab, so that this tab stays in the class. */
export function SoloLink() {
  return (
    <p>
      <NewTabLink class="link" href={pathTo('/course')}>
        {joinTexts.solo}
      </NewTabLink>{' '}
      <span class="quiet">{texts.soloNote}</span>
    </p>
  )
}

/** How often a student who was refused a seat asks whether the round is over. */
const ROUND_CHECK_INTERVAL_MS = 5_000

/** If a round is being played, says that the student will join when it ends, and then reloads the page to do so. */
export function JoinAfterRound({ code }: { code: string }) {
  const [isWaiting, setIsWaiting] = useState(false)
  useEffect(() => {
    const check = async (): Promise<void> => {
      // After a failed request, the next check tries again.
      const summary = await fetchClassSummary(code).catch(() => null)
      if (summary?.phase === 'round') setIsWaiting(true)
      else if (summary !== null && isWaiting) location.reload()
    }
    void check()
    const timer = setInterval(() => void check(), ROUND_CHECK_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [code, isWaiting])
  return <p role="status">{isWaiting && texts.joinsAfterRound}</p>
}

/** The screen for a student when all seats of the round are taken. Offers practice until the next round. */
export function NoSeatScreen({ game, coach }: { game: StudentSession; coach: CoachControl }) {
  usePreloadStage()
  return (
    <div class="play">
      <PlayTopBar game={game} />
      <FogPanel key={game.theme.value} clearings={noClearings}>
        <main class="play-refused">
          <h1>{texts.noSeatNow}</h1>
          <p>{texts.meanwhile}</p>
          <CoachButton coach={coach} />
          <SoloLink />
        </main>
      </FogPanel>
      <DisconnectedBanner game={game} />
    </div>
  )
}
