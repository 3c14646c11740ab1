import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type * as Download from '#client/loader/download.ts'

type Answer = (signal: AbortSignal) => Response

/** Answers with one character every `intervalMs`. */
const slowly =
  (text: string, intervalMs: number): Answer =>
  signal =>
    new Response(
      new ReadableStream({
        start(stream) {
          const bytes = [...Buffer.from(text)]
          const timer = setInterval(() => {
            stream.enqueue(Uint8Array.from(bytes.splice(0, 1)))
            if (bytes.length > 0) return
            clearInterval(timer)
            stream.close()
          }, intervalMs)
          signal.addEventListener('abort', () => {
            clearInterval(timer)
            stream.error(signal.reason)
          })
        },
      }),
    )
const withStatus =
  (status: number): Answer =>
  () =>
    new Response('file', { status })
const htmlPage: Answer = () => new Response('<!doctype html>', { headers: { 'content-type': 'text/html' } })

/** Gives the answers in turn, and then repeats the last. Returns the cache modes of the requests as they arrive. */
function serve(...answers: Answer[]): RequestCache[] {
  const requests: RequestCache[] = []
  vi.stubGlobal('fetch', async (_url: string, { cache, signal }: Request) =>
    (answers[requests.push(cache) - 1] ?? answers.at(-1))?.(signal),
  )
  return requests
}

const within = async <T>(ms: number, pending: Promise<T>): Promise<T | 'pending'> => {
  const timeout = vi.advanceTimersByTimeAsync(ms).then(() => 'pending' as const)
  return Promise.race([pending, timeout]).finally(() => timeout)
}

let download: typeof Download.download
let downloadAsset: typeof Download.downloadAsset

beforeEach(async () => {
  // The module keeps the timers that it finds when it loads.
  vi.useFakeTimers().resetModules()
  ;({ download, downloadAsset } = await import('#client/loader/download.ts'))
})
afterEach(() => void vi.useRealTimers().resetModules())

describe('download', () => {
  test('lets a slow file take as long as data keeps arriving', async () => {
    const requests = serve(slowly('a long file', 4_000))
    expect(await within(45_000, download('/file'))).toMatchObject({ text: 'a long file' })
    expect(requests).toHaveLength(1)
  })

  test('repeats a stalled request past the cache', async () => {
    const requests = serve(slowly('x', 60_000), withStatus(200))
    expect(await within(7_000, download('/file'))).toMatchObject({ text: 'file' })
    expect(requests).toEqual(['default', 'reload'])
  })

  test('waits longer each time for a server that is always slow', async () => {
    serve(slowly('x', 15_000))
    expect(await within(40_000, download('/file'))).toMatchObject({ text: 'x' })
  })

  test('returns a refusal without repeating the request', async () => {
    serve(withStatus(410), withStatus(200))
    expect(await within(5_000, download('/file'))).toMatchObject({ status: 410 })
  })

  test('rejects after the last attempt', async () => {
    const requests = serve(withStatus(503))
    await expect(within(60_000, download('/file', { attemptsMax: 3 }))).rejects.toThrow('503')
    expect(requests).toHaveLength(3)
  })

  test('stops when its signal aborts', async () => {
    const requests = serve(slowly('x', 60_000))
    const controller = new AbortController()
    setTimeout(() => controller.abort(), 100)
    await expect(within(2_000, download('/file', { signal: controller.signal }))).rejects.toThrow('aborted')
    expect(requests).toHaveLength(1)
  })
})

describe.each([
  ['404', withStatus(404)],
  ['an HTML page', htmlPage],
])('downloadAsset, answered with %s', (_name, answer) => {
  test('asks once more', async () => {
    const requests = serve(answer, withStatus(200))
    await within(5_000, downloadAsset('/a.js'))
    expect(requests).toHaveLength(2)
  })

  test('rejects after the second such answer', async () => {
    serve(answer)
    await expect(within(5_000, downloadAsset('/a.js'))).rejects.toThrow('does not have /a.js')
  })
})
