import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { formatClock, formatDuration } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { decodeReason } from '#shared/wire/errors.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { Button, Stage } from '../../../components/index.ts'
import { ReplicaTable } from '../../../components/stage/replica-table.tsx'
import type { LobbyView } from '../../../link/room/connection.ts'
import { formatOffset } from '../../../model/cluster/format-metric.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import type { SceneOptions } from '../../../model/cluster/observer.ts'
import { playSound } from '../../../sound/index.ts'
import type { NodePosition, StageScene } from '../../../stage/scene.ts'
import { texts } from '#text/instructor-view'
import { formatReason } from '../../../link/format-reason.ts'
import { faultName, stageHighlight, startFault } from '../faults/fault-commands.ts'
import { InterceptBar } from '../faults/intercept-bar.tsx'
import type { InterceptedMessage } from '../faults/intercept-bar.tsx'
import { PartitionBar } from '../faults/partition-bar.tsx'
import { upcomingSteps } from '../faults/plan-draft.ts'
import { isAdvanced } from '../state/advanced.ts'
import { subscribeToFacts, subscribeToTicks } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { theme } from '../state/theme.ts'
import { describeIdleSeat } from './headline.tsx'
import { NodeMenu } from './node-menu.tsx'
import type { MenuAnchor } from './node-menu.tsx'

/** Stage height below which only one line of text fits under a node. */
const SHORT_STAGE_PX = 360
const MENU_WIDTH_PX = 452
const MENU_OFFSET_PX = 44

/** What the instructor is doing on the stage: drawing a partition, holding a message or using a node's menu. */
export type StageTool =
  | { kind: 'partition'; byKeyboard: boolean }
  | { kind: 'intercept'; message: InterceptedMessage }
  | { kind: 'node-menu'; anchor: MenuAnchor }

interface ClusterStageProps extends SessionProps {
  mission: Mission
  cluster: ObservedCluster
  /** Whether a panel lies on top of the stage. */
  isCovered: boolean
  tool: StageTool | null
  setTool: (tool: StageTool | null) => void
  onIntercept: (packetKey: string) => void
  onViewNode: (node: string) => void
}

/** Draws the true state of the selected cluster, under a line with its time and its active faults. */
export function ClusterStage(props: ClusterStageProps) {
  const { session, lobby, mission, cluster, isCovered, tool, setTool, onIntercept, onViewNode } = props
  const box = useRef<HTMLDivElement>(null)
  const isShort = useSize(box).height < SHORT_STAGE_PX
  const seats = lobby.clusters[cluster.cluster]?.seats ?? []
  const idle = session.idle.value.filter(item => item.cluster === cluster.cluster)
  const menu = tool?.kind === 'node-menu' ? tool.anchor : null
  const sceneOptions = useMemo(
    (): SceneOptions => ({
      ...describeSeats(cluster, seats, idle, isAdvanced.value),
      selected: menu?.node ?? null,
      isPaused: lobby.paused,
      isCompact: isShort,
    }),
    [cluster, JSON.stringify([seats, idle]), menu?.node, lobby.paused, isShort, isAdvanced.value],
  )
  /** One side of the partition that the dragged line would create if released now. */
  const [draggedSide, setDraggedSide] = useState<readonly string[] | null>(null)
  usePartitionSound(session, cluster)
  const held = tool?.kind === 'intercept' ? tool.message : null
  const currentScene = (): StageScene => ({
    ...withoutCrowdedLabels(
      cluster.observer.sceneAt(cluster.clock.at(performance.now()), cluster.badges, sceneOptions),
    ),
    faultPreview: held === null ? stageHighlight.peek() : { nodes: [], links: [[held.fact.node, held.fact.to]] },
  })
  const close = (): void => setTool(null)
  const startPartition = (side: readonly string[]): void => {
    close()
    void startFault(session, 'partition', { side: [...side] })
  }
  return (
    <div
      class={isShort ? 'stage-box is-short' : 'stage-box'}
      ref={box}
      inert={isCovered}
      onPointerDownCapture={({ target }) => {
        if (menu !== null && target instanceof Element && target.closest('.node-menu') === null) close()
      }}
    >
      <div class="stage-head" inert={tool !== null && menu === null}>
        <StageStatus session={session} lobby={lobby} cluster={cluster} />
        <StopFaultsButton session={session} lobby={lobby} />
      </div>
      <div class="stage-body">
        <ReplicaTable mission={mission} nodes={cluster.nodes} badges={cluster.badges} />
        <Stage
          theme={theme.value}
          label={texts.stage.truth({ cluster: cluster.name })}
          isDrawingPartition={tool?.kind === 'partition'}
          scene={currentScene}
          onPick={(target, point) => {
            if (target.kind === 'message') onIntercept(target.key)
            if (target.kind === 'node')
              setTool({ kind: 'node-menu', anchor: computeMenuAnchor(target.node, { ...point, r: 0 }, box.current) })
          }}
          onPreviewPartition={sides => setDraggedSide(sides === null ? null : smallerSide(sides))}
          onDrawPartition={sides =>
            sides === null ? session.showNotice(texts.cut.separatesNothing) : startPartition(smallerSide(sides))
          }
        />
      </div>
      {tool?.kind === 'partition' && (
        <PartitionBar
          cluster={cluster}
          clusterCount={session.classView.value?.clusters.length ?? 1}
          byKeyboard={tool.byKeyboard}
          draggedSide={draggedSide}
          onPartition={startPartition}
          onCancel={close}
        />
      )}
      {held !== null && (
        <InterceptBar
          key={`${held.fact.n}.${held.duplicateIndex}`}
          session={session}
          cluster={cluster}
          intercepted={held}
          onDone={close}
        />
      )}
      {menu !== null && (
        <NodeMenu
          key={menu.node}
          session={session}
          cluster={cluster}
          anchor={menu}
          seat={seats.find(item => item.node === menu.node) ?? null}
          onViewNode={() => onViewNode(menu.node)}
          onDone={close}
        />
      )}
    </div>
  )
}

