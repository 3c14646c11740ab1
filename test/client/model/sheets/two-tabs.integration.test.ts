// Runs the real `SheetSync` in two tabs of a simulated browser, against the server's real write logic. Storage events,
// requests and responses are delayed at random, and some requests and responses are lost.

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { ApiResult } from '#client/api/http.ts'
import { createPieceWriter } from '#client/api/work.ts'
import type { DraftSlot } from '#client/storage/drafts.ts'
import { SheetSync } from '#client/model/sheets/sheet-sync.ts'
import { classifyWrite, pieceOf, toOwnPiece, toOwnPieceSummary, withDraft } from '#server/coursework/piece.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { hashOneOffText } from '#shared/sim/engine/hash.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import type { PieceWrite, PieceWriteResult, WorkItem } from '#shared/wire/work.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'

const item: WorkItem = { kind: 'sheet', name: 'explain', occasion: 'r1' }
const blank = createSheetWork('explain')
const TEXT = Array.from({ length: 50 }, (_, n) => `word${n}`)
  .join(' ')
  .slice(0, 300)
const DELAY_MS_MAX = 3_000
const LOSS_PERCENT = 15
const textOf = (work: unknown): string => /"text":"([^"]*)"/.exec(JSON.stringify(work))?.[1] ?? ''

interface Tab {
  sync: SheetSync
  isClosed: boolean
  /** Writes to storage and to the server. */
  writeCount: number
  /** Storage as this tab sees it, and the changes of other tabs that have yet to reach it. */
  cache: string
  inbox: (() => void)[]
  onStorage: () => void
}

/**
 * With `shared` storage every tab reads the latest value, and events arrive in any order. With `cached` storage a tab
 * reads its own copy, which changes only when the event arrives, as in a browser with a process for each tab.
 */
class Browser {
  readonly tabs: Tab[] = []
  piece = pieceOf('ana', item, null)
  stored = 'null'
  conflictCount = 0
  private drawCount = 0
  private readonly seed: number
  private readonly storage: 'shared' | 'cached'

  constructor(seed: number) {
    this.seed = seed
    this.storage = seed % 2 === 0 ? 'shared' : 'cached'
    // Responses are plain objects, so that no real I/O competes with the fake clock.
    vi.stubGlobal('fetch', async (_url: string, sent: { body: string; headers: Record<string, string> }) => {
      const tab = this.tabs[Number(sent.headers[KEYS_HEADER]?.replace('Bearer ', ''))]!
      tab.writeCount++
      const result = await this.request(tab, () => this.put(JSON.parse(sent.body) as PieceWrite))
      if (!result.ok) throw new TypeError(result.reason)
      const headers = new Headers({ 'content-type': 'application/json' })
      return { ok: true, status: 200, headers, text: () => Promise.resolve(JSON.stringify(result.value)) }
    })
  }

  draw(max: number): number {
    return (hashOneOffText(`${this.seed} ${this.drawCount++}`) >>> 4) % max
  }

  open(): Tab {
    const state = { isClosed: false, writeCount: 0, cache: this.stored, inbox: [], onStorage: (): void => undefined }
    const access = { code: 'ABC234', key: String(this.tabs.length) }
    const slot: DraftSlot = {
      read: (): unknown => JSON.parse(this.storage === 'shared' ? this.stored : state.cache),
      write: value => this.store(tab, JSON.stringify(value)),
      watch(onChange) {
        state.onStorage = onChange
        return () => undefined
      },
    }
    const sync = new SheetSync(blank, slot, {
      piece: toOwnPiece(this.piece),
      remote: {
        fetch: () => this.request(tab, () => toOwnPiece(this.piece)),
        writerFrom: base => createPieceWriter(access, item, base),
      },
    })
    const tab: Tab = Object.assign(state, { sync })
    this.tabs.push(tab)
    sync.watchTabs()
    sync.conflict.subscribe(conflict => void (this.conflictCount += Number(conflict !== null && !tab.isClosed)))
    return tab
  }

  /** Appends each character to what the tab shows, as a text field does. */
  async type({ sync }: Tab, text: string): Promise<void> {
    for (const char of text) {
      await vi.advanceTimersByTimeAsync(this.draw(40) === 0 ? this.draw(8_000) : 20 + this.draw(250))
      sync.change({ ...blank, answers: { product: '', text: textOf(sync.work.value) + char } })
    }
  }

  /** Gives a tab the focus, and waits as a student would until it shows `text`. */
  async turnTo(tab: Tab, text: string): Promise<void> {
    if (this.storage === 'cached') for (const deliver of tab.inbox.splice(0)) deliver()
    void tab.sync.resume()
    for (let n = 0; n < 600 && textOf(tab.sync.work.value) !== text; n++) await vi.advanceTimersByTimeAsync(100)
  }

