import { useRef } from 'preact/hooks'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { Game } from '../../../model/student/game.ts'

/**
 * Lazily loads the slide overlay when the instructor first shows a slide, and the worksheet notifier once a worksheet
 * could be open.
 */
export function WhenShown({ game }: { game: Game }) {
  const lobby = game.link.lobby.value
  const shown = game.link.state.value === 'refused' || lobby?.phase === 'closed' ? undefined : lobby?.shown
  const part = useLoaded(() => shown && import('./shown.tsx'), [shown === undefined])
  const hasSheets = useRef(false)
  hasSheets.current ||= shown !== undefined || (lobby?.round ?? 0) > (lobby?.phase === 'round' ? 1 : 0)
  const teller = useLoaded(() => (hasSheets.current ? import('./tell-sheets.ts') : undefined), [hasSheets.current])
  return (
    <>
      {part && lobby && shown && <part.ShownToStudent game={game} lobby={lobby} shown={shown} />}
      {teller && lobby && <teller.SheetNotifier game={game} code={lobby.code} />}
    </>
  )
}
