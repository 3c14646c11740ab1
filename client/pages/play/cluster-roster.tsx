import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { NodeGlyph } from '../../components/stage/glyphs.tsx'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { LinkButton } from '../../components/index.ts'

interface ClusterRosterProps {
  game: StudentSession
  note: string
  /** Shown below the cluster's name. */
  children?: ComponentChildren
}

/** Footer that lists the cluster's seats and what the class is waiting for. */
export function ClusterRoster({ game, note, children }: ClusterRosterProps) {
  const place = game.seating.value
  const [isLinkOpen, setLinkOpen] = useState(false)
  const module = useLoaded(() => (isLinkOpen ? import('./seat-link-dialog.tsx') : undefined), [isLinkOpen])
  return (
    <footer class="mates">
      {place !== null && (
        <>
          <div>
            <b class="mates-cluster">{place.cluster}</b>
            {children}
          </div>
          <ul>
            {place.seats.map(seat => {
              const isOwn = seat.node === place.node
              const isFree = seat.student === ''
              return (
                <li>
                  <NodeGlyph
                    glyph={seat.node}
                    isOwn={isOwn}
                    shape={seat.playedBy === 'bot' ? 'square' : 'circle'}
                    state={isFree ? 'silent' : 'ok'}
                    sizePx={62}
                  />
                  <span>
                    <b>{isFree ? texts.freeSeat : seat.name}</b>
                    <small>
                      {isOwn ? texts.you : isFree ? texts.freeSeatNote : seat.here ? texts.present : texts.away}
                    </small>
                  </span>
                </li>
              )
            })}
          </ul>
        </>
      )}
      <p class="mates-note" role="status">
        <b>{note}</b>
        <span>
          {game.isListed.value ? (
            texts.changeLaptopByLink
          ) : (
            <LinkButton opensDialog onClick={() => setLinkOpen(true)}>
              {texts.seatLink.open}
            </LinkButton>
          )}
        </span>
      </p>
      {isLinkOpen && module !== null && <module.SeatLinkDialog game={game} onClose={() => setLinkOpen(false)} />}
    </footer>
  )
}
