import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { pieceWriter } from '#client/link/api/work.ts'
import type { DraftSlot } from '#client/link/storage/drafts.ts'
import { RETRY_EVERY_MS, SAVE_EVERY_MS, SheetKeeper } from '#client/model/sheets/keeper.ts'
import { roundMeant } from '#client/model/sheets/occasion.ts'
import { drafted, handedIn, ownHead, ownPiece, pieceOf, standingOfWrite } from '#server/work/piece.ts'
import { beginWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Item, Write } from '#shared/wire/work.ts'

const item: Item = { kind: 'sheet', name: 'explain', occasion: 'r1' }
const saying = (text: string): SheetWork => ({ ...beginWork('explain'), answers: { product: '', text } })

/** The server's own steps behind `fetch`. `deaf`: nothing arrives. `mute`: it arrives, and the answer is lost. */
let server: { piece: ReturnType<typeof pieceOf>; line: 'up' | 'deaf' | 'mute'; writes: number }

function answer(_path: string, { body }: { body: string }): Promise<Response> {
  if (server.line === 'deaf') return Promise.reject(new TypeError('no line'))
  const write = JSON.parse(body) as Write
  const text = JSON.stringify(write.content)
  const standing = standingOfWrite(server.piece, write, text)
  server.writes++
  if (standing === 'next') server.piece = drafted(server.piece, write, text)
  if (standing === 'next' && write.handIn)
    server.piece = handedIn(server.piece, text, { atMs: 1, by: 'student', found: null })
  if (server.line === 'mute') return Promise.reject(new TypeError('no answer'))
  return Promise.resolve(
    Response.json(
      standing === 'behind'
        ? { outcome: 'newer', piece: ownPiece(server.piece) }
        : { outcome: 'kept', piece: ownHead(server.piece) },
    ),
  )
}

/** The storage of one browser. */
function browser(keeps = true): DraftSlot {
  let kept = 'null'
  return {
    read: () => JSON.parse(kept) as unknown,
    write(value) {
      if (keeps) kept = JSON.stringify(value)
      return keeps
    },
    watch: () => () => undefined,
  }
}

const open = (slot = browser(), fresh = beginWork('explain')): SheetKeeper =>
  new SheetKeeper(fresh, slot, {
    piece: ownPiece(server.piece),
    remote: {
      ask: () => Promise.resolve({ ok: true, value: ownPiece(server.piece) }),
      writerFrom: base => pieceWriter({ code: 'ABC234', key: 'token' }, item, base),
    },
  })
const onServer = (): unknown => ownPiece(server.piece).content

async function type(keeper: SheetKeeper, text: string): Promise<void> {
  keeper.change(saying(text))
  await keeper.save()
}

beforeEach(() => {
  server = { piece: pieceOf('ana', item, null), line: 'up', writes: 0 }
  vi.stubGlobal('fetch', answer)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
})
afterEach(() => {
  vi.useRealTimers()
})

/** Lets time pass, and waits for what began in it. */
async function pass(keeper: SheetKeeper, ms: number): Promise<void> {
  vi.advanceTimersByTime(ms)
  await keeper.refresh()
}

