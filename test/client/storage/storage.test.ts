import { deflateRawSync, gzipSync } from 'node:zlib'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { fetchRecordingInfo } from '#client/api/recording-info.ts'
import { gzip, isGzip, gunzip } from '#client/storage/gzip.ts'
import { draftSlot, studentDraftSlot } from '#client/storage/drafts.ts'
import {
  homeworkStorageKey,
  HomeworkStore,
  moveStoredHomework,
  readStoredHomework,
  writeStoredHomework,
} from '#client/pages/homework/storage.ts'
import {
  findSavedClass,
  hasTermData,
  loadSavedClasses,
  removeSavedClass,
  saveClass,
  termStorageKey,
} from '#client/storage/saved-classes.ts'
import { getKeyHeaders } from '#client/storage/key-headers.ts'
import { handOverRecording, loadHandedOverRecording } from '#client/storage/hand-over.ts'
import { listPreviousStudents, switchStudent } from '#client/api/identities.ts'
import { discardDraft, lessonDrafts, storeDraft } from '#client/storage/lesson-drafts.ts'
import type { LessonDraft } from '#client/storage/lesson-drafts.ts'
import { decodeFragment } from '#client/storage/packed-fragment.ts'
import { loadSeat, saveSeat } from '#client/storage/seats.ts'
import { deleteClassWork, deleteStudentWork } from '#client/storage/student-data.ts'
import { recoverSeat } from '#client/api/recover-seat.ts'
import { listShares, createShare, revokeShare } from '#client/api/shares.ts'
import { loadRecordingFile, loadRecordingById } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import { ShareRoundDialog } from '#client/pages/replay/dialogs.tsx'
import { texts } from '#text/replay'
import { readBearerKeys } from '#server/http/bearer-keys.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording, RECORDING_CHARS_MAX } from '#shared/recording/format.ts'
import { newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { election } from '#shared/missions/election/index.ts'
import type { RecordingViewer } from '#shared/wire/recording-info.ts'
import { KEYS_PER_REQUEST_MAX } from '#shared/wire/share.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { errorResponse, stubApi, stubPage, stubStorage } from '../fake-browser.ts'

beforeEach(stubStorage)
afterEach(() => vi.unstubAllGlobals())

interface RecordedRequest {
  url: string
  method: string
  authorization: string | null
}
/** Stubs `fetch` with a sequence of responses. Returns the list in which requests are recorded. */
function stubServer(...responses: readonly { status: number; body?: unknown }[]): RecordedRequest[] {
  const requests: RecordedRequest[] = []
  vi.stubGlobal('fetch', async (url: string, { method = 'GET', headers }: RequestInit = {}) => {
    requests.push({ url, method, authorization: new Headers(headers).get(KEYS_HEADER) })
    const { status, body } = responses[requests.length - 1] ?? { status: 500 }
    return body === undefined ? new Response(null, { status }) : Response.json(body, { status })
  })
  return requests
}

const text = encodeRecording(
  recordHeadlessRound(election, { seed: 7, nodes: 5, durationMs: 120_000, rules: 'eager', chaos: 'random' }),
)
const publicInfo = { viewer: 'anyone', clusters: [], seats: [] }

describe('stored work', () => {
  test('follows a student into a merged record, and goes to nobody else', () => {
    draftSlot('ABC234', 'ana-item').write({ text: 'mine' })
    expect(studentDraftSlot('ABC234', 'ben', [], 'item').read()).toBeNull()
    expect(studentDraftSlot('ABC234', 'listed', ['ana'], 'item').read()).toEqual({ text: 'mine' })
  })

  test('of a merged record does not replace the current draft, and stays', () => {
    draftSlot('ABC234', 'ana-item').write({ text: 'old' })
    draftSlot('ABC234', 'listed-item').write({ text: 'current' })
    expect(studentDraftSlot('ABC234', 'listed', ['ana'], 'item').read()).toEqual({ text: 'current' })
    expect(draftSlot('ABC234', 'ana-item').read()).toEqual({ text: 'old' })
  })

  test('stays where it is if storage is too full to move it', () => {
    draftSlot('ABC234', 'ana-item').write({ text: 'mine' })
    writeStoredHomework('from', { round: 'saved' })
    vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
      throw new Error('full')
    })
    studentDraftSlot('ABC234', 'listed', ['ana'], 'item')
    moveStoredHomework('from', 'to')
    expect([draftSlot('ABC234', 'ana-item').read(), readStoredHomework('from').round]).toEqual([
      { text: 'mine' },
      'saved',
    ])
  })

  test('of two records is merged as unsent homework, and no differing answer is lost', () => {
    writeStoredHomework('from', { round: 'saved', attempts: ['a', 'b'], answers: { one: 'old', two: 'only' } })
    writeStoredHomework('to', { attempts: ['b'], chosen: 'b', answers: { one: 'new' }, isSent: true })
    moveStoredHomework('from', 'to')
    expect(readStoredHomework('to')).toMatchObject({
      round: 'saved',
      attempts: ['a', 'b'],
      chosen: 'b',
      answers: { one: 'new', two: 'only' },
      isSent: false,
    })
    expect(readStoredHomework('from').answers['one']).toBe('old')
  })

  test('is deleted for one student or one class, and for no other', () => {
    const others = ['netsplit-draft-XYZ789-ana-item', 'netsplit-seat-XYZ789', 'netsplit-term-ABC234']
    const ofClass = [
      'draft-ABC234-anabel-item',
      'homework-ABC234-ben-e1',
      'seat-ABC234',
      'refused-ABC234',
      'identities-ABC234',
    ].map(key => `netsplit-${key}`)
    for (const key of [
      ...others,
      ...ofClass,
      'netsplit-draft-ABC234-ana-item',
      'netsplit-homework-ABC234-ana-e1.round',
    ])
      localStorage.setItem(key, '1')
    deleteStudentWork('ABC234', 'ana')
    expect(Object.keys(localStorage)).toEqual([...others, ...ofClass])
    deleteClassWork('ABC234')
    expect(Object.keys(localStorage)).toEqual(others)
  })

  function draftOf(title: string): LessonDraft {
    const base = { ...newLesson('election'), title }
    return { base, plan: base, selected: { step: 0 } }
  }

  test("includes a lesson's draft of version 3.0, with the lesson's faults in its round", () => {
    const { base, selected } = draftOf('old')
    const old = { ...base, mission: { ...base.mission, faults: 'none' } }
    localStorage.setItem('netsplit-lesson-drafts', JSON.stringify([{ base: old, plan: old, selected }]))
    onTestFinished(() => void (lessonDrafts.value = []))
    storeDraft(draftOf('new'))
    expect(lessonDrafts.value[1]?.plan.steps[1]?.cues).toMatchObject([{ kind: 'round', faults: 'none' }])
  })

  test("includes another tab's draft of a lesson after this tab has stored and discarded its own", () => {
    localStorage.setItem('netsplit-lesson-drafts', JSON.stringify([draftOf('theirs')]))
    onTestFinished(() => void (lessonDrafts.value = []))
    storeDraft(draftOf('mine'))
    discardDraft(draftOf('mine').base)
    expect(lessonDrafts.value).toEqual([draftOf('theirs')])
  })

  test("includes a lesson's draft that storage refused, after another lesson is edited", () => {
    onTestFinished(() => void (lessonDrafts.value = []))
    vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
      throw new Error('full')
    })
    for (const title of ['first', 'second']) storeDraft(draftOf(title))
    expect(lessonDrafts.value).toEqual([draftOf('second'), draftOf('first')])
  })

  test('includes the attempts and worksheets of two tabs that have not heard of each other', () => {
    const [first, second] = [new HomeworkStore('', 'e1', null), new HomeworkStore('', 'e1', null)]
    second.update({ attempts: ['b'], answers: { one: 'newer', two: 'only there' }, isSent: true })
    first.update({ attempts: ['a'], answers: { one: 'stale', three: 'only here' }, isSent: false })
    expect(readStoredHomework(homeworkStorageKey('', 'e1', null))).toMatchObject({
      attempts: ['b', 'a'],
      answers: { one: 'newer', two: 'only there', three: 'only here' },
      isSent: false,
    })
  })

  test("includes another tab's round when homework that storage refused is written later", () => {
    const [first, second] = [new HomeworkStore('', 'e1', null), new HomeworkStore('', 'e1', null)]
    vi.spyOn(localStorage, 'setItem').mockImplementationOnce(() => {
      throw new Error('full')
    })
    first.update({ answers: { one: 'refused' } })
    second.update({ round: 'newer' })
    first.update({ name: 'Ana' })
    expect(readStoredHomework(homeworkStorageKey('', 'e1', null))).toMatchObject({
      answers: { one: 'refused' },
      round: 'newer',
    })
  })

  test('stays on the page if storage is too full to move it to a new seat', () => {
    const store = new HomeworkStore('ABC234', 'e1', null)
    store.update({ attempts: ['a'] })
    vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
      throw new Error('full')
    })
    store.adoptUnseatedWork('ana')
    expect([store.state.value.attempts, store.isPersisted]).toEqual([['a'], false])
  })

  test('includes homework that an earlier version stored in one entry', () => {
    const homework = { name: '', round: null, attempts: ['code'], chosen: 'code', answers: { form: 'text' } }
    const key = homeworkStorageKey('ABC234', 'e1', 'ana')
    localStorage.setItem('netsplit-homework-ABC234-e1', JSON.stringify(homework))
    moveStoredHomework(homeworkStorageKey('ABC234', 'e1', null), key)
    expect([readStoredHomework(key), localStorage.getItem('netsplit-homework-ABC234-e1')]).toMatchObject([
      homework,
      null,
    ])
  })
})

