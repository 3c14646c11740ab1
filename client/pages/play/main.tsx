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

/** Who has neither seat nor name in this browser gets both on the join page. */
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
// A mere name wants a seat only where this browser keeps none, or where this very tab said "I am somebody else".
else if (carried === null || carried.token === null)
  play(keptInTab('somebody-else') === carried?.name ? carried : (kept ?? carried))
else if (carried.token === kept?.token || carried.token === historyEntry().seat) play(carried)
else {
  const own = kept === null || kept.token === null ? null : kept
  document.documentElement.dataset['theme'] = keptTheme()
  mount(<WhoseSeat carried={carried} own={own} onTake={() => play(carried)} onLeave={() => play(own)} />)
}

// An address that is pasted over this one differs only behind its `#`, and loads nothing by itself.
addEventListener('hashchange', () => {
  if (seatInAddress(location.hash) !== null) location.reload()
})
