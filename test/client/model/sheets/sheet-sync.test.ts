import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { createPieceWriter } from '#client/api/work.ts'
import type { DraftSlot } from '#client/storage/drafts.ts'
import { RETRY_INTERVAL_MS, SAVE_INTERVAL_MS, SheetSync } from '#client/model/sheets/sheet-sync.ts'
import { defaultSheetRound } from '#client/model/sheets/occasion.ts'
import {
  withDraft,
  withSubmission,
  toOwnPieceSummary,
  toOwnPiece,
  pieceOf,
  classifyWrite,
} from '#server/coursework/piece.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { WorkItem, PieceWrite } from '#shared/wire/work.ts'
import { errorResponse, stubApi } from '../../fake-browser.ts'

const item: WorkItem = { kind: 'sheet', name: 'explain', occasion: 'r1' }
const workWith = (text: string): SheetWork => ({ ...createSheetWork('explain'), answers: { product: '', text } })

/** A fake server that uses the real write logic. `deaf`: requests are lost. `mute`: responses are lost. */
let server: { piece: ReturnType<typeof pieceOf>; connection: 'up' | 'deaf' | 'mute'; writes: number }

function fakeFetch(_path: string, { body }: { body: string }): Promise<Response> {
  if (server.connection === 'deaf') return Promise.reject(new TypeError('no line'))
  const write = JSON.parse(body) as PieceWrite
  const text = JSON.stringify(write.content)
  const writeStatus = classifyWrite(server.piece, write, text)
  server.writes++
  if (writeStatus === 'next') server.piece = withDraft(server.piece, write, text)
  if (writeStatus === 'next' && write.submit)
    server.piece = withSubmission(server.piece, text, { atMs: 1, by: 'student', found: null })
  if (server.connection === 'mute') return Promise.reject(new TypeError('no answer'))
  return Promise.resolve(
    Response.json(
      writeStatus === 'behind'
        ? { outcome: 'newer', piece: toOwnPiece(server.piece) }
        : { outcome: 'kept', piece: toOwnPieceSummary(server.piece) },
    ),
  )
}

/** Simulates one browser's storage. Tabs that watch it learn of a write only at `notifyTabs`. */
function fakeDraftSlot(canStore = true): DraftSlot & { notifyTabs(): void } {
  let stored = 'null'
  const watchers = new Set<() => void>()
  return {
    read: () => JSON.parse(stored) as unknown,
    write(value) {
      if (canStore) stored = JSON.stringify(value)
      return canStore
    },
    watch(onChange) {
      watchers.add(onChange)
      return () => watchers.delete(onChange)
    },
    notifyTabs() {
      for (const onChange of watchers) onChange()
    },
  }
}

const open = (slot = fakeDraftSlot(), initialWork = createSheetWork('explain')): SheetSync =>
  new SheetSync(initialWork, slot, {
    piece: toOwnPiece(server.piece),
    remote: {
      fetch: async () =>
        server.connection === 'up'
          ? { ok: true, value: toOwnPiece(server.piece) }
          : { ok: false, reason: 'No answer.', isNotFound: false, isTransient: true },
      writerFrom: base => createPieceWriter({ code: 'ABC234', key: 'token' }, item, base),
    },
  })
const onServer = (): unknown => toOwnPiece(server.piece).content

async function type(sync: SheetSync, text: string): Promise<void> {
  sync.change(workWith(text))
  await sync.save()
}

beforeEach(() => {
  server = { piece: pieceOf('ana', item, null), connection: 'up', writes: 0 }
  vi.stubGlobal('fetch', fakeFetch)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
})
afterEach(() => {
  vi.useRealTimers()
})

/** Advances time and waits for the requests that this starts. */
async function advance(sync: SheetSync, ms: number): Promise<void> {
  vi.advanceTimersByTime(ms)
  await sync.refresh()
}

