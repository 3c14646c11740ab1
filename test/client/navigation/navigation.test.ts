import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { reloadUnlessRecent } from '#client/navigation/auto-reload.ts'
import { createClassPublisher, subscribeToClass } from '#client/navigation/class-tab.ts'
import { getHistoryState, updateHistoryState } from '#client/storage/history-entry.ts'
import { canSignOut, findUnsentWork, signOut, warnOfUnsavedWork, watchSignOut } from '#client/navigation/sign-out.ts'
import { reloadOnNewCredential, takeUrlCredential } from '#client/storage/url-credential.ts'
import { SIGN_OUT_KEY, storeItem } from '#client/storage/safe-storage.ts'
import { setTabItem } from '#client/storage/tab-storage.ts'
import { stubPage } from '../fake-browser.ts'

let page: ReturnType<typeof stubPage>
beforeEach(() => {
  page = stubPage()
  const channels: FakeChannel[] = []
  /** Delivers each message at once. */
  class FakeChannel extends EventTarget {
    readonly name: string
    constructor(name: string) {
      super()
      this.name = name
      channels.push(this)
    }
    postMessage(data: unknown): void {
      for (const other of channels)
        if (other !== this && other.name === this.name) other.dispatchEvent(new MessageEvent('message', { data }))
    }
  }
  vi.stubGlobal('BroadcastChannel', FakeChannel)
})

/** Returns the channel of another tab, and the messages that it has received. */
function openOtherTab() {
  const channel = new BroadcastChannel('netsplit-sign-out')
  const received: unknown[] = []
  channel.addEventListener('message', ({ data }) => received.push(data))
  return { received, send: channel.postMessage.bind(channel) }
}

describe('signing out', () => {
  test.each([
    [{ 'netsplit-draft-ABC234-ana-item': '{"work":1}' }, true],
    [{ 'netsplit-bookmarks-round': '[{"atMs":1}]' }, true],
    [{ 'netsplit-bookmarks-round': '[]' }, false],
    [{ 'netsplit-seat-ABC234': '{"name":"Ann"}' }, false],
    [{ 'netsplit-term-ABC234': '{"isUploaded":false}' }, true],
    [{ 'netsplit-term-ABC234': '{"isUploaded":true}' }, false],
    [{ 'netsplit-homework-e1.round': '"saved"' }, true],
    [{ 'netsplit-homework-e1.attempts': '["code"]', 'netsplit-homework-e1.isSent': 'false' }, true],
    [{ 'netsplit-homework-e1.answers': '{"form":"text"}' }, true],
    [{ 'netsplit-homework-e1.answers': '{"form":"text"}', 'netsplit-homework-e1.isSent': 'true' }, false],
    [{ 'netsplit-homework-e1.name': '"Ann"' }, false],
  ])('with %j warns of unsent work: %s', (entries, isUnsent) => {
    Object.assign(localStorage, entries)
    const onFound = vi.fn<() => void>()
    findUnsentWork(onFound)()
    expect(onFound).toHaveBeenCalledTimes(Number(isUnsent))
  })

  test('warns of work that only the memory of another tab has, until the search is cancelled', () => {
    watchSignOut()
    const other = openOtherTab()
    const onFound = vi.fn<() => void>()
    const cancel = findUnsentWork(onFound)
    other.send('has-unsaved')
    cancel()
    other.send('has-unsaved')
    expect([other.received, onFound.mock.calls.length]).toEqual([['find-unsaved'], 1])
  })

  test('is told of unsaved work in this tab, which also warns before it closes', () => {
    watchSignOut()
    const other = openOtherTab()
    const controller = new AbortController()
    onTestFinished(() => controller.abort())
    const warnings = (): boolean[] => {
      other.send('find-unsaved')
      const mayClose = page.dispatchEvent(new Event('beforeunload', { cancelable: true }))
      return [other.received.pop() === 'has-unsaved', !mayClose, canSignOut()]
    }
    warnOfUnsavedWork(() => true, controller.signal)
    expect(warnings()).toEqual([true, true, true])
    controller.abort()
    expect(warnings()).toEqual([false, false, false])
  })

  test("deletes all but settings, teaching material and other applications' entries, and notifies the other tabs", () => {
    watchSignOut()
    const other = openOtherTab()
    const retained = [
      'netsplit-theme',
      'netsplit-progress',
      'netsplit-session-plans',
      'netsplit-lesson-drafts',
      'other-app',
    ]
    for (const key of [...retained, 'netsplit-host-classes', 'netsplit-seat-ABC234', 'netsplit-course-grades'])
      localStorage.setItem(key, '1')
    setTabItem('recording', 'text')
    updateHistoryState({ credential: '#ABC234.key' })
    signOut()
    expect(Object.keys(localStorage)).toEqual([...retained, SIGN_OUT_KEY])
    expect([sessionStorage.length, history.state, other.received]).toEqual([0, null, ['signed-out']])
  })

  test('stops the closing pages from saving again, and deletes what another tab has still saved', () => {
    signOut()
    expect([storeItem('netsplit-draft-a', '1'), setTabItem('recording', 'text')]).toEqual([false, false])
    localStorage.setItem('netsplit-draft-b', '1')
    page.dispatchEvent(new Event('pagehide'))
    expect(Object.keys(localStorage)).toEqual([SIGN_OUT_KEY])
  })

  test("sends a suspended tab to the start page when it comes back, and spares the next user's data", () => {
    watchSignOut()
    Object.assign(localStorage, { [SIGN_OUT_KEY]: 'later', 'netsplit-seat-ABC234': 'next user' })
    page.dispatchEvent(new Event('pageshow'))
    expect(page.location.replace.mock.calls).toEqual([['/?signed-out']])
    expect(localStorage.getItem('netsplit-seat-ABC234')).toBe('next user')
  })

  test('invalidates the state of history entries that it cannot reach', () => {
    updateHistoryState({ credential: '#ABC234.key' })
    localStorage.setItem(SIGN_OUT_KEY, 'later')
    expect(getHistoryState()).toEqual({})
  })
})

