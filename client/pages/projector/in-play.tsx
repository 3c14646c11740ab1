import { formatDuration } from '#shared/i18n/format.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { useTick } from '../../components/hooks/use-tick.ts'
import type { ProjectorConnection } from '../../room/projector-connection.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { texts } from '#text/projector'
import { JoinAddress, Screen } from './screen.tsx'
import { ServedShares } from './served-shares.tsx'

const TICK_MS = 250

/** Returns the round's remaining wall-clock time, extrapolated since the last update from the server. */
function remainingMs(view: ProjectorView, link: ProjectorConnection): number {
  const isRunning = !view.paused && link.state.value === 'live'
  const sinceUpdateMs = isRunning ? performance.now() - link.readAtMs.value : 0
  return Math.max(0, (view.durationMs - view.elapsedMs) / view.speed - sinceUpdateMs)
}

interface InPlayProps {
  view: ProjectorView
  link: ProjectorConnection
}

function Timer({ view, link }: InPlayProps) {
  useTick(TICK_MS)
  return <time class="projector-timer">{formatDuration(remainingMs(view, link))}</time>
}

/** The projector view during a round: the time left, the running faults, and the clients served. */
export function InPlay({ view, link }: InPlayProps) {
  // Imported on demand, because it needs the definitions of all faults.
  const module = useLoaded(() => import('./running-faults.tsx'), [])
  const mission = getMissionIfLoaded(view.mission)
  const hasSecretRoles = mission?.setup.secretRoles !== undefined
  const showsFaults = view.clusters.some(({ faults }) => faults !== undefined)
  return (
    <Screen
      class="projector-play"
      title={view.isPractice ? texts.practice : texts.roundTitle({ n: view.round })}
      aside={<Timer view={view} link={link} />}
      footer={
        <>
          <b role="status">{view.paused ? texts.paused : !hasSecretRoles && texts.servedSoFar}</b>
          <p>
            <JoinAddress code={view.code} />
          </p>
        </>
      }
    >
      {hasSecretRoles ? (
        <p class="projector-secret">{texts.secretRoles}</p>
      ) : showsFaults && mission && module ? (
        <module.RunningFaults mission={mission} clusters={view.clusters} />
      ) : (
        <ServedShares clusters={view.clusters} />
      )}
    </Screen>
  )
}
