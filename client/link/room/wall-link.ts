import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { REFUSED } from '#shared/wire/messages.ts'
import type { WallView } from '#shared/wire/messages.ts'
import { isDeleted } from '../api/rounds.ts'
import { isCode } from '#shared/classroom/class-code.ts'
import { keepInTab, keptInTab } from '../storage/tab.ts'
import { pathTo } from '../page/paths.ts'
import { proxyFault } from '../api/proxy-fault.ts'
import { reloadIfOutdated } from '../page/updates.ts'
import { showAddress } from '../page/history-entry.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

const everyMs = 500
const hiddenMs = 5_000
const retryMs = 3_000
const answerMsMax = 8_000

export interface WallKey {
  code: string
  key: string
}
/**
 * `wrong`, `deleted`: asking again helps nothing. `tooMany`, `lost`: it is tried again. `gone`: the class is over, and
 * may still be deleted.
 */
type WallState = 'connecting' | 'live' | 'lost' | 'tooMany' | 'wrong' | 'gone' | 'deleted'

/** `#CODE.KEY`; null for anything else. */
function readWallHash(hash: string): WallKey | null {
  const [code = '', key = ''] = hash.replace(/^#/, '').split('.')
  return isCode(code.toUpperCase()) && key !== '' ? { code: code.toUpperCase(), key } : null
}

/**
 * The key from the address, which does not stay there: a projector shows it to everybody. A reload finds it in this
 * tab.
 */
export function takeWallKey(): WallKey | null {
  const asked = readWallHash(location.hash)
  if (asked !== null && keepInTab('wall', `${asked.code}.${asked.key}`))
    showAddress(location.pathname + location.search)
  return asked ?? readWallHash(keptInTab('wall') ?? '')
}

export interface WallLink {
  readonly view: ReadonlySignal<WallView | null>
  /** When the view came, on the page's own clock. */
  readonly readAtMs: ReadonlySignal<number>
  readonly state: ReadonlySignal<WallState>
  close(): void
}

const stateOf = (status: number): WallState => (status === 403 ? 'wrong' : status === 429 ? 'tooMany' : 'lost')

/** Asks for the wall twice a second, less often while nobody looks. The last picture stays when the server is gone. */
export function wallLink({ code, key }: WallKey): WallLink {
  const view = signal<WallView | null>(null)
  const state = signal<WallState>('connecting')
  const readAtMs = signal(0)
  let timer: ReturnType<typeof setTimeout> | undefined
  let closed = false
  // A class that is over has no wall any more, like one that was deleted.
  const howGone = async (): Promise<WallState> => ((await isDeleted(code)) ? 'deleted' : 'gone')
  const ask = async (): Promise<WallState> => {
    try {
      const answer = await fetch(pathTo(`/api/wall/${code}`), {
        headers: { [KEYS_HEADER]: `Bearer ${key}` },
        signal: AbortSignal.timeout(answerMsMax),
      })
      if (reloadIfOutdated(answer) || (await proxyFault(answer)) !== null) return 'lost'
      if (answer.status === REFUSED.noClass) return await howGone()
      if (!answer.ok) return stateOf(answer.status)
      // Our own server's answer, of the type that it is written with.
      const next = (await answer.json()) as WallView
      readAtMs.value = performance.now()
      view.value = next
      return 'live'
    } catch {
      return 'lost'
    }
  }
  const turn = (): void => {
    void (state.value === 'gone' ? howGone() : ask()).then(now => {
      if (closed) return
      state.value = now
      if (now === 'wrong' || now === 'deleted') return
      timer = setTimeout(turn, now === 'live' ? (document.hidden ? hiddenMs : everyMs) : retryMs)
    })
  }
  turn()
  return {
    view,
    readAtMs,
    state,
    close() {
      closed = true
      clearTimeout(timer)
    },
  }
}