describe('a credential in the URL', () => {
  test.each([
    ['/instructor', '#ABC234.key', '#ABC234'],
    ['/play?code=ABC234', '#name=Ann&seat=token', ''],
    ['/grades?class=ABC234', '#key', ''],
    ['/grades/?class=ABC234', '#key', ''],
  ])('of %s moves from the address bar to the history entry', (path, hash, publicPart) => {
    stubPage(path + hash)
    expect(takeUrlCredential()).toBe(hash)
    expect([location.href, takeUrlCredential()]).toEqual([`http://school${path}${publicPart}`, hash])
  })

  test('stays there if the history entry cannot hold it', () => {
    stubPage('/instructor#ABC234.key')
    vi.spyOn(history, 'replaceState').mockImplementationOnce(() => {
      throw new Error('denied')
    })
    expect([takeUrlCredential(), location.hash]).toEqual(['#ABC234.key', '#ABC234.key'])
  })

  test('reloads an open page, as a name does and no other fragment', () => {
    reloadOnNewCredential()
    const reloadCounts = ['#ABC234', '#ABC234.key', '#name=Ann'].map(hash => {
      page.dispatchEvent(Object.assign(new Event('hashchange'), { newURL: `http://school/${hash}` }))
      return page.location.reload.mock.calls.length
    })
    expect(reloadCounts).toEqual([0, 1, 2])
  })
})

test.each([
  [29_000, 0],
  [31_000, 1],
  [-60_000, 1],
])('a page whose last automatic reload was %i ms ago reloads %i times', (agoMs, count) => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(1_000_000)
  onTestFinished(() => now.mockRestore())
  updateHistoryState({ reloadedAtMs: Date.now() - agoMs })
  reloadUnlessRecent()
  reloadUnlessRecent()
  expect(page.location.reload).toHaveBeenCalledTimes(count)
})

test("a worksheet's tab gets the current status of its own class, and then each change", () => {
  const status = { attention: 'round', sheet: null, deadlineMs: null } as const
  const publisher = createClassPublisher('ABC234')
  publisher.publish(status)
  const received: unknown[] = []
  subscribeToClass('ABC234', next => received.push(next))
  createClassPublisher('XYZ789').publish({ ...status, attention: 'question' })
  publisher.publish({ ...status })
  publisher.publish(null)
  expect(received).toEqual([status, null])
})
