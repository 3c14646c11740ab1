import { useMemo, useRef } from 'preact/hooks'
import { NodeGlyph, QrCode, Wordmark, formatClassCode } from '../../components/index.ts'
import { stripProtocol, joinUrl, getJoinBaseUrl, publicLinkStatus } from '../../api/origins.ts'
import type { ProjectorCluster, ProjectorView } from '#shared/wire/messages.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { texts } from '#text/projector'
import { isLargeClass, layOutGrid, layOutRing } from './layout.ts'
import type { GridCell } from './layout.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { AddressNotice } from '../../components/class/address-notice.tsx'

/**
 * The projector view before the first round: the class code, as large as possible, and the occupied seats without
 * names. It asks for table numbers until a briefing fixes the seats, if the lesson has rounds.
 */
export function ProjectorLobby({ view }: { view: ProjectorView }) {
  const seats = sumBy(view.clusters, ({ seats: clusterSeats }) => clusterSeats.length)
  const here = view.connectedCount
  return (
    <main class="projector projector-lobby">
      <header class="projector-head">
        <Wordmark sizePx={44} />
        <span>{view.title}</span>
      </header>
      <section class="projector-join">
        <div>
          <p>
            <Emphasis text={texts.open({ hostname: stripProtocol(getJoinBaseUrl()) })} />
          </p>
          <h1 class="projector-code-letters mono" aria-label={[...view.code].join(' ')}>
            {formatClassCode(view.code)}
          </h1>
          <AddressNotice use="class" />
        </div>
        <QrCode text={joinUrl(view.code)} sizePx={264} label={joinUrl(view.code)} />
      </section>
      {view.phase === 'lobby' && !view.isShortLesson && (
        <p class="projector-tables">
          <Emphasis text={texts.tables} />
        </p>
      )}
      {isLargeClass(view.clusters) ? <SeatDots clusters={view.clusters} /> : <SeatRings clusters={view.clusters} />}
      <footer class="projector-count-line">
        <p role="status">
          <Emphasis text={here <= seats ? texts.here({ here, seats }) : texts.hereBeyondSeats({ here })} />
        </p>
        <p>
          {view.joinsWith === 'real-name' && publicLinkStatus.value?.link?.isPermanent === false
            ? texts.realNameOnly
            : texts.joinsWith[view.joinsWith]}
        </p>
      </footer>
    </main>
  )
}

/**
 * Radius of the clearing in the fog around a cluster, as a fraction of its cell's shorter side, and the fraction of
 * that radius that is fully clear.
 */
const CLEARING_RADIUS = 0.58
const CLEARING_LIT_FRACTION = 0.5

/** Lays out the clusters in a grid, with fog between them. */
function SeatRings({ clusters }: Pick<ProjectorView, 'clusters'>) {
  const element = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(element)
  const cells = useMemo(
    () => (width === 0 ? [] : layOutGrid(clusters.length, { width, height })),
    [clusters.length, width, height],
  )
  const clearings = useMemo(
    () =>
      cells.map(cell => ({
        x: cell.x / width,
        y: cell.y / height,
        radius: (CLEARING_RADIUS * Math.min(cell.width, cell.height)) / Math.min(width, height),
        clearFraction: CLEARING_LIT_FRACTION,
      })),
    [cells],
  )
  return (
    <div class="projector-sea" ref={element}>
      <FogPanel clearings={clearings}>
        {clusters.map(({ name, seats }, index) => {
          const cell = cells[index]
          return cell && <SeatRing key={name} name={name} seats={seats} cell={cell} />
        })}
      </FogPanel>
    </div>
  )
}

/** Draws the clusters of a large class as rings of dots, because names and letters would be too small to read. */
function SeatDots({ clusters }: Pick<ProjectorView, 'clusters'>) {
  const element = useRef<HTMLDivElement>(null)
  const cells = layOutGrid(clusters.length, useSize(element))
  return (
    <div class="projector-sea projector-dots" ref={element}>
      <svg role="img" aria-label={texts.clusterCount({ count: clusters.length })}>
        {cells.map((cell, index) => {
          const seats = clusters[index]?.seats ?? []
          const { radiusPx, points } = layOutRing(seats.length, cell)
          return points.map(({ x, y }, seat) => (
            <circle
              class={seats[seat]?.connected === true ? undefined : 'is-empty'}
              transform={`translate(${cell.x} ${cell.y}) scale(${DOT_RING_SCALE})`}
              cx={x}
              cy={y}
              r={radiusPx}
            />
          ))
        })}
      </svg>
    </div>
  )
}

/** Without fog between them, only a gap tells the rings apart. */
const DOT_RING_SCALE = 0.7
const GLYPH_WIDTH_PER_RADIUS = 102 / 28

/** Draws a cluster's seats in a ring, with empty seats dotted. */
function SeatRing({ name, seats, cell }: { name: string; seats: ProjectorCluster['seats']; cell: GridCell }) {
  const { radiusPx, points, nameY } = layOutRing(seats.length, cell)
  return (
    <section class="projector-crowd" aria-label={name} style={{ left: `${cell.x}px`, top: `${cell.y}px` }}>
      <h2 style={{ top: `${nameY}px`, fontSize: `${Math.max(15, 0.8 * radiusPx)}px` }}>{name}</h2>
      {seats.map(({ node, connected }, index) => (
        <span style={{ left: `${points[index]?.x ?? 0}px`, top: `${points[index]?.y ?? 0}px` }}>
          <NodeGlyph glyph={node} state={connected ? 'ok' : 'silent'} sizePx={radiusPx * GLYPH_WIDTH_PER_RADIUS} />
        </span>
      ))}
    </section>
  )
}