describe('stored access keys', () => {
  test('include the key that a new one has replaced, and the new link counts as unsaved', () => {
    saveClass({ code: 'ABC234', secret: 'old', title: 'A class', isLinkSaved: true })
    saveClass({ code: 'ABC234', secret: 'new', title: 'A class' })
    expect(findSavedClass('ABC234')).toEqual({
      code: 'ABC234',
      secret: 'new',
      title: 'A class',
      earlierSecrets: ['old'],
    })
  })

  test('retain their history and their saved link when the same key is saved again', () => {
    for (const secret of ['first', 'second', 'third']) saveClass({ code: 'ABC234', secret, title: '' })
    saveClass({ code: 'ABC234', secret: 'second', title: '', isLinkSaved: true })
    saveClass({ code: 'ABC234', secret: 'second', title: 'Renamed' })
    expect(loadSavedClasses()).toMatchObject([
      { title: 'Renamed', isLinkSaved: true, earlierSecrets: ['third', 'first'] },
    ])
  })

  test("are removed one class at a time, with that class's cached results", () => {
    for (const code of ['ABC234', 'XYZ789']) {
      saveClass({ code, secret: 'key', title: '' })
      localStorage.setItem(termStorageKey(code), '{}')
    }
    removeSavedClass('ABC234')
    expect([loadSavedClasses(), hasTermData('ABC234'), hasTermData('XYZ789')]).toMatchObject([
      [{ code: 'XYZ789' }],
      false,
      true,
    ])
  })

  test("are sent with their class code, the instructor's first, skipping seats without a token", () => {
    saveSeat('XYZ789', { name: 'Ann', token: 'abcdef123456.token' })
    saveSeat('XYZ788', { name: 'Ann', token: null })
    saveClass({ code: 'ABC234', secret: 'secret', title: 'A class' })
    localStorage.setItem('netsplit-theme', 'light')
    const authorization = getKeyHeaders()[KEYS_HEADER]
    expect(authorization).toBe('Bearer ABC234.secret,XYZ789.abcdef123456.token')
    expect(readBearerKeys(getKeyHeaders())).toEqual([
      { code: 'ABC234', key: 'secret' },
      { code: 'XYZ789', key: 'abcdef123456.token' },
    ])
  })

  test("are limited to the server's maximum, and empty when storage is forbidden", () => {
    for (let n = 0; n < KEYS_PER_REQUEST_MAX * 2; n++)
      saveSeat(
        `AB${String(n).padStart(2, '2').replaceAll(/[01]/g, 'X')}${'CDEFGHJK'[n % 8]}${'CDEFGHJK'[Math.floor(n / 8)]}`,
        { name: 'Ann', token: 'abcdef123456.token' },
      )
    expect(readBearerKeys(getKeyHeaders())).toHaveLength(KEYS_PER_REQUEST_MAX)
    const deny = (): never => {
      throw new Error('denied')
    }
    vi.stubGlobal('localStorage', {
      getItem: deny,
      key: deny,
      get length() {
        return deny()
      },
    })
    expect(getKeyHeaders()).toEqual({})
  })
})

