import { formatSafety } from '#shared/describe/results.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import type { ProjectorCluster, ProjectorView } from '#shared/wire/messages.ts'
import { useTick } from '../../components/hooks/use-tick.ts'
import { Stars } from '../../components/stars.tsx'
import type { ProjectorConnection } from '../../link/room/projector-connection.ts'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { texts } from '#text/projector'
import { percentServed } from './chart-layout.ts'
import { JoinAddress, Screen } from './screen.tsx'

const TICK_MS = 250
const COLUMNS_MAX = 4

/** Returns the round's remaining wall-clock time, extrapolated since the last update from the server. */
function remainingMs(view: ProjectorView, link: ProjectorConnection): number {
  const isRunning = !view.paused && link.state.value === 'live'
  const sinceUpdateMs = isRunning ? performance.now() - link.readAtMs.value : 0
  return Math.max(0, (view.durationMs - view.elapsedMs) / view.speed - sinceUpdateMs)
}

/** Shows the share of clients that a cluster has served. It has a result only if the instructor made scores live. */
export function ServedShare({ name, availability, result }: ProjectorCluster) {
  const percent = availability === null || availability.ended === 0 ? null : percentServed(availability)
  return (
    <li>
      <h2>{name}</h2>
      <b>{percent === null ? '–' : texts.percent({ percent })}</b>
      <i style={{ '--share': `${percent ?? 0}%` }} />
      {result !== null && (
        <p>
          <Stars stars={result.stars} /> {formatSafety(result.safety)}
        </p>
      )}
    </li>
  )
}

/** The projector view during a round. It shows no faults or violations, which the students must not learn from it. */
export function InPlay({ view, link }: { view: ProjectorView; link: ProjectorConnection }) {
  useTick(TICK_MS)
  const hasSecretRoles = getMissionIfLoaded(view.mission)?.setup.secretRoles !== undefined
  const rows = Math.max(1, Math.ceil(view.clusters.length / COLUMNS_MAX))
  return (
    <Screen
      class="projector-play"
      title={view.isPractice ? texts.practice : texts.roundTitle({ n: view.round })}
      aside={<time class="projector-timer">{formatDuration(remainingMs(view, link))}</time>}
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
      ) : (
        <ul style={{ '--rows': rows, '--columns': Math.max(1, Math.ceil(view.clusters.length / rows)) }}>
          {view.clusters.map(cluster => (
            <ServedShare key={cluster.name} {...cluster} />
          ))}
        </ul>
      )}
    </Screen>
  )
}
