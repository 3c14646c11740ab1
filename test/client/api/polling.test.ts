import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { ApiResult } from '#client/api/http.ts'
import { poll } from '#client/api/polling.ts'
import type { PollState } from '#client/api/polling.ts'

const EVERY_MS = 1_000
const success = (...value: number[]): ApiResult<number[]> => ({ ok: true, value })
const refusal: ApiResult<number[]> = { ok: false, reason: 'Wrong key.', isNotFound: false }
const networkError: ApiResult<number[]> = { ok: false, reason: 'No answer.', isNotFound: false, isTransient: true }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Polls a fake server. `respond` resolves a request by its index. */
function startPolling() {
  const page = Object.assign(new EventTarget(), { hidden: false })
  const requests: ((updates: ApiResult<number[]>) => void)[] = []
  const updates: PollState<number[]>[] = []
  vi.stubGlobal('document', page)
  const request = () =>
    new Promise<ApiResult<number[]>>(resolve => {
      requests.push(resolve)
    })
  return {
    ...poll(request, EVERY_MS, state => updates.push(state)),
    requests,
    updates,
    async respond(requestIndex: number, reply: ApiResult<number[]>): Promise<void> {
      requests[requestIndex]?.(reply)
      await vi.advanceTimersByTimeAsync(0)
    },
    hide(hidden: boolean): void {
      page.hidden = hidden
      page.dispatchEvent(new Event('visibilitychange'))
    },
  }
}

test('stops polling while the page is hidden and polls at once when it is visible again', () => {
  const { requests, hide } = startPolling()
  vi.advanceTimersByTime(EVERY_MS)
  hide(true)
  vi.advanceTimersByTime(5 * EVERY_MS)
  expect(requests).toHaveLength(2)
  hide(false)
  expect(requests).toHaveLength(3)
})

test('retains the value during an outage and ignores repeated or outdated responses', async () => {
  const { respond, updates } = startPolling()
  vi.advanceTimersByTime(4 * EVERY_MS)
  await respond(1, success(2))
  await respond(0, success(1))
  await respond(2, success(2))
  await respond(3, networkError)
  await respond(4, success(2))
  expect(updates).toEqual([null, 'No answer.', null].map(errorText => ({ value: [2], errorText })))
  expect(updates[2]?.value).toBe(updates[0]?.value)
})

test('clears the value and stops polling after a refusal, until a refresh succeeds', async () => {
  const { respond, requests, refresh, updates } = startPolling()
  await respond(0, success(1))
  vi.advanceTimersByTime(EVERY_MS)
  await respond(1, refusal)
  vi.advanceTimersByTime(5 * EVERY_MS)
  expect([requests.length, updates.at(-1)]).toEqual([2, { value: null, errorText: 'Wrong key.' }])
  void refresh()
  await respond(2, success(1))
  vi.advanceTimersByTime(EVERY_MS)
  expect(requests).toHaveLength(4)
})

test('sends nothing and ignores pending responses after stop', async () => {
  const { respond, requests, hide, stop, updates } = startPolling()
  stop()
  await respond(0, success(1))
  hide(false)
  vi.advanceTimersByTime(5 * EVERY_MS)
  expect([requests.length, updates]).toEqual([1, []])
})
