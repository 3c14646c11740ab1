import { NodeGlyph, QrCode, Wordmark, spaced } from '../../components/index.ts'
import { bare, joinUrl, ownAddress } from '../../link/api/origins.ts'
import type { ProjectorCluster, ProjectorView } from '#shared/wire/messages.ts'
import { texts } from '../../texts/wall.ts'
import { ringOf } from './places.ts'
import type { Place } from './places.ts'
import { Sea } from './sea.tsx'

/**
 * The projector view before the first round: the class code, as large as possible, and the occupied seats without
 * names.
 */
export function ProjectorLobby({ view }: { view: ProjectorView }) {
  const [open, address, type] = texts.open(bare(ownAddress()))
  const seats = view.clusters.reduce((sum, { seats: all }) => sum + all.length, 0)
  const [here, ofAll] = texts.here(view.connectedCount, seats)
  return (
    <main class="wall wall-lobby">
      <header class="wall-head">
        <Wordmark sizePx={44} />
        <span>{view.title}</span>
      </header>
      <section class="wall-join">
        <div>
          <p>
            {open} <b>{address}</b> {type}
          </p>
          <h1 class="wall-letters" aria-label={[...view.code].join(' ')}>
            {spaced(view.code)}
          </h1>
        </div>
        <QrCode text={joinUrl(view.code)} sizePx={264} label={joinUrl(view.code)} />
      </section>
      <Sea count={view.clusters.length} shape={1}>
        {places =>
          view.clusters.map(({ name, seats: own }, at) => {
            const place = places[at]
            return place && <Crowd key={name} name={name} seats={own} place={place} />
          })
        }
      </Sea>
      <footer class="wall-count-line">
        <p role="status">
          <b>{here}</b> {ofAll}
        </p>
        <p>{texts.noAccount}</p>
      </footer>
    </main>
  )
}

const GLYPH = 102 / 28

/** Draws a cluster's seats in a ring, with empty seats dotted. */
function Crowd({ name, seats, place }: { name: string; seats: ProjectorCluster['seats']; place: Place }) {
  const { radiusPx, spots, nameY } = ringOf(seats.length, place)
  return (
    <section class="wall-crowd" aria-label={name} style={{ left: `${place.x}px`, top: `${place.y}px` }}>
      <h2 style={{ top: `${nameY}px`, fontSize: `${Math.max(15, 0.8 * radiusPx)}px` }}>{name}</h2>
      {seats.map(({ node, connected: here }, at) => (
        <span style={{ left: `${spots[at]?.x ?? 0}px`, top: `${spots[at]?.y ?? 0}px` }}>
          <NodeGlyph letter={node} state={here ? 'ok' : 'silent'} sizePx={radiusPx * GLYPH} />
        </span>
      ))}
    </section>
  )
}