describe('signing in as another student', () => {
  const ann = { name: 'Ann', token: 'ann.1' }
  const ben = { name: 'Ben', token: 'ben.1' }
  const ownWork = (isListed: boolean) => ({ isListed, student: { name: 'Ann 2' } })

  test.each([
    ['a typed name under the name that the server has', () => ownWork(false), ['Ann 2']],
    ['a seat that the server does not know', () => errorResponse(403), ['Ann']],
    ['no personal link', () => ownWork(true), []],
    ['no personal link that was replaced', () => errorResponse(403, 'seat-link-replaced'), []],
  ])('remembers %s', async (_what, respond, names) => {
    saveSeat('ABC234', ann)
    stubApi(respond)
    await switchStudent('ABC234', ben)
    expect([loadSeat('ABC234'), listPreviousStudents('ABC234').map(({ student }) => student.name)]).toEqual([
      ben,
      names,
    ])
  })

  test('changes nothing while the server cannot say who is signed in', async () => {
    saveSeat('ABC234', ann)
    stubApi(() => errorResponse(503))
    expect([await switchStudent('ABC234', ben), loadSeat('ABC234')]).toEqual([false, ann])
  })

  test('does not offer the current student as a previous one', async () => {
    saveSeat('ABC234', ann)
    stubApi(() => ownWork(false))
    for (const seat of [ben, ann, { ...ann, token: 'ann.2' }]) await switchStudent('ABC234', seat)
    expect(listPreviousStudents('ABC234').map(({ token }) => token)).toEqual([ben.token])
  })
})

