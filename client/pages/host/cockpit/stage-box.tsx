import { useEffect, useRef, useState } from 'preact/hooks'
import { Button, Icon, Stage } from '../../../components/index.ts'
import { HeldTable } from '../../../components/stage/held-table.tsx'
import { PacketLegend } from '../../../components/stage/packet-legend.tsx'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { Look } from '../../../model/cluster/observer.ts'
import { offsetText } from '../../../model/cluster/figure-words.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { play } from '../../../sound/index.ts'
import type { Spot, StageScene } from '../../../stage/scene.ts'
import { texts } from '../../../texts/cockpit.ts'
import { translateServerText } from '../../../texts/said.ts'
import { aim, startFault } from '../faults/fault-commands.ts'
import { CaughtBar } from '../faults/caught-bar.tsx'
import type { Caught } from '../faults/caught-bar.tsx'
import { CutBar } from '../faults/cut-bar.tsx'
import { describeIdleSeat } from './clusters/attention.tsx'
import { NodeMenu } from './node-menu.tsx'
import type { MenuAt } from './node-menu.tsx'
import { clockOf, knownTo, lookEveryMs, seeAs, seeing, seenScene } from '../state/see-as.ts'
import type { Eyes } from '../state/see-as.ts'
import { followTime } from '../state/session.ts'
import type { InRound, Session } from '../state/session.ts'
import { theme } from '../state/theme.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import { formatClock } from '#shared/i18n/format.ts'

/** Stage height below which only one line of text fits under a node. */
const stageHeightShort = 440
const menuWidthPx = 452
const menuOffPx = 44

/** How the instructor began drawing a partition, or null if none is being drawn. */
export type Cutting = 'pointer' | 'keyboard' | null
export interface StageBoxProps extends InRound {
  cluster: ClusterSeen
  cutting: Cutting
  setCutting: (cutting: Cutting) => void
  menu: MenuAt | null
  setMenu: (menu: MenuAt | null) => void
  /** The message that the instructor has intercepted. */
  caught: Caught | null
  setCaught: (caught: Caught | null) => void
  onCatch: (key: string) => void
}

