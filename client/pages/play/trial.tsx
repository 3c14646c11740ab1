// The tab that "Join as a student" opens. Its URL holds no secret: it asks for the trial student's token with the
// instructor's key that this browser has saved. The token stays in the tab's history entry, so that the browser's
// saved seats and its other tabs are unaffected.

import { texts } from '#text/play'
import { requestTrialStudent, retryWithBackoff } from '../../api/work.ts'
import { Button } from '../../components/controls.tsx'
import { mount } from '../../components/mount.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { updateHistoryState } from '../../storage/history-entry.ts'
import { findSavedClass } from '../../storage/saved-classes.ts'
import { formatSeatHash, loadTheme } from '../../storage/seats.ts'
import type { SavedSeat } from '../../storage/seats.ts'

/** Passes the trial student's seat to `play`, or null if this is no instructor's browser. Shows a refusal itself. */
export async function startTrial(code: string, play: (seat: SavedSeat | null) => void): Promise<void> {
  const key = findSavedClass(code)?.secret
  if (key === undefined) return play(null)
  const result = await retryWithBackoff(() => requestTrialStudent({ code, key }, texts.trial.name))
  if (result.ok) {
    const seat = { name: result.value.student.name, token: result.value.token }
    updateHistoryState({ credential: formatSeatHash(seat), isTrial: true })
    return play(seat)
  }
  document.documentElement.dataset['theme'] = loadTheme()
  mount(
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{result.reason}</h1>
        <Button onClick={() => location.reload()}>{texts.secondSeat.again}</Button>
      </main>
    </FogPanel>,
  )
}
