import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { isDeleted } from '../api/rounds.ts'
import { isClassCode } from '#shared/classroom/class-code.ts'
import { setTabItem, getTabItem } from '../storage/tab.ts'
import { pathTo } from '../page/paths.ts'
import { proxyFault } from '../api/proxy-fault.ts'
import { reloadIfOutdated } from '../page/updates.ts'
import { showAddress } from '../page/history-entry.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

const everyMs = 500
const hiddenMs = 5_000
const retryMs = 3_000
const answerMsMax = 8_000

export interface ProjectorKey {
  code: string
  key: string
}
/**
 * `wrong` and `deleted` are final. `tooMany` and `lost` are retried. `gone` means that the class is closed and may yet
 * be deleted.
 */
type ProjectorState = 'connecting' | 'live' | 'lost' | 'tooMany' | 'wrong' | 'gone' | 'deleted'

/** Parses `#CODE.KEY`. Returns null for anything else. */
function readProjectorHash(hash: string): ProjectorKey | null {
  const [code = '', key = ''] = hash.replace(/^#/, '').split('.')
  return isClassCode(code.toUpperCase()) && key !== '' ? { code: code.toUpperCase(), key } : null
}

/**
 * Reads the key from the URL and moves it to session storage, because the projector shows the URL to everybody. After a
 * reload, reads it from there.
 */
export function takeProjectorKey(): ProjectorKey | null {
  const fromUrl = readProjectorHash(location.hash)
  if (fromUrl !== null && setTabItem('wall', `${fromUrl.code}.${fromUrl.key}`))
    showAddress(location.pathname + location.search)
  return fromUrl ?? readProjectorHash(getTabItem('wall') ?? '')
}

export interface ProjectorConnection {
  readonly view: ReadonlySignal<ProjectorView | null>
  /** When the view arrived, by `performance.now()`. */
  readonly readAtMs: ReadonlySignal<number>
  readonly state: ReadonlySignal<ProjectorState>
  close(): void
}

const stateOf = (status: number): ProjectorState => (status === 403 ? 'wrong' : status === 429 ? 'tooMany' : 'lost')

/**
 * Polls the projector view twice a second, and less often in a hidden tab. Keeps the last view while the server is
 * unreachable.
 */
export function connectProjector({ code, key }: ProjectorKey): ProjectorConnection {
  const view = signal<ProjectorView | null>(null)
  const state = signal<ProjectorState>('connecting')
  const readAtMs = signal(0)
  let timer: ReturnType<typeof setTimeout> | undefined
  let closed = false
  // The endpoint gives the same response for a closed class and a deleted one.
  const howGone = async (): Promise<ProjectorState> => ((await isDeleted(code)) ? 'deleted' : 'gone')
  const fetchView = async (): Promise<ProjectorState> => {
    try {
      const answer = await fetch(pathTo(`/api/wall/${code}`), {
        headers: { [KEYS_HEADER]: `Bearer ${key}` },
        signal: AbortSignal.timeout(answerMsMax),
      })
      if (reloadIfOutdated(answer) || (await proxyFault(answer)) !== null) return 'lost'
      if (answer.status === JOIN_ERROR_CODES.noClass) return await howGone()
      if (!answer.ok) return stateOf(answer.status)
      // The response comes from our own server, so its type is trusted.
      const next = (await answer.json()) as ProjectorView
      readAtMs.value = performance.now()
      view.value = next
      return 'live'
    } catch {
      return 'lost'
    }
  }
  const turn = (): void => {
    void (state.value === 'gone' ? howGone() : fetchView()).then(now => {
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
