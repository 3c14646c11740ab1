import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { Game } from '../../../model/student/game.ts'

/** Loads the cards and all that shows them when the instructor first shows something. */
export function WhenShown({ game }: { game: Game }) {
  const lobby = game.link.lobby.value,
    shown = game.link.state.value === 'refused' || lobby?.phase === 'closed' ? undefined : lobby?.shown,
    part = useLoaded(() => shown && import('./shown.tsx'), [shown === undefined])
  return part && lobby && shown ? <part.ShownToStudent game={game} lobby={lobby} shown={shown} /> : null
}
