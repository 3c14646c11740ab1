import type { Exercise } from '#shared/classroom/exercises.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { PersonalLinks, StudentCredentials } from '#shared/wire/work.ts'
import { openClassAt } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import type { HttpResult } from '../../../server/harness/played-class.ts'
import { taskOf } from '../../../shared/lesson/homework/solved.ts'

export const SHEET = 'sheet.explain.r0'

export type WorkApi = <T>(key: string, method: string, path: string, body?: unknown) => Promise<HttpResult<T>>

/** Returns a function that calls the work API of a class with any key. */
export const workApiOf =
  (url: string, code: string): WorkApi =>
  (key, method, path, body) =>
    httpRequest(url, `/api/classes/${code}/work${path}`, { keys: key === '' ? [] : [key], method, body })

/** Creates a class with the students Ada and Eve, and a function that calls its work API with any key. */
export async function createClassWithAdaAndEve(url: string) {
  const { code, secret } = await openClassAt(url)
  const request = workApiOf(url, code)
  const enrol = async (name: string): Promise<StudentCredentials> =>
    (await request<StudentCredentials>('', 'POST', '/students', { name })).body
  return { code, secret, request, ada: await enrol('Ada'), eve: await enrol('Eve') }
}

/** Like `createClassWithAdaAndEve`, with Ana on the class list. She has not used her link yet. */
export async function createClassWithListedAna(url: string) {
  const created = await createClassWithAdaAndEve(url)
  const { request, secret } = created
  await request(secret, 'POST', '/list', { people: [{ key: 'a1', name: 'Ana' }] })
  return { ...created, ana: (await request<PersonalLinks>(secret, 'GET', '/links')).body.links[0]! }
}

/** Sets a round of `election` as homework. `item` is the key under which it is handed in. */
export async function setHomework(request: WorkApi, secret: string) {
  const { id: _id, ...spec } = taskOf('election').exercise
  const task = taskOf('election', (await request<Exercise>(secret, 'POST', '/homework', spec)).body)
  return { task, item: itemKey(roundItemOf(task.exercise)) }
}

/** Adds `count` people to the class list, and returns their credentials. */
export async function addListedStudents(request: WorkApi, secret: string, count: number) {
  const people = Array.from({ length: count }, (_, n) => ({ key: `id${n}`, name: `Student ${n}` }))
  await request(secret, 'POST', '/list', { people })
  return (await request<PersonalLinks>(secret, 'GET', '/links')).body.links
}

/** Returns the request body of a page's first write. */
export const firstWrite = (content: Json, shouldSubmit = true) => ({
  baseRevision: 0,
  writer: 'page',
  count: 1,
  content,
  submit: shouldSubmit,
})
