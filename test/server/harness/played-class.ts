import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import type { RecordingShare } from '#shared/wire/share.ts'
import type { ServerReason } from '#shared/wire/errors.ts'
import { createTestClass, expectOk, startRound, until } from './classroom.ts'
import type { TestPage } from './classroom.ts'

/** A class that has played a round, and helpers for HTTP requests about it. */

export interface PlayedClass {
  url: string
  opened: CreatedClass
  instructor: TestPage
  students: TestPage[]
  /** The recording id of each cluster. */
  recordings: string[]
  tokens: string[]
  co: string
  projector: string
}

/** Plays a round in clusters of three, calls `during` while it runs, and ends it. */
export async function playedClass(
  url: string,
  count: number,
  during: (instructor: TestPage, students: TestPage[], opened: CreatedClass) => Promise<void> = async () => {},
): Promise<PlayedClass> {
  const { opened, instructor, students } = await createTestClass(url, count)
  await startRound(instructor, 3)
  await during(instructor, students, opened)
  await expectOk(instructor.command({ kind: 'end' }))
  const { recordings } = await instructor.first('recordings')
  const { links } = await instructor.first('instructorWelcome')
  const tokens = await Promise.all(students.map(async page => (await page.first('welcome')).token))
  await until('the debrief', () => instructor.lobby.phase === 'debrief')
  return {
    url,
    opened,
    instructor,
    students,
    recordings: recordings.map(({ id }) => id),
    tokens,
    co: links?.coInstructor ?? '',
    projector: links?.projector ?? '',
  }
}

export interface HttpResult<T> {
  status: number
  text: string
  body: T & { error?: string; reason?: ServerReason }
}

/** Sends a request, with `keys` as bearer credentials. */
export async function httpRequest<T>(
  url: string,
  path: string,
  { keys = [], method = 'GET', body }: { keys?: readonly string[]; method?: string; body?: unknown } = {},
): Promise<HttpResult<T>> {
  const response = await fetch(`${url}${path}`, {
    method,
    headers: {
      ...(keys.length === 0 ? {} : { authorization: `Bearer ${keys.join(',')}` }),
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  })
  const text = await response.text()
  let parsed: unknown = null
  try {
    parsed = JSON.parse(text)
  } catch {
    /* Not JSON: a recording or an empty body. */
  }
  return { status: response.status, text, body: parsed as T & { error?: string; reason?: ServerReason } }
}

export const fetchRecordingInfo = (url: string, id: string, ...keys: string[]): Promise<HttpResult<RecordingInfo>> =>
  httpRequest(url, `/api/recordings/${id}/about`, { keys })

/** Returns the student names in a response, in seat order. */
export const namesIn = ({ body }: HttpResult<RecordingInfo>): (string | null)[] => body.seats.map(({ name }) => name)

export async function createShareLink(
  url: string,
  id: string,
  key: string,
  options: unknown = { names: true, days: 7 },
): Promise<HttpResult<RecordingShare>> {
  return httpRequest(url, `/api/recordings/${id}/shares`, { keys: [key], method: 'POST', body: options })
}

/** Returns the concatenated responses of all routes for a recording id. */
export async function fetchAllRecordingRoutes(url: string, id: string, ...keys: string[]): Promise<string> {
  const responses = await Promise.all(
    ['', '/facts', '/about', '/shares'].map(path => httpRequest(url, `/api/recordings/${id}${path}`, { keys })),
  )
  return responses.map(({ text }) => text).join('\n')
}
