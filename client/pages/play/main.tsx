import '../../style/index.css'
import './style/index.css'
import { codeInAddress, keptSeat, keptTheme, seatInAddress } from '../../link/storage/seats.ts'
import { startGame } from '../../model/student/game.ts'
import { PlayPage } from './play-page.tsx'
import { mount } from '../../components/mount.ts'
import { isCode } from '#shared/classroom/class-code.ts'
import { pathTo } from '../../link/page/paths.ts'
import type { KeptSeat } from '../../link/storage/seats.ts'
import { WhenShown } from './shown/when-shown.tsx'
import { WhoseSeat } from './whose-seat.tsx'
import { historyEntry } from '../../link/page/history-entry.ts'
import { keptInTab } from '../../link/storage/tab.ts'

const code = codeInAddress({ search: location.search, hash: '', pathname: '' })
const carried = seatInAddress(location.hash)
const kept = keptSeat(code)

/** Starts the game, or redirects to the join page if there is neither a seat nor a name. */
function play(seat: KeptSeat | null): void {
  if (seat === null) return location.replace(pathTo(code === '' ? '/' : `/?code=${code}`))
  const game = startGame(code, seat)
  mount(
    <>
      <PlayPage game={game} />
      <WhenShown game={game} />
    </>,
  )
}

if (!isCode(code)) play(null)
// A name without a token requests a new seat only if this browser has none stored, or if the student chose "I am
// somebody else" in this tab.
else if (carried === null || carried.token === null)
  play(keptInTab('somebody-else') === carried?.name ? carried : (kept ?? carried))
else if (carried.token === kept?.token || carried.token === historyEntry().seat) play(carried)
else {
  const own = kept === null || kept.token === null ? null : kept
  document.documentElement.dataset['theme'] = keptTheme()
  mount(<WhoseSeat carried={carried} own={own} onTake={() => play(carried)} onLeave={() => play(own)} />)
}

// Pasting a URL that differs only in its fragment does not reload the page.
addEventListener('hashchange', () => {
  if (seatInAddress(location.hash) !== null) location.reload()
})