/** Draws the selected cluster, either in its true state or as one of its nodes knows it. */
export function StageBox(props: StageBoxProps) {
  const { session, lobby, cluster, cutting, setCutting, menu, setMenu, caught, setCaught, onCatch } = props
  const box = useRef<HTMLDivElement>(null)
  const look = useRef<{ key: string; look: Look }>({ key: '', look: {} })
  const seats = lobby.clusters[cluster.cluster]?.seats ?? []
  const short = useShort(box)
  const eyes = seeing.value?.cluster === cluster.cluster ? seeing.value : null
  const idle = session.idle.value.filter(one => one.cluster === cluster.cluster)
  const key = JSON.stringify([cluster.cluster, seats, menu?.node ?? null, lobby.paused, short, idle])
  if (look.current.key !== key)
    look.current = { key, look: { ...lookAt(seats, menu?.node ?? null, lobby.paused, cluster, idle), short } }
  /** One side of the partition that the dragged line would create if released now. */
  const [drawn, setDrawn] = useState<readonly string[] | null>(null)
  useLooking(session, eyes)
  useTearing(session, cluster)
  const sceneNow = (): StageScene => {
    const nowMs = cluster.clock.at(performance.now())
    const mission = session.mission()
    const known = eyes === null ? null : knownTo(eyes)
    return eyes !== null && known !== null && mission !== null
      ? seenScene(
          cluster,
          eyes,
          known,
          mission,
          nowMs,
          node => seats.find(one => one.node === node)?.playedBy !== 'student',
        )
      : {
          ...uncrowded(cluster.above.sceneAt(nowMs, cluster.badges, look.current.look)),
          aim: caught === null ? aim.peek() : { nodes: [], links: [[caught.fact.node, caught.fact.to]] },
        }
  }
  const cut = (side: readonly string[]): void => {
    setCutting(null)
    void startFault(session, 'partition', { side: [...side] })
  }
  return (
    <div
      class={`stage-box ${eyes === null ? '' : 'is-eyes'}`}
      ref={box}
      onPointerDownCapture={event => {
        if (event.target instanceof Element && event.target.closest('.node-menu') === null) setMenu(null)
      }}
    >
      {eyes === null && <HeldTable missionId={lobby.missionId} nodes={cluster.nodes} badges={cluster.badges} />}
      <Stage
        theme={theme.value}
        label={eyes === null ? texts.stage.truth(cluster.name) : texts.eyes.seen(eyes.node)}
        cutDrawing={cutting !== null}
        scene={sceneNow}
        onPick={(node, spot) => setMenu(menu?.node === node ? null : besideNode(node, spot, box.current))}
        onCatch={key => {
          if (eyes === null) onCatch(key)
        }}
        onAimCut={sides => setDrawn(sides === null ? null : smaller(sides))}
        onDrawCut={sides => cut(smaller(sides))}
      />
      {eyes !== null && <i class="stage-veil" key={eyes.node} />}
      <div class="stage-head">
        <div class="stage-left">
          <Clock cluster={cluster} eyes={eyes} />
          {eyes === null ? (
            <span>{texts.stage.truth(cluster.name)}</span>
          ) : (
            <b class="stage-eyes" role="status">
              {knownTo(eyes) === null ? texts.eyes.waiting(eyes.node) : texts.eyes.seen(eyes.node)}
              <small>{texts.eyes.description(eyes.node)}</small>
            </b>
          )}
          {lobby.paused && <b>{lobby.whyPaused === '' ? texts.stage.paused : translateServerText(lobby.whyPaused)}</b>}
        </div>
        <div class="stage-right">
          <Button
            icon="cut"
            pressed={cutting !== null}
            onClick={() => {
              setMenu(null)
              setCutting(cutting === null ? 'pointer' : null)
            }}
          >
            {cutting === null ? texts.cut.button : texts.cut.now}
          </Button>
          <SeeAs cluster={cluster} eyes={eyes} />
        </div>
      </div>
      {cutting !== null ? (
        <CutBar
          cluster={cluster}
          clusters={session.classView.value?.clusters.length ?? 1}
          byKeyboard={cutting === 'keyboard'}
          drawn={drawn}
          onCut={cut}
        />
      ) : caught !== null ? (
        <CaughtBar
          key={`${caught.fact.n}.${caught.copy}`}
          session={session}
          cluster={cluster}
          caught={caught}
          onDone={() => setCaught(null)}
        />
      ) : (
        <div class="stage-foot">
          <span class="stage-keys">{texts.stage.keys}</span>
          <span class="stage-legend">
            <PacketLegend mission={session.mission()} />
          </span>
        </div>
      )}
      {menu !== null && (
        <NodeMenu
          key={menu.node}
          session={session}
          cluster={cluster}
          at={menu}
          seat={seats.find(one => one.node === menu.node) ?? null}
          onDone={() => setMenu(null)}
        />
      )}
    </div>
  )
}

/** More partition labels than this would cover the nodes. The fault list still describes them all. */
const LABELLED_PARTITIONS_MAX = 2

const uncrowded = (scene: StageScene): StageScene =>
  scene.cuts.filter(({ label }) => label !== '').length > LABELLED_PARTITIONS_MAX
    ? { ...scene, cuts: scene.cuts.map(cut => ({ ...cut, label: '', sublabel: '' })) }
    : scene

/** Returns the smaller side, which counts as the isolated one. */
const smaller = ([one, other]: readonly [readonly string[], readonly string[]]): readonly string[] =>
  one.length <= other.length ? one : other