  /** Waits for all retries, and returns the distinct texts and states of the open tabs and the server. */
  async settle(): Promise<object> {
    await vi.advanceTimersByTimeAsync(180_000)
    const open = this.tabs.filter(tab => !tab.isClosed).map(tab => tab.sync)
    return {
      texts: [...new Set([...open.map(sync => textOf(sync.work.value)), textOf(toOwnPiece(this.piece).content)])],
      states: [...new Set(open.map(sync => sync.saveState.value))],
      conflictCount: this.conflictCount,
    }
  }

  private store(writer: Tab, value: string): boolean {
    if (writer.isClosed) return true
    writer.writeCount++
    this.stored = writer.cache = value
    // A browser drops the changes that a tab's own write has superseded.
    if (this.storage === 'cached') writer.inbox.length = 0
    for (const tab of this.tabs.filter(other => other !== writer)) {
      tab.inbox.push(() => {
        tab.cache = value
        if (!tab.isClosed) tab.onStorage()
      })
      setTimeout(() => tab.inbox.shift()?.(), this.draw(DELAY_MS_MAX))
    }
    return true
  }

  private put(write: PieceWrite): PieceWriteResult {
    const text = JSON.stringify(write.content)
    const kind = classifyWrite(this.piece, write, text)
    if (kind === 'behind') return { outcome: 'newer', piece: toOwnPiece(this.piece) }
    if (kind === 'next') this.piece = withDraft(this.piece, write, text)
    return { outcome: 'kept', piece: toOwnPieceSummary(this.piece) }
  }

  private request<T>(tab: Tab, handle: () => T): Promise<ApiResult<T>> {
    return new Promise(resolve => {
      if (tab.isClosed) return
      const respond = (result: ApiResult<T>): void =>
        void setTimeout(() => tab.isClosed || resolve(result), this.draw(DELAY_MS_MAX))
      const lost = { ok: false, reason: 'No answer.', isNotFound: false, isTransient: true } as const
      if (this.draw(100) < LOSS_PERCENT) return respond(lost)
      // If the response is lost, the page may give up before the server has even seen the request.
      const isResponseLost = this.draw(100) < LOSS_PERCENT
      if (isResponseLost) respond(lost)
      setTimeout(() => {
        const value = handle()
        if (!isResponseLost) respond({ ok: true, value })
      }, this.draw(DELAY_MS_MAX))
    })
  }
}

const savedEverywhere = (text: string): object => ({ texts: [text], states: ['server'], conflictCount: 0 })

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] }))
afterEach(() => void vi.useRealTimers().unstubAllGlobals())

describe.each(seedsUpTo(sampleSize({ test: 4, soak: 15 })))('a worksheet in two tabs, seed %i', seed => {
  test('keeps 300 characters typed in one tab, while the other writes nothing', async () => {
    const browser = new Browser(seed)
    const idle = browser.open()
    await browser.type(browser.open(), TEXT)
    expect(await browser.settle()).toEqual(savedEverywhere(TEXT))
    expect(idle.writeCount).toBe(0)
  })

  test('keeps every character when the second tab opens in the middle of the typing', async () => {
    const browser = new Browser(seed)
    const typing = browser.open()
    await browser.type(typing, TEXT.slice(0, 30))
    browser.open()
    await browser.type(typing, TEXT.slice(30, 60))
    expect(await browser.settle()).toEqual(savedEverywhere(TEXT.slice(0, 60)))
  })

  test('keeps 300 characters typed in both tabs in turn', async () => {
    const browser = new Browser(seed)
    const tabs = [browser.open(), browser.open()]
    for (let at = 0, turn = 0; at < TEXT.length; turn++) {
      const end = at + 1 + browser.draw(40)
      void tabs[(turn + 1) % 2]!.sync.pause()
      await browser.turnTo(tabs[turn % 2]!, TEXT.slice(0, at))
      await browser.type(tabs[turn % 2]!, TEXT.slice(at, end))
      at = end
    }
    expect(await browser.settle()).toEqual(savedEverywhere(TEXT))
  })

  test.each(['closes', 'crashes'])('saves what was typed in a tab that %s before it has saved', async how => {
    const browser = new Browser(seed)
    const other = browser.open()
    const typing = browser.open()
    const text = TEXT.slice(0, 1 + browser.draw(60))
    await browser.type(typing, text)
    if (how === 'closes') typing.sync.release()
    typing.isClosed = true
    if (how === 'crashes') await browser.turnTo(other, text)
    expect(await browser.settle()).toEqual(savedEverywhere(text))
  })
})