describe('a refused seat', () => {
  test('is restored once the server refuses its successor and accepts it again', async () => {
    stubApi(({ key }) => (key === 'second' ? {} : errorResponse(403)))
    const results: boolean[] = []
    for (const token of ['first', 'second', 'third']) {
      saveSeat('ABC234', { name: `Ann ${token}`, token })
      results.push(await recoverSeat('ABC234', token))
    }
    expect([results, loadSeat('ABC234')]).toEqual([[false, false, true], { name: 'Ann second', token: 'second' }])
  })

  test('does not replace a saved seat that the server has not refused', async () => {
    stubApi(() => ({}))
    saveSeat('ABC234', { name: 'Ann', token: 'first' })
    await recoverSeat('ABC234', 'first')
    saveSeat('ABC234', { name: 'Ben', token: 'second' })
    expect([await recoverSeat('ABC234', 'from a link'), loadSeat('ABC234')?.token]).toEqual([false, 'second'])
  })
})

test('a fragment that decompresses to more than 64 KiB is invalid', async () => {
  const decode = (length: number) =>
    decodeFragment('#plan=', `#plan=${deflateRawSync('a'.repeat(length)).toString('base64url')}`)
  expect([(await decode(65_536))?.length, await decode(65_537)]).toEqual([65_536, null])
})

test('a recording that is too large to hand over does not leave the previous one for the next tab', () => {
  stubPage()
  vi.stubGlobal('handedOverRecording', undefined)
  handOverRecording('earlier')
  vi.spyOn(sessionStorage, 'setItem').mockImplementation(() => {
    throw new Error('full')
  })
  expect([handOverRecording('later'), loadHandedOverRecording()]).toEqual([false, null])
})

