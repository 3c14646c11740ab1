import { useState } from 'preact/hooks'
import { texts } from '../../../texts/instructor-view.ts'
import { RoundBar, extendRound, stepToNextEvent } from '../round-bar.tsx'
import { interceptPacket, findNextPacketKey } from '../faults/intercept-bar.tsx'
import type { InterceptedMessage } from '../faults/intercept-bar.tsx'
import { selectFault } from '../faults/fault-commands.ts'
import { ActiveFaults } from '../faults/active-faults.tsx'
import { AttentionBar } from './clusters/attention.tsx'
import { InvariantsPanel } from './invariants-panel.tsx'
import { useRoundShortcuts } from './shortcuts.ts'
import { MetricsPanel } from './metrics-panel.tsx'
import type { MenuAnchor } from './node-menu.tsx'
import { FaultPalette } from '../faults/palette.tsx'
import { viewAsNode, activeViewpoint } from '../state/node-view.ts'
import { selectedCluster } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { ClusterStage } from './cluster-stage.tsx'
import type { PartitionMode } from './cluster-stage.tsx'
import { ClusterTiles } from './clusters/tiles.tsx'

/** The instructor view during a round, whether running or paused. */
export function RoundView({ session, lobby }: SessionProps) {
  const [partitionMode, setPartitionMode] = useState<PartitionMode>(null)
  const [menu, setMenu] = useState<MenuAnchor | null>(null)
  const [intercepted, setIntercepted] = useState<InterceptedMessage | null>(null)
  const classView = session.classView.value
  const cluster = selectedCluster(session)
  const select = (index: number): void => {
    if (index < (classView?.clusters.length ?? 0)) {
      session.selected.value = index
      setMenu(null)
      setPartitionMode(null)
      setIntercepted(null)
    }
  }
  const intercept = (key: string | null): void => {
    if (cluster === null) return
    if (key === null) session.showNotice(texts.caught.none)
    else void interceptPacket(session, cluster, key).then(setIntercepted)
  }
  useRoundShortcuts({
    pause: () => {
      void session.command({ kind: lobby.paused ? 'resume' : 'pause' })
    },
    step: () => {
      if (lobby.paused) stepToNextEvent(session)
    },
    extend: () => extendRound(session),
    select,
    cycleCluster: direction => {
      const count = classView?.clusters.length ?? 0
      if (count > 0) select((session.selected.value + direction + count) % count)
    },
    openRoster: () => {
      session.sheet.value = 'people'
    },
    openPoll: () => {
      session.sheet.value = 'ask'
    },
    togglePartitionMode: () => setPartitionMode(mode => (mode === null ? 'keyboard' : null)),
    bookmark: () => {
      void session.command({ kind: 'bookmark' })
    },
    interceptMessage: () => {
      if (cluster !== null) intercept(findNextPacketKey(cluster))
    },
    toggleNodeView: () => {
      if (cluster !== null) {
        viewAsNode(
          cluster,
          activeViewpoint.value?.cluster === cluster.cluster ? null : (menu?.node ?? cluster.nodes[0] ?? null),
        )
        setMenu(null)
      }
    },
    escape: () => {
      setPartitionMode(null)
      setIntercepted(null)
      activeViewpoint.value = null
      setMenu(null)
      selectFault(null)
    },
  })
  return (
    <div class="instructor-view">
      <RoundBar session={session} lobby={lobby} />
      <section class="instructor-view-chaos" aria-label={texts.faults.label}>
        <FaultPalette session={session} cluster={cluster} />
        <ActiveFaults session={session} />
      </section>
      <AttentionBar session={session} lobby={lobby} onSelect={select} />
      <main class="instructor-view-middle">
        <ClusterTiles session={session} lobby={lobby} onSelect={select} />
        {cluster === null ? (
          <div class="stage-box" />
        ) : (
          <ClusterStage
            session={session}
            lobby={lobby}
            cluster={cluster}
            partitionMode={partitionMode}
            setPartitionMode={setPartitionMode}
            menu={menu}
            setMenu={setMenu}
            intercepted={intercepted}
            setIntercepted={setIntercepted}
            onIntercept={intercept}
          />
        )}
        {cluster !== null && <MetricsPanel session={session} lobby={lobby} cluster={cluster} />}
      </main>
      <InvariantsPanel session={session} lobby={lobby} cluster={cluster} />
    </div>
  )
}
