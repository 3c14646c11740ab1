import { useEffect } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { formatClassCode } from '../../components/class/code-boxes.tsx'
import { NodeGlyph, PacketGlyph } from '../../components/stage/glyphs.tsx'
import { Icon } from '../../components/icon.tsx'
import { PartitionGlyph } from '../../components/stage/partition-glyph.tsx'
import type { IconName } from '../../components/icon.tsx'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { ClusterRoster } from './cluster-roster.tsx'
import { TableForm } from './table-form.tsx'
import { OwnRounds, OwnSheetLinks } from './own-rounds.tsx'
import type { SeatWork } from './own-rounds.tsx'
import { OpenHomeworkList } from '../../components/homework/open-homework.tsx'
import { DisconnectedBanner, PlayTopBar } from '../../screens/round/top-bar.tsx'
import { CoachButton } from '../../screens/coach/use-coach.tsx'
import type { CoachControl } from '../../screens/coach/use-coach.tsx'
import { preload } from '../../link/loader/lazy-import.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import type { LobbyView } from '../../link/room/lobby-view.ts'

const STAGE_PRELOAD_DELAY_MS = 1_500

/** Preloads the large stage bundle while the student reads. */
export function usePreloadStage(): void {
  useEffect(() => {
    const timer = setTimeout(
      () => void preload(() => import('../../stage/board/mount-board.ts')),
      STAGE_PRELOAD_DELAY_MS,
    )
    return () => clearTimeout(timer)
  }, [])
}

function NodeCallout({ name, icon, corner }: { name: keyof typeof texts.parts; icon: IconName; corner: string }) {
  const [title, note] = texts.parts[name]
  return (
    <div class={`meet-part meet-${corner}`}>
      <b>
        <Icon name={icon} /> {title}
      </b>
      <span>{note}</span>
    </div>
  )
}

const lostMessageClearings = [{ x: 0.2, y: 0.5, radius: 1.1 }]
const timeoutClearings = [{ x: 0.5, y: 0.45, radius: 0.75 }]
const partitionClearings = [{ x: 0.5, y: 0.5, radius: 2.4 }]
const ownNodeClearings = [{ x: 0.5, y: 0.54, radius: 0.98 }]

const pictures = [
  () => (
    <FogPanel clearings={lostMessageClearings}>
      <div class="three-row">
        <NodeGlyph glyph="C" isOwn sizePx={76} />
        <PacketGlyph family="ask" sizePx={24} />
      </div>
    </FogPanel>
  ),
  () => (
    <FogPanel clearings={timeoutClearings}>
      <div class="three-row">
        <NodeGlyph glyph="A" ring={{ fraction: 0.3 }} sizePx={92} />
      </div>
    </FogPanel>
  ),
  () => (
    <FogPanel clearings={partitionClearings}>
      <div class="three-row">
        <NodeGlyph glyph="A" fill="full" isLeader sizePx={76} />
        <PartitionGlyph heightPx={110} />
        <NodeGlyph glyph="D" fill="full" isLeader sizePx={76} />
      </div>
    </FogPanel>
  ),
]

function KeyIdeas() {
  return (
    <>
      <h2>{texts.threeTitle}</h2>
      <p class="quiet">{texts.threeNote}</p>
      {texts.three.map(([title, note], index) => (
        <div class="three-frame">
          <div class="three-picture" aria-hidden="true">
            {pictures[index]?.()}
          </div>
          <div>
            <h3>{title}</h3>
            <p>{note}</p>
          </div>
        </div>
      ))}
    </>
  )
}

interface LobbyProps {
  game: StudentSession
  lobby: LobbyView
  coach: CoachControl
  work: SeatWork | null
}

/**
 * The waiting screen: the coach's button, an introduction to the student's node, and three key ideas or the rounds
 * played so far.
 */
export function Lobby({ game, lobby, coach, work }: LobbyProps) {
  usePreloadStage()
  const place = game.seating.value
  const mission = getMissionIfLoaded(lobby.missionId)
  return (
    <div class="play">
      <PlayTopBar game={game}>
        <span>
          {texts.classCode} <b class="mono">{formatClassCode(lobby.code)}</b>
        </span>
        <span class="class-title">{lobby.title}</span>
        <b>{texts.here({ count: lobby.here })}</b>
      </PlayTopBar>
      <main class="lobby">
        <section class="meet">
          <FogPanel clearings={ownNodeClearings}>
            <div class="meet-head">
              <h1>
                <span>{texts[lobby.isBetweenLessons ? 'betweenLessons' : 'meet']({ name: game.name.value })}</span>
                {place === null ? texts.noSeat : texts.youAre({ node: place.node })}
              </h1>
              <TableForm game={game} />
            </div>
            <div class="meet-node">
              <NodeGlyph
                glyph={place?.node ?? '?'}
                isOwn
                ring={{ fraction: 0.75 }}
                sizePx={300}
                label={place === null ? texts.noSeat : texts.youAre({ node: place.node })}
              />
            </div>
            <NodeCallout name="memory" icon="memory" corner="nw" />
            <NodeCallout name="clock" icon="clock" corner="ne" />
            <NodeCallout name="disk" icon="disk" corner="sw" />
            <NodeCallout name="inbox" icon="eye" corner="se" />
          </FogPanel>
        </section>
        <section class="three">
          <ErrorBoundary>{work && <OpenHomeworkList {...work} />}</ErrorBoundary>
          <CoachButton coach={coach} />
          {lobby.roundNumber === 0 ? (
            <ErrorBoundary>
              <KeyIdeas />
            </ErrorBoundary>
          ) : (
            <ErrorBoundary>
              <OwnRounds game={game}>
                <KeyIdeas />
              </OwnRounds>
            </ErrorBoundary>
          )}
          {lobby.roundNumber > 0 && <OwnSheetLinks code={game.code} work={work} />}
          {mission && !lobby.isBetweenLessons && (
            <p class="three-mission">
              {texts.nextMission}: <b>{topicHeading(mission.id).name}</b>
            </p>
          )}
        </section>
      </main>
      <ClusterRoster game={game} note={place === null ? texts.formsClusters : texts.instructorStarts} />
      <DisconnectedBanner game={game} />
    </div>
  )
}
