import { invariantName } from '#shared/describe/invariant-name.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { useTick } from '../../components/hooks/use-tick.ts'
import { RoundClock } from '../../components/round-clock.tsx'
import { classTimeMs } from '../../room/class-time.ts'
import { elapsedMsAt } from '../../room/lobby-view.ts'
import type { ProjectorConnection } from '../../room/projector-connection.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { texts } from '#text/projector'
import { ClassServiceView } from './class-service.tsx'
import { isLargeClass } from './layout.ts'
import { JoinAddress, Screen } from './screen.tsx'
import { ServedShares } from './served-shares.tsx'

const TICK_MS = 250

interface InPlayProps {
  view: ProjectorView
  link: ProjectorConnection
}

function Timer({ view, link }: InPlayProps) {
  useTick(TICK_MS)
  // Without a connection, the page cannot know whether the round still runs.
  const round = { ...view, paused: view.paused || link.state.value !== 'live', readAtMs: link.readAtMs.value }
  return (
    <span class="projector-timer" role="timer">
      <RoundClock elapsedMs={elapsedMsAt(round, classTimeMs())} durationMs={view.durationMs} />
    </span>
  )
}

const nameOf = ({ isPractice, round }: ProjectorView): string =>
  isPractice ? texts.practice : texts.roundTitle({ n: round })

/** Says that the round is paused, or else what was violated last, or else what the screen shows. */
function describeStatus(view: ProjectorView, mission: Mission | null): string {
  const { paused, service } = view
  if (paused) return `**${texts.paused}**`
  if (service === undefined) return mission?.setup.secretRoles === undefined ? `**${texts.servedSoFar}**` : ''
  const violated = service.streak?.lastViolated ?? null
  if (violated !== null) return texts.service.lastViolated({ invariant: invariantName(mission, violated) })
  return `**${nameOf(view)}**`
}

/** The projector view during a round: its time, and the class's streak or else each cluster's service. */
export function InPlay({ view, link }: InPlayProps) {
  const { service, clusters } = view
  const mission = getMissionIfLoaded(view.mission)
  return (
    <Screen
      class="projector-play"
      title={service && mission ? mission.play.goal : nameOf(view)}
      aside={<Timer view={view} link={link} />}
      footer={
        <>
          <p role="status">
            <Emphasis text={describeStatus(view, mission)} />
          </p>
          <p>
            <JoinAddress code={view.code} />
          </p>
        </>
      }
    >
      {mission?.setup.secretRoles !== undefined ? (
        <p class="projector-secret">{texts.secretRoles}</p>
      ) : service !== undefined ? (
        <ClassServiceView service={service} isLargeClass={isLargeClass(clusters)} />
      ) : (
        // A round that is still being created has nothing to show.
        clusters.some(({ availability }) => availability !== null) && <ServedShares clusters={clusters} />
      )}
    </Screen>
  )
}
