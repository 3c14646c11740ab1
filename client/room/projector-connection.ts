import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { isClassDeleted } from '../api/rounds.ts'
import { pathTo } from '../navigation/paths.ts'
import { detectProxyError } from '../api/proxy-error.ts'
import { reloadIfOutdated } from '../navigation/auto-reload.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import type { ClassAccess } from '../api/http.ts'
import { classTimeMs } from './class-time.ts'

const POLL_INTERVAL_MS = 500
const HIDDEN_POLL_INTERVAL_MS = 5_000
const RETRY_DELAY_MS = 3_000
const TIMEOUT_MS = 8_000

/**
 * `wrong` and `deleted` are final. `tooMany` and `lost` are retried. `gone` means that the class is closed and may yet
 * be deleted.
 */
type ProjectorState = 'connecting' | 'live' | 'lost' | 'tooMany' | 'wrong' | 'gone' | 'deleted'

export interface ProjectorConnection {
  readonly access: ClassAccess
  readonly view: ReadonlySignal<ProjectorView | null>
  /** When the view arrived, by `classTimeMs`. */
  readonly readAtMs: ReadonlySignal<number>
  readonly state: ReadonlySignal<ProjectorState>
  close(): void
}

const stateForStatus = (status: number): ProjectorState =>
  status === 403 ? 'wrong' : status === 429 ? 'tooMany' : 'lost'

/**
 * Polls the projector view twice a second, and less often in a hidden tab. Keeps the last view while the server is
 * unreachable.
 */
export function connectProjector({ code, key }: ClassAccess): ProjectorConnection {
  const view = signal<ProjectorView | null>(null)
  const state = signal<ProjectorState>('connecting')
  const readAtMs = signal(0)
  let timer: ReturnType<typeof setTimeout> | undefined
  let closed = false
  let viewJson = ''
  // The endpoint gives the same response for a closed class and a deleted one.
  const checkDeleted = async (): Promise<ProjectorState> => ((await isClassDeleted(code)) ? 'deleted' : 'gone')
  const fetchView = async (): Promise<ProjectorState> => {
    try {
      const response = await fetch(pathTo(`/api/projector/${code}`), {
        headers: { [KEYS_HEADER]: `Bearer ${key}` },
        signal: AbortSignal.timeout(TIMEOUT_MS),
      })
      if (reloadIfOutdated(response) || (await detectProxyError(response)) !== null) return 'lost'
      if (response.status === JOIN_ERROR_CODES.noClass) return await checkDeleted()
      if (!response.ok) return stateForStatus(response.status)
      const json = await response.text()
      // An unchanged view keeps its identity, so that nothing is rendered. It is from our own server, so it is trusted.
      const next = json === viewJson ? view.value : (JSON.parse(json) as ProjectorView)
      viewJson = json
      readAtMs.value = classTimeMs()
      view.value = next
      return 'live'
    } catch {
      return 'lost'
    }
  }
  const pollOnce = (): void => {
    void (state.value === 'gone' ? checkDeleted() : fetchView()).then(nextState => {
      if (closed) return
      state.value = nextState
      if (nextState === 'wrong' || nextState === 'deleted') return
      timer = setTimeout(
        pollOnce,
        nextState === 'live' ? (document.hidden ? HIDDEN_POLL_INTERVAL_MS : POLL_INTERVAL_MS) : RETRY_DELAY_MS,
      )
    })
  }
  pollOnce()
  return {
    access: { code, key },
    view,
    readAtMs,
    state,
    close() {
      closed = true
      clearTimeout(timer)
    },
  }
}
