import type { Json } from '#shared/sim/model/types.ts'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { openAt } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/shared-class.ts'
import type { Answered } from '../../../server/harness/shared-class.ts'

export const SHEET = 'sheet.explain.r0'

/** Creates a class with the students Ada and Eve, and a function that calls its work API with any key. */
export async function adaAndEve(url: string) {
  const { code, secret } = await openAt(url)
  const at = <T>(key: string, method: string, path: string, body?: unknown): Promise<Answered<T>> =>
    httpRequest(url, `/api/classes/${code}/work${path}`, { keys: key === '' ? [] : [key], method, body })
  const seat = async (name: string): Promise<StudentCredentials> =>
    (await at<StudentCredentials>('', 'POST', '/students', { name })).body
  return { code, secret, at, ada: await seat('Ada'), eve: await seat('Eve') }
}

/** Returns the request body of a page's first write. */
export const writeOf = (content: Json, handIn = true) => ({ base: 0, writer: 'page', count: 1, content, handIn })
