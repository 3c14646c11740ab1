import { NodeGlyph } from '../../components/stage/glyphs.tsx'
import { texts } from '../../texts/play.ts'
import type { Game } from '../../model/student/game.ts'

/** Footer that lists the cluster's seats and what the class is waiting for. */
export function Mates({ game, note, rest = texts.changeLaptopHint }: { game: Game; note: string; rest?: string }) {
  const place = game.place.value
  return (
    <footer class="mates">
      {place !== null && (
        <>
          <b class="mates-cluster">{place.cluster}</b>
          <ul>
            {place.seats.map(seat => {
              const own = seat.node === place.node
              const free = seat.student === ''
              return (
                <li>
                  <NodeGlyph
                    letter={seat.node}
                    own={own}
                    shape={seat.playedBy === 'bot' ? 'square' : 'circle'}
                    state={free ? 'silent' : 'ok'}
                    sizePx={62}
                  />
                  <span>
                    <b>{free ? texts.freeSeat : seat.name}</b>
                    <small>
                      {own ? texts.you : free ? texts.freeSeatNote : seat.here ? texts.present : texts.away}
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
        <span>{rest}</span>
      </p>
    </footer>
  )
}