describe('a sheet that is typed in', () => {
  test('is in the browser at once, on the server in one write, and then there alone', async () => {
    const slot = browser()
    const keeper = open(slot)
    expect(keeper.kept.value).toBe('untouched')
    for (const text of ['a', 'ab', 'abc']) keeper.change(saying(text))
    expect([keeper.kept.value, slot.read(), onServer()]).toMatchObject(['saving', { work: saying('abc') }, null])
    await pass(keeper, SAVE_EVERY_MS)
    expect([keeper.kept.value, slot.read(), onServer(), server.writes]).toEqual(['server', null, saying('abc'), 1])
  })

  test('keeps what was given, on another laptop too, whatever has been played since', async () => {
    await type(open(), 'begun')
    const later = { ...beginWork('explain'), given: { kind: 'shards', nodes: 3, ranges: 10, unserved: [] } }
    expect(open(browser(), later).work.value).toEqual(saying('begun'))
  })

  test('says where it is while the line is down, and arrives by itself afterwards', async () => {
    const [keeper, forgetful] = [open(), open(browser(false))]
    server.line = 'deaf'
    await type(forgetful, 'lost')
    vi.clearAllTimers()
    await type(keeper, 'offline')
    expect([keeper.kept.value, forgetful.kept.value]).toEqual(['browser', 'nowhere'])
    server.line = 'up'
    await pass(keeper, RETRY_EVERY_MS)
    expect([keeper.kept.value, onServer()]).toEqual(['server', saying('offline')])
  })

  test('is not called saved while a later keystroke is not', async () => {
    const keeper = open()
    vi.stubGlobal('fetch', (path: string, sent: { body: string }) => {
      keeper.change(saying('ab'))
      return answer(path, sent)
    })
    await type(keeper, 'a')
    expect([keeper.kept.value, keeper.work.value, onServer()]).toEqual(['saving', saying('ab'), saying('a')])
  })

  test.each([
    ['own', 'old laptop'],
    ['rival', 'new laptop'],
  ] as const)('an older draft overwrites nothing until the student has chosen: %s', async (which, text) => {
    const slot = browser()
    server.line = 'deaf'
    await type(open(slot), 'old laptop')
    vi.clearAllTimers()
    server.line = 'up'
    await type(open(), 'new laptop')
    const old = open(slot)
    await old.save()
    await old.hand()
    expect([old.work.value, old.rival.value, onServer()]).toEqual(
      ['old laptop', 'new laptop', 'new laptop'].map(saying),
    )
    old.choose(which)
    await old.save()
    expect([old.work.value, onServer(), old.kept.value, slot.read()]).toEqual([
      saying(text),
      saying(text),
      'server',
      null,
    ])
  })

  test('of two open pages, one that was typed in is asked, and one that was not follows', async () => {
    const [first, second, idle] = [open(), open(), open()]
    await type(first, 'first')
    await type(second, 'second')
    await idle.refresh()
    expect([second.rival.value, idle.work.value, onServer()]).toEqual(['first', 'first', 'first'].map(saying))
  })

  test("an own write whose answer was lost is not taken for another laptop's after a reload", async () => {
    const slot = browser()
    const keeper = open(slot)
    server.line = 'mute'
    await type(keeper, 'a')
    keeper.change(saying('ab'))
    vi.clearAllTimers()
    server.line = 'up'
    const reloaded = open(slot)
    await reloaded.save()
    expect([reloaded.rival.value, onServer()]).toEqual([null, saying('ab')])
  })

  test('is handed in with its last keystroke, and again after a change', async () => {
    const keeper = open()
    keeper.change(saying('one'))
    await keeper.hand()
    expect([keeper.head.value, keeper.handIn.value]).toMatchObject([{ handed: { n: 1 }, hasDraft: false }, 'idle'])
    await type(keeper, 'two')
    expect([keeper.head.value?.hasDraft, server.piece.content]).toEqual([true, JSON.stringify(saying('one'))])
    await keeper.hand()
    expect([keeper.head.value?.handed?.n, server.piece.content]).toEqual([2, JSON.stringify(saying('two'))])
  })

  test('without a class stays in the browser; what somebody else wrote there counts as nothing', () => {
    const slot = browser()
    const alone = () => new SheetKeeper(beginWork('explain'), slot, null)
    alone().change(saying('mine'))
    expect([alone().work.value, alone().kept.value]).toEqual([saying('mine'), 'browser'])
    slot.write({ work: { ...saying('mine'), given: 7 }, base: 0, unanswered: [] })
    expect(alone().work.value).toEqual(beginWork('explain'))
  })
})

test('an address without a round means the sheet that was begun, until it is handed in and can be filled anew', () => {
  const begun = ownHead(pieceOf('ana', item, null))
  const handed = { ...begun, handed: { n: 1, atMs: 1, firstAtMs: 1, by: 'student', about: null, found: null } } as const
  const meant = (pieces: (typeof begun)[], scenario: string) =>
    roundMeant('explain', { round: 2, pieces }, [{ round: 2, scenario, clusters: [] }])
  expect([meant([], 'cap'), meant([begun], 'sharding'), meant([handed], 'cap'), meant([handed], 'sharding')]).toEqual([
    2, 1, 1, 2,
  ])
})
