import '../../style/index.css'
import '../../screens/style/index.css'
import { parseCodeFromUrl, loadSeat, loadTheme, parseSeatHash } from '../../storage/seats.ts'
import { joinClass } from '../../model/student/student-session.ts'
import { PlayPage } from './play-page.tsx'
import { mount } from '../../components/mount.ts'
import { isClassCode } from '#shared/classroom/class-code.ts'
import { pathTo } from '../../navigation/paths.ts'
import type { SavedSeat } from '../../storage/seats.ts'
import { ConfirmSeat } from './confirm-seat.tsx'
import { getHistoryState } from '../../storage/history-entry.ts'
import { getTabItem } from '../../storage/tab-storage.ts'
import { reloadOnNewCredential, takeUrlCredential } from '../../storage/url-credential.ts'

const code = parseCodeFromUrl({ search: location.search, hash: '', pathname: '' })
const urlSeat = parseSeatHash(takeUrlCredential() || location.hash)
const storedSeat = loadSeat(code)

/** Starts the game, or redirects to the join page if there is neither a seat nor a name. */
function play(seat: SavedSeat | null): void {
  if (seat === null) return location.replace(pathTo(code === '' ? '/' : `/?code=${code}`))
  mount(<PlayPage game={joinClass(code, seat)} />)
}

if (!isClassCode(code)) play(null)
else if (new URLSearchParams(location.search).has('trial'))
  void import('./trial.tsx').then(({ startTrial }) => startTrial(code, play))
// A name without a token requests a new seat only if this browser has none stored, or if the student chose "I am
// somebody else" in this tab.
else if (urlSeat === null || urlSeat.token === null)
  play(getTabItem('somebody-else') === urlSeat?.name ? urlSeat : (storedSeat ?? urlSeat))
else if (urlSeat.token === storedSeat?.token || urlSeat.token === getHistoryState().seat) play(urlSeat)
else {
  const ownSeat = storedSeat === null || storedSeat.token === null ? null : storedSeat
  document.documentElement.dataset['theme'] = loadTheme()
  mount(
    <ConfirmSeat urlSeat={urlSeat} ownSeat={ownSeat} onTake={() => play(urlSeat)} onDecline={() => play(ownSeat)} />,
  )
}

reloadOnNewCredential()