describe('recording info', () => {
  test('is requested with the stored keys, if there are any', async () => {
    const requests = stubServer({ status: 200, body: publicInfo }, { status: 200, body: publicInfo })
    expect(await fetchRecordingInfo('a/b')).toEqual(publicInfo)
    saveSeat('XYZ789', { name: 'Ann', token: 't' })
    await fetchRecordingInfo('id')
    expect(requests).toEqual([
      { url: '/api/recordings/a%2Fb/about', method: 'GET', authorization: null },
      { url: '/api/recordings/id/about', method: 'GET', authorization: 'Bearer XYZ789.t' },
    ])
  })

  test('is retried without keys when rate limited, and is null on other failures', async () => {
    saveSeat('XYZ789', { name: 'Ann', token: 't' })
    const requests = stubServer({ status: 429, body: {} }, { status: 200, body: publicInfo })
    expect(await fetchRecordingInfo('id')).toEqual(publicInfo)
    expect(requests.map(({ authorization }) => authorization)).toEqual(['Bearer XYZ789.t', null])
    for (const status of [404, 409, 410, 500]) {
      stubServer({ status, body: { error: 'No.' } })
      expect(await fetchRecordingInfo('id')).toBeNull()
    }
    vi.stubGlobal('fetch', async () => {
      throw new TypeError('no network')
    })
    expect(await fetchRecordingInfo('id')).toBeNull()
  })

  test('uses the key of the oldest of forty classes for its recordings and links', async () => {
    for (let n = 0; n < 40; n++) saveClass({ code: `CODE${n}`, secret: `secret${n}`, title: '' })
    const instructorInfo = { ...publicInfo, viewer: 'instructor', classCode: 'CODE0' }
    const requests = stubServer({ status: 200, body: publicInfo }, { status: 200, body: instructorInfo })
    expect(await fetchRecordingInfo('id')).toEqual(instructorInfo)
    await listShares('id')
    expect(requests.map(({ authorization }) => authorization?.includes('CODE0.secret0'))).toEqual([false, true, true])
  })

  test('also uses that key for the recording while the info request is pending', async () => {
    for (let n = 0; n < 40; n++) saveClass({ code: `CODE${n}`, secret: `secret${n}`, title: '' })
    const instructorInfo = { ...publicInfo, viewer: 'instructor', classCode: 'CODE0' }
    const textsWithKey: boolean[] = []
    let infoRequestCount = 0
    vi.stubGlobal('fetch', async (url: string, { headers }: RequestInit) => {
      const hasKey = new Headers(headers).get(KEYS_HEADER)?.includes('CODE0.secret0') === true
      if (!url.endsWith('/about')) textsWithKey.push(hasKey)
      // The first response arrives last.
      else if (infoRequestCount++ === 0) await sleep(20)
      return url.endsWith('/about')
        ? Response.json(hasKey ? instructorInfo : publicInfo)
        : new Response(null, { status: 404 })
    })
    const [about] = await Promise.all([
      fetchRecordingInfo('id'),
      loadRecordingById('id', () => {}, new AbortController().signal),
    ])
    expect([about, textsWithKey]).toEqual([instructorInfo, [true]])
  })

  test('lists, creates and revokes share links, and reports refusals', async () => {
    const link = { id: 's', names: true, untilMs: 5 }
    const requests = stubServer(
      { status: 200, body: { shares: [link] } },
      { status: 201, body: link },
      { status: 204 },
      {
        status: 409,
        body: {
          code: 409,
          error: 'A recording has at most 20 links. Revoke one first.',
          reason: { code: 'too-many-links', max: 20 },
        },
      },
    )
    expect(await listShares('id')).toEqual({ ok: true, value: [link] })
    expect(await createShare('id', { names: true, days: 1 })).toEqual({ ok: true, value: link })
    expect(await revokeShare('id', 's/')).toEqual({ ok: true, value: null })
    expect(await createShare('id', { names: true, days: 1 })).toEqual({
      ok: false,
      reason: 'A recording has at most 20 links. Revoke one first.',
      isNotFound: false,
    })
    expect(requests.map(({ method, url }) => `${method} ${url}`)).toEqual([
      'GET /api/recordings/id/shares',
      'POST /api/recordings/id/shares',
      'DELETE /api/recordings/id/shares/s%2F',
      'POST /api/recordings/id/shares',
    ])
    vi.stubGlobal('fetch', async () => {
      throw new TypeError('no network')
    })
    expect(await listShares('id')).toMatchObject({
      ok: false,
      reason: expect.stringMatching(/does not answer/) as string,
    })
  })
})

