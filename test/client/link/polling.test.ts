import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { ApiResult } from '#client/link/api/http.ts'
import { poll } from '#client/link/api/polling.ts'
import type { PollState } from '#client/link/api/polling.ts'

const EVERY_MS = 1_000
const yes = (...value: number[]): ApiResult<number[]> => ({ ok: true, value })
const no: ApiResult<number[]> = { ok: false, reason: 'Wrong key.', isNotFound: false }
const away: ApiResult<number[]> = { ok: false, reason: 'No answer.', isNotFound: false, isTransient: true }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Polls a fake server. `respond` resolves a request by its index. */
function polling() {
  const page = Object.assign(new EventTarget(), { hidden: false })
  const requests: ((updates: ApiResult<number[]>) => void)[] = []
  const updates: PollState<number[]>[] = []
  vi.stubGlobal('document', page)
  const request = () =>
    new Promise<ApiResult<number[]>>(give => {
      requests.push(give)
    })
  return {
    ...poll(request, EVERY_MS, polled => updates.push(polled)),
    requests,
    updates,
    async answer(question: number, reply: ApiResult<number[]>): Promise<void> {
      requests[question]?.(reply)
      await vi.advanceTimersByTimeAsync(0)
    },
    hide(hidden: boolean): void {
      page.hidden = hidden
      page.dispatchEvent(new Event('visibilitychange'))
    },
  }
}

test('stops polling while the page is hidden and polls at once when it is visible again', () => {
  const { requests, hide } = polling()
  vi.advanceTimersByTime(EVERY_MS)
  hide(true)
  vi.advanceTimersByTime(5 * EVERY_MS)
  expect(requests).toHaveLength(2)
  hide(false)
  expect(requests).toHaveLength(3)
})

test('retains the value during an outage and ignores repeated or outdated responses', async () => {
  const { answer, updates } = polling()
  vi.advanceTimersByTime(4 * EVERY_MS)
  await answer(1, yes(2))
  await answer(0, yes(1))
  await answer(2, yes(2))
  await answer(3, away)
  await answer(4, yes(2))
  expect(updates).toEqual([null, 'No answer.', null].map(trouble => ({ value: [2], errorText: trouble })))
  expect(updates[2]?.value).toBe(updates[0]?.value)
})

test('clears the value and stops polling after a refusal, until a refresh succeeds', async () => {
  const { answer, requests, refresh, updates } = polling()
  await answer(0, yes(1))
  vi.advanceTimersByTime(EVERY_MS)
  await answer(1, no)
  vi.advanceTimersByTime(5 * EVERY_MS)
  expect([requests.length, updates.at(-1)]).toEqual([2, { value: null, errorText: 'Wrong key.' }])
  void refresh()
  await answer(2, yes(1))
  vi.advanceTimersByTime(EVERY_MS)
  expect(requests).toHaveLength(4)
})

test('sends nothing and ignores pending responses after stop', async () => {
  const { answer, requests, hide, stop, updates } = polling()
  stop()
  await answer(0, yes(1))
  hide(false)
  vi.advanceTimersByTime(5 * EVERY_MS)
  expect([requests.length, updates]).toEqual([1, []])
})
