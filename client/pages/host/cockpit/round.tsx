import { useState } from 'preact/hooks'
import { texts } from '../../../texts/cockpit.ts'
import { Bar, extend, step } from '../bar.tsx'
import { catchPacket, nextPacket } from '../faults/caught-bar.tsx'
import type { Caught } from '../faults/caught-bar.tsx'
import { chooseFault } from '../faults/fault-commands.ts'
import { ActiveFaults } from '../faults/faults-active.tsx'
import { Attention } from './clusters/attention.tsx'
import { Judge } from './judge.tsx'
import { useKeys } from './keys.ts'
import { Metrics } from './metrics.tsx'
import type { MenuAt } from './node-menu.tsx'
import { Palette } from '../faults/palette.tsx'
import { seeAs, seeing } from '../state/see-as.ts'
import { selectedCluster } from '../state/session.ts'
import type { InRound } from '../state/session.ts'
import { StageBox } from './stage-box.tsx'
import type { Cutting } from './stage-box.tsx'
import { Tiles } from './clusters/tiles.tsx'

/** The instructor view during a round, whether running or paused. */
export function Round({ session, lobby }: InRound) {
  const [cutting, setCutting] = useState<Cutting>(null)
  const [menu, setMenu] = useState<MenuAt | null>(null)
  const [caught, setCaught] = useState<Caught | null>(null)
  const seen = session.classView.value
  const cluster = selectedCluster(session)
  const select = (index: number): void => {
    if (index < (seen?.clusters.length ?? 0)) {
      session.selected.value = index
      setMenu(null)
      setCutting(null)
      setCaught(null)
    }
  }
  const catchOne = (key: string | null): void => {
    if (cluster === null) return
    if (key === null) session.showNotice(texts.caught.none)
    else void catchPacket(session, cluster, key).then(setCaught)
  }
  useKeys({
    pause: () => {
      void session.command({ kind: lobby.paused ? 'resume' : 'pause' })
    },
    step: () => {
      if (lobby.paused) step(session)
    },
    extend: () => extend(session),
    select,
    turn: by => {
      const count = seen?.clusters.length ?? 0
      if (count > 0) select((session.selected.value + by + count) % count)
    },
    people: () => {
      session.sheet.value = 'people'
    },
    openPoll: () => {
      session.sheet.value = 'ask'
    },
    cut: () => setCutting(now => (now === null ? 'keyboard' : null)),
    mark: () => {
      void session.command({ kind: 'bookmark' })
    },
    catchOne: () => {
      if (cluster !== null) catchOne(nextPacket(cluster))
    },
    eyes: () => {
      if (cluster !== null) {
        seeAs(cluster, seeing.value?.cluster === cluster.cluster ? null : (menu?.node ?? cluster.nodes[0] ?? null))
        setMenu(null)
      }
    },
    escape: () => {
      setCutting(null)
      setCaught(null)
      seeing.value = null
      setMenu(null)
      chooseFault(null)
    },
  })
  return (
    <div class="cockpit">
      <Bar session={session} lobby={lobby} />
      <section class="cockpit-chaos" aria-label={texts.faults.label}>
        <Palette session={session} cluster={cluster} />
        <ActiveFaults session={session} />
      </section>
      <Attention session={session} lobby={lobby} onSelect={select} />
      <main class="cockpit-middle">
        <Tiles session={session} lobby={lobby} onSelect={select} />
        {cluster === null ? (
          <div class="stage-box" />
        ) : (
          <StageBox
            session={session}
            lobby={lobby}
            cluster={cluster}
            cutting={cutting}
            setCutting={setCutting}
            menu={menu}
            setMenu={setMenu}
            caught={caught}
            setCaught={setCaught}
            onCatch={catchOne}
          />
        )}
        {cluster !== null && <Metrics session={session} lobby={lobby} cluster={cluster} />}
      </main>
      <Judge session={session} lobby={lobby} cluster={cluster} />
    </div>
  )
}