describe('SheetSync', () => {
  test('stores edits locally at once, saves them in one write, then deletes the draft', async () => {
    const slot = fakeDraftSlot()
    const sync = open(slot)
    expect(sync.saveState.value).toBe('untouched')
    for (const text of ['a', 'ab', 'abc']) sync.change(workWith(text))
    expect([sync.saveState.value, slot.read(), onServer()]).toMatchObject(['saving', { work: workWith('abc') }, null])
    await advance(sync, SAVE_INTERVAL_MS)
    expect([sync.saveState.value, slot.read(), onServer(), server.writes]).toEqual(['server', null, workWith('abc'), 1])
  })

  test("retains a sheet's original data on another device, whatever was played since", async () => {
    await type(open(), 'begun')
    const later = { ...createSheetWork('explain'), given: { kind: 'shards', nodes: 3, ranges: 10, unserved: [] } }
    expect(open(fakeDraftSlot(), later).work.value).toEqual(workWith('begun'))
  })

  test('reports local storage while offline, and saves after reconnecting', async () => {
    const [sync, withoutStorage] = [open(), open(fakeDraftSlot(false))]
    server.connection = 'deaf'
    await type(withoutStorage, 'lost')
    vi.clearAllTimers()
    await type(sync, 'offline')
    expect([sync.saveState.value, withoutStorage.saveState.value]).toEqual(['browser', 'nowhere'])
    server.connection = 'up'
    await advance(sync, RETRY_INTERVAL_MS)
    expect([sync.saveState.value, onServer()]).toEqual(['server', workWith('offline')])
  })

  test('does not report saved while a later edit is unsaved', async () => {
    const sync = open()
    vi.stubGlobal('fetch', (path: string, sent: { body: string }) => {
      sync.change(workWith('ab'))
      return fakeFetch(path, sent)
    })
    await type(sync, 'a')
    expect([sync.saveState.value, sync.work.value, onServer()]).toEqual(['saving', workWith('ab'), workWith('a')])
  })

  test.each([
    ['own', 'old laptop'],
    ['rival', 'new laptop'],
  ] as const)('a stale draft overwrites nothing until the student chooses: %s', async (which, text) => {
    const slot = fakeDraftSlot()
    server.connection = 'deaf'
    await type(open(slot), 'old laptop')
    vi.clearAllTimers()
    server.connection = 'up'
    await type(open(), 'new laptop')
    const old = open(slot)
    await old.save()
    await old.submit()
    expect([old.work.value, old.conflict.value, onServer()]).toEqual(
      ['old laptop', 'new laptop', 'new laptop'].map(workWith),
    )
    old.resolveConflict(which)
    await old.save()
    expect([old.work.value, onServer(), old.saveState.value, slot.read()]).toEqual([
      workWith(text),
      workWith(text),
      'server',
      null,
    ])
  })

  test('reports a conflict in an edited page and updates an idle one', async () => {
    const [first, second, idle] = [open(), open(), open()]
    await type(first, 'first')
    await type(second, 'second')
    await idle.refresh()
    expect([second.conflict.value, idle.work.value, onServer()]).toEqual(['first', 'first', 'first'].map(workWith))
  })

  test('does not treat its own unacknowledged write as a conflict after a reload', async () => {
    const slot = fakeDraftSlot()
    const sync = open(slot)
    server.connection = 'mute'
    await type(sync, 'a')
    sync.change(workWith('ab'))
    vi.clearAllTimers()
    server.connection = 'up'
    const reloaded = open(slot)
    await reloaded.save()
    expect([reloaded.conflict.value, onServer()]).toEqual([null, workWith('ab')])
  })

  test('submits the latest edit, and can resubmit after a change', async () => {
    const sync = open()
    sync.change(workWith('one'))
    await sync.submit()
    expect([sync.summary.value, sync.submitState.value]).toMatchObject([{ handed: { n: 1 }, hasDraft: false }, 'idle'])
    await type(sync, 'two')
    expect([sync.summary.value?.hasDraft, server.piece.content]).toEqual([true, JSON.stringify(workWith('one'))])
    await sync.submit()
    expect([sync.summary.value?.handed?.n, server.piece.content]).toEqual([2, JSON.stringify(workWith('two'))])
  })

  test('submits once after a double click', async () => {
    const sync = open()
    sync.change(workWith('one'))
    await Promise.all([sync.submit(), sync.submit()])
    expect(server.writes).toBe(1)
  })

  test('withdraws the failure of a submission that turns out to have arrived', async () => {
    const sync = open()
    sync.change(workWith('one'))
    server.connection = 'mute'
    void sync.submit()
    await vi.advanceTimersByTimeAsync(60_000)
    expect(sync.submitState.value).toBe('failed')
    server.connection = 'up'
    await sync.refresh()
    expect(sync.submitState.value).toBe('idle')
  })

  test.each([false, true])(
    'still reports a failure if the server has only a draft, in a resubmission: %s',
    async isResubmission => {
      const sync = open()
      if (isResubmission) await sync.submit()
      await type(sync, 'two')
      stubApi(() => errorResponse(403))
      await sync.submit()
      await sync.refresh()
      expect(sync.submitState.value).toBe('failed')
    },
  )

  test('does not repeat a save that the server has refused', async () => {
    const requests = stubApi(() => errorResponse(403))
    await type(open(), 'refused')
    await vi.advanceTimersByTimeAsync(RETRY_INTERVAL_MS)
    expect(requests).toHaveLength(1)
  })

  test('repeats a refresh that failed during an outage', async () => {
    const sync = open()
    await type(open(), 'elsewhere')
    server.connection = 'deaf'
    await sync.refresh()
    server.connection = 'up'
    await vi.advanceTimersByTimeAsync(RETRY_INTERVAL_MS)
    expect(sync.work.value).toEqual(workWith('elsewhere'))
  })

  test('keeps the text on the page when the server comes back with older data', async () => {
    const sync = open()
    await type(sync, 'one')
    const backup = server.piece
    await type(sync, 'one two')
    server.piece = backup
    await sync.refresh()
    await sync.save()
    expect([sync.work.value, onServer()]).toEqual(['one two', 'one two'].map(workWith))
  })

  test("does not let a draft overwrite a merged record's work that has the same revision", async () => {
    const slot = fakeDraftSlot()
    const sync = open(slot)
    await type(sync, 'first record')
    sync.change(workWith('first record, unsaved'))
    vi.clearAllTimers()
    server.piece = pieceOf('ana', item, null)
    await type(open(), 'second record')
    expect(open(slot).conflict.value).toEqual(workWith('second record'))
  })

  test('continues a draft in the format of earlier versions', async () => {
    const slot = fakeDraftSlot()
    await type(open(), 'a')
    slot.write({ work: workWith('ab'), baseRevision: 1, unacknowledged: [] })
    await open(slot).save()
    expect([onServer(), slot.read()]).toEqual([workWith('ab'), null])
  })

  test('shows both versions if the student types before the edits of another tab have arrived', () => {
    const slot = fakeDraftSlot()
    const [first, second] = [open(slot), open(slot)]
    first.change(workWith('first'))
    second.change(workWith('second'))
    expect([second.work.value, second.conflict.value]).toEqual(['second', 'first'].map(workWith))
  })

  test('stores work in the browser without a class, and ignores an invalid draft', () => {
    const slot = fakeDraftSlot()
    const openOffline = () => new SheetSync(createSheetWork('explain'), slot, null)
    openOffline().change(workWith('mine'))
    expect([openOffline().work.value, openOffline().saveState.value]).toEqual([workWith('mine'), 'browser'])
    slot.write({ work: { ...workWith('mine'), given: 7 }, baseRevision: 0, unacknowledged: [] })
    expect(openOffline().work.value).toEqual(createSheetWork('explain'))
  })
})

