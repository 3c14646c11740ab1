import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { updateHistoryState } from '#client/storage/history-entry.ts'
import { takeUrlCredential } from '#client/storage/url-credential.ts'
import { draftSlot } from '#client/storage/drafts.ts'
import { listPreviousStudents } from '#client/api/identities.ts'
import { formatSeatHash, loadSeat, saveSeat } from '#client/storage/seats.ts'
import type { SavedSeat } from '#client/storage/seats.ts'
import { joinClass } from '#client/model/student/student-session.ts'
import { CLOSE_CODES } from '#shared/wire/messages.ts'
import { errorResponse, stubApi, stubPage } from '../../fake-browser.ts'
import { stubRoom } from '../../room/fake-room.ts'

const CODE = 'ABC234'
const ann = { name: 'Ann', token: 'ann.1' }
const ben = { name: 'Ben', token: 'ben.1' }

/** Joins a fake room. `welcome` gives the page Ann's seat. */
async function join(seat: SavedSeat = ann) {
  const room = stubRoom()
  const session = joinClass(CODE, seat)
  onTestFinished(() => session.close())
  await vi.advanceTimersByTimeAsync(0)
  const welcome = (listed: { isListed?: true } = {}): void =>
    room.events?.message('welcome', { token: ann.token, student: 'ann', nextSeq: 1, ...listed })
  return { room, welcome }
}

beforeEach(() => {
  stubPage('/play')
  vi.useFakeTimers()
  return () => vi.useRealTimers()
})

describe("a student's seat", () => {
  test('is saved at the welcome, and its token is used to reconnect', async () => {
    const { room, welcome } = await join({ name: 'Ann', token: null })
    welcome()
    room.events?.closed(1006, '')
    await vi.advanceTimersByTimeAsync(300)
    expect([loadSeat(CODE), room.joins[1]]).toMatchObject([ann, ann])
  })

  test.each([
    [{}, { namesake: 'ask' }],
    [{ isNamesake: true }, { namesake: 'claim' }],
    [{ isNamesake: false }, { namesake: undefined }],
  ])('is requested with the saved token, after %j with %j', async (answer, expected) => {
    saveSeat(CODE, ben)
    updateHistoryState(answer)
    const { room } = await join({ name: 'Ann', token: null })
    expect(room.joins).toEqual([
      { role: 'student', name: 'Ann', pageLoadId: expect.any(String) as string, existingToken: ben.token, ...expected },
    ])
  })

  test('does not undo a sign-in in another tab when it reconnects', async () => {
    const { welcome } = await join()
    welcome()
    saveSeat(CODE, ben)
    welcome()
    expect([loadSeat(CODE), takeUrlCredential()]).toEqual([ben, formatSeatHash(ann)])
  })

  test('from a link remembers the student who was signed in before', async () => {
    stubPage(`/play${formatSeatHash(ann)}`)
    stubApi(() => ({ student: ben }))
    saveSeat(CODE, ben)
    const { welcome } = await join()
    welcome()
    await expect.poll(() => loadSeat(CODE)).toEqual(ann)
    expect(listPreviousStudents(CODE)).toMatchObject([{ token: ben.token }])
  })

  test('with a personal link is not left in the history entry for the next user', async () => {
    stubPage(`/play${formatSeatHash(ann)}`)
    const { welcome } = await join()
    welcome({ isListed: true })
    expect([loadSeat(CODE), takeUrlCredential()]).toEqual([ann, ''])
  })

  test.each([
    ['is deleted with its drafts when the student is removed', CLOSE_CODES.removed, ann, null, null],
    ['of another student stays when this one is removed', CLOSE_CODES.removed, ben, ben, null],
    ['stays with its drafts when the server does not know its token', CLOSE_CODES.evicted, ann, ann, {}],
  ])('%s', async (_what, closeCode, saved, seat, draft) => {
    const { room, welcome } = await join()
    welcome()
    saveSeat(CODE, saved)
    draftSlot(CODE, 'ann-item').write({})
    room.events?.closed(closeCode, '')
    await vi.dynamicImportSettled()
    expect([loadSeat(CODE), draftSlot(CODE, 'ann-item').read(), takeUrlCredential()]).toEqual([seat, draft, ''])
  })

  test('in a class that has ended is saved once the server confirms its token', async () => {
    stubApi(({ key }) => (key === ann.token ? { isListed: false } : errorResponse(403)))
    const { room } = await join()
    room.events?.closed(CLOSE_CODES.ended, '')
    await expect.poll(() => loadSeat(CODE)).toEqual(ann)
  })
})
