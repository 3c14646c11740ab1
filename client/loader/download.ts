// Downloads with a timeout and retries, for pages and workers. A request times out when no data arrives, and not after
// a fixed time, so that a slow network still delivers a large file.

/** Seconds without data after which a request is repeated. Each timeout doubles it, in case the server is only slow. */
export const STALL_S = 5
const STALL_S_MAX = 40
const RETRY_DELAY_MS = 500
const RETRY_DELAY_MS_MAX = 4_000

// The worker of the demo class replaces the global timers with simulated ones, while it is still loading.
const { setTimeout, setInterval, clearInterval } = globalThis

let progressCount = 0

/**
 * Calls `callback` each second, until the returned function is called. The loader counts these ticks instead of reading
 * a clock, so the time for which a page is busy or suspended does not count.
 */
export function everySecond(callback: () => void): () => void {
  const timer = setInterval(callback, 1_000)
  return () => clearInterval(timer)
}

/**
 * Restarts every timer of `onStall`. All downloads share their progress, because the browser queues a request while
 * others use its connections.
 */
export function reportProgress(): void {
  progressCount++
}

/** Calls `callback` each second once nothing has progressed for `seconds`, until the returned function is called. */
export function onStall(seconds: number, callback: () => void): () => void {
  let lastCount = progressCount
  let idleS = 0
  return everySecond(() => {
    idleS = progressCount === lastCount ? idleS + 1 : 0
    lastCount = progressCount
    if (idleS >= seconds) callback()
  })
}

interface DownloadOptions extends Pick<RequestInit, 'headers' | 'cache'> {
  signal?: AbortSignal
  /** Unlimited by default. */
  attemptsMax?: number
  /** Whether a response is the final answer. By default, every status is final except 408, 429 and 5xx. */
  isFinal?(response: Response): boolean
  /** Receives the number of bytes that the current attempt has read, after decompression. */
  onProgress?(bytes: number, response: Response): void
}

interface Downloaded {
  status: number
  text: string
  /** How long the successful attempt took. */
  durationMs: number
}

const isFinalStatus = ({ status }: Response): boolean => status < 500 && status !== 408 && status !== 429

async function readText(response: Response, onProgress: DownloadOptions['onProgress']): Promise<string> {
  const reader = response.body?.getReader()
  const decoder = new TextDecoder()
  let text = ''
  for (let bytes = 0; ;) {
    const part = await reader?.read()
    if (part?.value === undefined) return text + decoder.decode()
    bytes += part.value.byteLength
    text += decoder.decode(part.value, { stream: true })
    reportProgress()
    onProgress?.(bytes, response)
  }
}

/**
 * Downloads a text file, and repeats a request that stalls, breaks off or gets no final answer. Retries bypass the
 * browser's cache, and back off exponentially with jitter. Rejects only if `signal` aborts or the attempts run out.
 */
export async function download(url: string, options: DownloadOptions = {}): Promise<Downloaded> {
  const { signal, headers = {}, cache = 'default', attemptsMax = Infinity, isFinal = isFinalStatus } = options
  let stallS = STALL_S
  for (let attempt = 1; ; attempt++) {
    signal?.throwIfAborted()
    const startMs = performance.now()
    const controller = new AbortController()
    const abort = (): void => controller.abort()
    const stopTimer = onStall(stallS, abort)
    signal?.addEventListener('abort', abort)
    try {
      const response = await fetch(url, { headers, cache: attempt === 1 ? cache : 'reload', signal: controller.signal })
      if (!isFinal(response)) throw new Error(`Expected the file ${url}, but got status ${response.status}.`)
      const text = await readText(response, options.onProgress)
      return { status: response.status, text, durationMs: performance.now() - startMs }
    } catch (error) {
      if (controller.signal.aborted) stallS = Math.min(2 * stallS, STALL_S_MAX)
      // An unread response would keep its connection.
      abort()
      if (attempt >= attemptsMax) throw error
    } finally {
      stopTimer()
      signal?.removeEventListener('abort', abort)
    }
    const delayMs = Math.min(RETRY_DELAY_MS * 2 ** (attempt - 1), RETRY_DELAY_MS_MAX)
    await new Promise(resolve => {
      setTimeout(resolve, delayMs * (0.75 + Math.random() / 2))
    })
  }
}

/**
 * Downloads a script or style sheet into the browser's cache, and returns how many ms the successful attempt took.
 * Rejects if the server does not have the file, as after an update.
 */
export async function downloadAsset(url: string): Promise<number> {
  let missCount = 0
  const { status, text, durationMs } = await download(url, {
    isFinal({ ok, status, headers }) {
      // Some hosts answer with their start page instead of 404, and a captive portal with its own page.
      const isMiss = status === 404 || (ok && headers.get('content-type')?.includes('html') === true)
      // The first such answer may come from a cache, or from one server of several.
      return isMiss ? ++missCount > 1 : ok
    },
  })
  if (status === 404 || /^\s*</.test(text)) throw new Error(`The server does not have ${url}.`)
  return durationMs
}
