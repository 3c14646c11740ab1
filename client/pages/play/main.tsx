import '../../style/index.css'
import './style/index.css'
import { codeInAddress, loadSeat, loadTheme, seatInAddress } from '../../link/storage/seats.ts'
import { startGame } from '../../model/student/game.ts'
import { PlayPage } from './play-page.tsx'
import { mount } from '../../components/mount.ts'
import { isClassCode } from '#shared/classroom/class-code.ts'
import { pathTo } from '../../link/page/paths.ts'
import type { SavedSeat } from '../../link/storage/seats.ts'
import { WhenShown } from './shown/when-shown.tsx'
import { WhoseSeat } from './whose-seat.tsx'
import { historyEntry } from '../../link/page/history-entry.ts'
import { getTabItem } from '../../link/storage/tab.ts'

const code = codeInAddress({ search: location.search, hash: '', pathname: '' })
const carried = seatInAddress(location.hash)
const storedSeat = loadSeat(code)

/** Starts the game, or redirects to the join page if there is neither a seat nor a name. */
function play(seat: SavedSeat | null): void {
  if (seat === null) return location.replace(pathTo(code === '' ? '/' : `/?code=${code}`))
  const game = startGame(code, seat)
  mount(
    <>
      <PlayPage game={game} />
      <WhenShown game={game} />
    </>,
  )
}

if (!isClassCode(code)) play(null)
// A name without a token requests a new seat only if this browser has none stored, or if the student chose "I am
// somebody else" in this tab.
else if (carried === null || carried.token === null)
  play(getTabItem('somebody-else') === carried?.name ? carried : (storedSeat ?? carried))
else if (carried.token === storedSeat?.token || carried.token === historyEntry().seat) play(carried)
else {
  const own = storedSeat === null || storedSeat.token === null ? null : storedSeat
  document.documentElement.dataset['theme'] = loadTheme()
  mount(<WhoseSeat carried={carried} own={own} onTake={() => play(carried)} onLeave={() => play(own)} />)
}

// Pasting a URL that differs only in its fragment does not reload the page.
addEventListener('hashchange', () => {
  if (seatInAddress(location.hash) !== null) location.reload()
})