/** Returns true if the stage has room for only one line of text under a node. */
function useShort(box: { current: HTMLDivElement | null }): boolean {
  const [short, setShort] = useState(false)
  useEffect(() => {
    const element = box.current
    if (element === null) return
    const observer = new ResizeObserver(() => setShort(element.clientHeight < stageHeightShort))
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return short
}

/** Polls the server for the state of the node being viewed. */
function useLooking(session: Session, eyes: Eyes | null): void {
  useEffect(() => {
    if (eyes === null) return
    const look = (): void => session.link.look(eyes.cluster, eyes.seat)
    look()
    const timer = setInterval(look, lookEveryMs)
    return () => clearInterval(timer)
  }, [eyes?.cluster, eyes?.seat])
}

/** Plays a sound when a new partition starts in the selected cluster. */
function useTearing(session: Session, cluster: ClusterSeen): void {
  followTime(session)
  const cuts = cluster.above.cutSpans.length
  const heard = useRef({ cluster, cuts })
  useEffect(() => {
    if (heard.current.cluster === cluster && cuts > heard.current.cuts) play('tear')
    heard.current = { cluster, cuts }
  }, [cluster, cuts])
}

/** Places a node's menu to its right, or to its left if it does not fit. */
function besideNode(node: string, spot: Spot | null, box: HTMLElement | null): MenuAt {
  const width = box?.clientWidth ?? 0
  const { x, y } = spot ?? { x: 0, y: 0 }
  const fits = x + menuOffPx + menuWidthPx <= width
  return { node, x: fits ? x + menuOffPx : x - menuOffPx - menuWidthPx, y }
}

/** Selects between the true state and the view of one node. */
function SeeAs({ cluster, eyes }: { cluster: ClusterSeen; eyes: Eyes | null }) {
  return (
    <label class="see-as">
      <Icon name="eye" sizePx={18} />
      <span class="sr-only">{texts.eyes.button}</span>
      <select value={eyes?.node ?? ''} onChange={event => seeAs(cluster, event.currentTarget.value)}>
        <option value="">{eyes === null ? texts.eyes.button : texts.eyes.truth}</option>
        {cluster.nodes.map(node => (
          <option key={node} value={node}>
            {texts.eyes.as(node)}
          </option>
        ))}
      </select>
    </label>
  )
}

function lookAt(
  seats: LobbyView['clusters'][number]['seats'],
  selected: string | null,
  still: boolean,
  cluster: ClusterSeen,
  idle: readonly IdleSeat[],
): Look {
  return {
    selected,
    still,
    names: seat => seats[seat]?.name || null,
    students: seat => seats[seat]?.playedBy === 'student',
    idle: seat => {
      const one = idle.find(each => each.seat === seat)
      return one === undefined ? null : describeIdleSeat(one)
    },
    acted: seat =>
      seats[seat]?.playedBy === 'student' || idle.some(one => one.seat === seat)
        ? (cluster.actedMs(cluster.nodes[seat] ?? '') ?? 0)
        : null,
    note: (seat, nowMs) => {
      const node = cluster.nodes[seat] ?? ''
      return texts.stage.clock(offsetText(cluster.above.offsetMs(node, nowMs)), cluster.above.bentMs(node, nowMs) !== 0)
    },
  }
}

/**
 * Shows true time, or the viewed node's clock, in tenths of a second. Writes to the DOM directly to avoid re-rendering.
 */
function Clock({ cluster, eyes }: { cluster: ClusterSeen; eyes: Eyes | null }) {
  const place = useRef<HTMLTimeElement>(null)
  useEffect(() => {
    const write = (): void => {
      const nowMs = cluster.clock.at(performance.now())
      const known = eyes === null ? null : knownTo(eyes)
      if (place.current)
        place.current.textContent = formatClock(
          eyes !== null && known !== null ? clockOf(cluster, eyes, known, nowMs) : nowMs,
        )
    }
    write()
    const timer = setInterval(write, 100)
    return () => clearInterval(timer)
  }, [cluster, eyes])
  return <time class="mono stage-clock" ref={place} />
}