/** Names the cluster, its time and its active faults. A partition has its own label on the stage. */
function StageStatus({ session, lobby, cluster }: SessionProps & { cluster: ObservedCluster }) {
  subscribeToTicks(session)
  subscribeToFacts(session)
  const nowMs = cluster.clock.at(performance.now())
  const faults = cluster.observer.faultsAt(nowMs).filter(({ type }) => type !== 'partition')
  return (
    <p class="stage-status">
      <span>
        <b>{cluster.name},</b> {/* A single step can be as short as a millisecond. */}
        <time class="stage-clock">
          {formatClock(nowMs, lobby.paused && isAdvanced.value ? 'mm:ss.ttt' : 'm:ss')}
        </time>{' '}
        {texts.stage.intoRound}
      </span>
      {lobby.paused && <b>{describePause(lobby.pauseReason)}</b>}
      {faults.toReversed().map(({ id, type, endsAtMs }) => (
        <span key={id} class="stage-fault">
          <b>{faultName(type)}</b>{' '}
          {endsAtMs === null
            ? texts.stage.untilHealed
            : texts.stage.endsIn({ clock: formatDuration(endsAtMs - nowMs) })}
        </span>
      ))}
    </p>
  )
}

/** Ends the faults and cancels the fault plans of all clusters. Absent while no fault is active or preset. */
function StopFaultsButton({ session, lobby }: SessionProps) {
  subscribeToTicks(session)
  subscribeToFacts(session)
  const hasFaults = session.classView.value?.clusters.some(
    cluster =>
      cluster.observer.faultsAt(cluster.clock.at(performance.now())).length > 0 ||
      upcomingSteps(cluster, lobby.durationMs).length > 0,
  )
  return hasFaults === true ? (
    <Button icon="halt" onClick={() => void session.command({ kind: 'halt', cluster: null })}>
      {texts.faults.stopAll}
    </Button>
  ) : null
}

/** More partition labels than this would cover the nodes. The fault list still describes them all. */
const LABELLED_PARTITIONS_MAX = 2

const withoutCrowdedLabels = (scene: StageScene): StageScene =>
  scene.partitions.filter(({ label }) => label !== '').length > LABELLED_PARTITIONS_MAX
    ? { ...scene, partitions: scene.partitions.map(partition => ({ ...partition, label: '', sublabel: '' })) }
    : scene

/** Returns the smaller side, which counts as the isolated one. */
const smallerSide = ([first, second]: readonly [readonly string[], readonly string[]]): readonly string[] =>
  first.length <= second.length ? first : second

/** Plays a sound when a new partition starts in the selected cluster. */
function usePartitionSound(session: InstructorSession, cluster: ObservedCluster): void {
  subscribeToTicks(session)
  const partitionCount = cluster.observer.partitionSpans.length
  const previous = useRef({ cluster, partitionCount })
  useEffect(() => {
    if (previous.current.cluster === cluster && partitionCount > previous.current.partitionCount) playSound('tear')
    previous.current = { cluster, partitionCount }
  }, [cluster, partitionCount])
}

/** Places a node's menu to its right, or to its left if it does not fit. */
function computeMenuAnchor(node: string, spot: NodePosition | null, box: HTMLElement | null): MenuAnchor {
  const width = box?.clientWidth ?? 0
  const { x, y } = spot ?? { x: 0, y: 0 }
  const fits = x + MENU_OFFSET_PX + MENU_WIDTH_PX <= width
  return { node, x: fits ? x + MENU_OFFSET_PX : x - MENU_OFFSET_PX - MENU_WIDTH_PX, y }
}

/** Returns the labels of the seats. A node's clock is named if a fault has skewed it, or if `showsAllClocks`. */
function describeSeats(
  cluster: ObservedCluster,
  seats: LobbyView['clusters'][number]['seats'],
  idle: readonly IdleSeat[],
  showsAllClocks: boolean,
): SceneOptions {
  return {
    nameOf: seat => seats[seat]?.name || null,
    students: seat => seats[seat]?.playedBy === 'student',
    idleText: seat => {
      const idleEntry = idle.find(idleSeat => idleSeat.seat === seat)
      return idleEntry === undefined ? null : describeIdleSeat(idleEntry)
    },
    lastActionMs: seat =>
      seats[seat]?.playedBy === 'student' || idle.some(idleEntry => idleEntry.seat === seat)
        ? (cluster.lastActionMs(cluster.nodes[seat] ?? '') ?? 0)
        : null,
    note: (seat, nowMs) => {
      const node = cluster.nodes[seat] ?? ''
      const isSkewed = cluster.observer.skewMs(node, nowMs) !== 0
      if (!isSkewed && !showsAllClocks) return null
      return texts.stage.clock({ offset: formatOffset(cluster.observer.offsetMs(node, nowMs)), bent: isSkewed })
    },
  }
}

function describePause(encodedReason: string): string {
  const reason = decodeReason(encodedReason)
  return reason === null ? texts.stage.paused : formatReason(reason)
}