describe('gzipped recording', { tags: 'slow' }, () => {
  /** Loads the file and returns the final state. */
  async function load(file: File): Promise<LoadState> {
    let last: LoadState = { state: 'idle' }
    await loadRecordingFile(
      file,
      state => {
        last = state
      },
      new AbortController().signal,
    )
    return last
  }

  test('round-trips, is smaller and is standard gzip', async () => {
    const file = await gzip(text)
    expect(file.size).toBeLessThan(text.length * 0.8)
    expect([await isGzip(file), await isGzip(new Blob([text])), await isGzip(new Blob([]))]).toEqual([
      true,
      false,
      false,
    ])
    const unpack = async (packed: Blob, bytesMax: number): Promise<string | false> => {
      const result = await gunzip(packed, bytesMax)
      return result.ok && result.content.text()
    }
    expect(await unpack(file, text.length)).toBe(text)
    expect(await unpack(new Blob([gzipSync('Zo\u00eb '.repeat(100_000))]), 1e6)).toBe('Zo\u00eb '.repeat(100_000))
    expect(await load(new File([file], 'round.jsonl.gz'))).toMatchObject({
      state: 'ready',
      text,
      name: 'round.jsonl',
    })
    // The file name does not matter.
    expect(await load(new File([file], 'round'))).toMatchObject({ state: 'ready', text })
  })

  test('stops reading a decompression bomb at the size limit', async () => {
    let cancelled = false
    // The end of this file never arrives, so a reader that went on past the limit would not return.
    const bomb = {
      stream: () =>
        new ReadableStream<Uint8Array<ArrayBuffer>>({
          start: to => to.enqueue(Uint8Array.from(gzipSync(Buffer.alloc(20_000_000)).subarray(0, -100))),
          cancel() {
            cancelled = true
          },
        }),
    }
    expect(await gunzip(bomb as unknown as Blob, 2_000_000)).toEqual({ ok: false, reason: 'tooLarge' })
    await expect.poll(() => cancelled).toBe(true)
    const maxMb = RECORDING_CHARS_MAX / 1_000_000
    expect(await load(new File([gzipSync(Buffer.alloc(RECORDING_CHARS_MAX + 1))], 'bomb.jsonl.gz'))).toEqual({
      state: 'failed',
      statusText: `This file exceeds ${maxMb} MB, as it is or when decompressed. No recording is that large, so it was not opened.`,
      canRetry: false,
    })
  })

  describe.each([
    ['gzipped', (bytes: Buffer) => Uint8Array.from(gzipSync(bytes))],
    ['not gzipped', (bytes: Buffer) => Uint8Array.from(bytes)],
  ])('when it is %s', (_, pack) => {
    test('is read in UTF-16 with a byte order mark', async () => {
      const file = new File([pack(Buffer.from(`\uFEFF${text}`, 'utf16le'))], 'round')
      expect(await load(file)).toMatchObject({ state: 'ready', text })
    })

    test('is refused for its encoding in UTF-16 without a mark', async () => {
      const file = new File([pack(Buffer.from(text, 'utf16le'))], 'round')
      expect(await load(file)).toMatchObject({ state: 'failed', statusText: expect.stringContaining('UTF-8') })
    })
  })

  test('gives the limit for a file that is too large without gzip', async () => {
    const file = Object.defineProperty(new File([], 'round'), 'size', { value: RECORDING_CHARS_MAX + 1 })
    expect(await load(file)).toMatchObject({ state: 'failed', statusText: expect.stringContaining('64 MB') })
  })

  test('rejects a truncated or corrupted file with an explanation', async () => {
    const whole = gzipSync(text)
    const corrupted = Uint8Array.from(whole)
    corrupted[Math.floor(corrupted.length / 2)]! ^= 0xff
    for (const bytes of [whole.subarray(0, whole.length - 20), corrupted, whole.subarray(0, 2)]) {
      expect(await load(new File([Uint8Array.from(bytes)], 'round.jsonl.gz'))).toEqual({
        state: 'failed',
        statusText: texts.links.damaged,
        canRetry: false,
      })
    }
  })
})

describe('expired link', () => {
  test('is reported on the replay page without a retry', async () => {
    stubServer({ status: 410, body: { code: 410, error: 'Other words.' } })
    let last: LoadState = { state: 'idle' }
    await loadRecordingById(
      'id',
      state => {
        last = state
      },
      new AbortController().signal,
    )
    expect(last).toEqual({
      state: 'failed',
      statusText: 'This link has expired. Ask your instructor for a new one.',
      canRetry: false,
    })
  })
})

describe('ShareSheet', () => {
  /** Collects the component names and text in a shallowly rendered tree. */
  function collectRendered(node: unknown): string[] {
    if (typeof node === 'string') return [node]
    if (Array.isArray(node)) return node.flatMap(collectRendered)
    if (typeof node !== 'object' || node === null || !('props' in node)) return []
    const { type, props } = node as { type: unknown; props: { children?: unknown } }
    return [...(typeof type === 'function' ? [type.name] : []), ...collectRendered(props.children)]
  }
  const sheet = (viewer: RecordingViewer | null, id: string | null = 'id'): string[] =>
    collectRendered(
      ShareRoundDialog({
        id,
        info: viewer === null ? null : { viewer, clusters: [], seats: [] },
        text,
        fragment: '',
        name: 'id.jsonl',
        onClose: () => {},
      }),
    )

  test('offers the file to everyone, and links only to instructors for a stored recording', () => {
    expect(sheet('instructor')).toContain('Links')
    for (const viewer of ['student', 'link with names', 'anyone', null] as const) {
      expect(sheet(viewer)).not.toContain('Links')
      expect(sheet(viewer)).toContain(texts.links.only)
    }
    expect(sheet(null, null)).toContain('PageLink')
    for (const rendered of [sheet('instructor'), sheet('anyone'), sheet(null, null)])
      expect(rendered).toContain(texts.links.download)
  })
})