describe('SheetSync in two tabs', () => {
  /** Returns a tab that has shown an edit of the typing tab. The save of that edit is not due. */
  function openTabs() {
    const slot = fakeDraftSlot()
    const [typing, other] = [open(slot), open(slot)]
    other.watchTabs()
    typing.change(workWith('a'))
    vi.clearAllTimers()
    slot.notifyTabs()
    return { slot, typing, other }
  }

  test("shows the other tab's draft, and does not send it", async () => {
    const { other } = openTabs()
    await other.save()
    expect([other.work.value, server.writes]).toEqual([workWith('a'), 0])
  })

  test('sends that draft when the student turns to this tab', async () => {
    const { other } = openTabs()
    await other.resume()
    await advance(other, SAVE_INTERVAL_MS)
    expect(onServer()).toEqual(workWith('a'))
  })

  test('sends that draft when the other tab closes', async () => {
    const { slot, typing, other } = openTabs()
    typing.release()
    slot.notifyTabs()
    await advance(other, SAVE_INTERVAL_MS)
    expect(onServer()).toEqual(workWith('a'))
  })

  test('follows the other tab to a saved version that it never saw as a draft', async () => {
    const { slot, typing, other } = openTabs()
    await type(typing, 'ab')
    slot.notifyTabs()
    await other.save()
    expect([other.work.value, other.saveState.value]).toEqual([workWith('ab'), 'server'])
  })

  test('does not go back to an older draft that arrives late', async () => {
    const { slot, typing } = openTabs()
    const older = slot.read() as object
    typing.change(workWith('ab'))
    slot.write(older)
    await typing.save()
    expect(onServer()).toEqual(workWith('ab'))
  })

  test('overwrites its own earlier version, which another tab has saved, without a conflict', async () => {
    const { typing } = openTabs()
    await type(open(), 'a')
    await type(typing, 'ab')
    expect([typing.conflict.value, onServer()]).toEqual([null, workWith('ab')])
  })

  test('retains what the other tab types while a save is on its way', async () => {
    const { slot, typing, other } = openTabs()
    vi.stubGlobal('fetch', (path: string, sent: { body: string }) => {
      other.change(workWith('ab'))
      return fakeFetch(path, sent)
    })
    await typing.save()
    expect([typing.work.value, slot.read()]).toMatchObject([workWith('ab'), { work: workWith('ab') }])
  })

  test('reports no conflict in the background, only once the student is back', async () => {
    const { typing } = openTabs()
    await type(open(), 'elsewhere')
    await typing.pause()
    expect(typing.conflict.value).toBeNull()
    await typing.resume()
    expect(typing.conflict.value).toEqual(workWith('elsewhere'))
  })

  test('neither loses nor resends its text in the background when the server has older data', async () => {
    const { slot, typing } = openTabs()
    await typing.save()
    const backup = server.piece
    await type(typing, 'ab')
    await typing.pause()
    server.piece = backup
    await typing.refresh()
    expect([typing.work.value, slot.read()]).toEqual([workWith('ab'), null])
  })
})

test('a worksheet that was just assigned to take home opens as that assignment', () => {
  const pieces = [toOwnPieceSummary(pieceOf('ana', item, null))]
  const roundFor = (round: number) =>
    defaultSheetRound('explain', { round: 3, pieces, takeHome: [{ sheet: 'explain', round }] }, [])
  expect([3, 2].map(roundFor)).toEqual([3, 1])
})

test("defaults to the started sheet's round until it is submitted and a newer round applies", () => {
  const started = toOwnPieceSummary(pieceOf('ana', item, null))
  const submitted = {
    ...started,
    handed: { n: 1, atMs: 1, firstAtMs: 1, by: 'student', about: null, found: null },
  } as const
  const defaultRound = (pieces: (typeof started)[], mission: string) =>
    defaultSheetRound('explain', { round: 2, pieces }, [{ round: 2, mission, clusters: [] }])
  expect([
    defaultRound([], 'cap'),
    defaultRound([started], 'sharding'),
    defaultRound([submitted], 'cap'),
    defaultRound([submitted], 'sharding'),
  ]).toEqual([2, 1, 1, 2])
})
