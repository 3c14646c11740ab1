import { vi } from 'vitest'
import type { ApiResult } from '#client/link/api/http.ts'
import { enrol } from '#client/link/api/work.ts'
import type { ClassAccess } from '#client/link/api/access.ts'
import type { WorkItem } from '#shared/wire/work.ts'
import { openClassAt } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'

/** Helpers for testing work submission through the browser's own API functions. */

export const ITEM: WorkItem = { kind: 'sheet', name: 'explain', occasion: 'r0' }

const realFetch = fetch

/** Stubs `fetch` so that paths resolve against `url()`, as they would on a page of that server. */
export function routeFetchTo(url: () => string): void {
  vi.stubGlobal('fetch', (path: string | URL | Request, init?: RequestInit) =>
    realFetch(typeof path === 'string' && path.startsWith('/') ? url() + path : path, init),
  )
}

/** Returns the value of a successful result, and throws otherwise. */
export async function unwrap<T>(pending: Promise<ApiResult<T>>): Promise<T> {
  const result = await pending
  if (!result.ok) throw new Error(`refused: ${result.reason}`)
  return result.value
}

export interface EnrolledStudent extends ClassAccess {
  id: string
}

export async function createClassWithStudents(
  url: string,
  count: number,
): Promise<{ instructor: ClassAccess; students: EnrolledStudent[] }> {
  const { code, secret } = await openClassAt(url)
  const students: EnrolledStudent[] = []
  for (let n = 1; n <= count; n++) {
    const { student, token } = await unwrap(enrol(code, `Student ${n}`))
    students.push({ code, key: token, id: student.id })
  }
  return { instructor: { code, key: secret }, students }
}

/**
 * Enrols `count` names. Three requests in ten have the instructor's key, so that a full roster stays within both rate
 * limits (360 of 400 and 840 of 900) even if all requests fall into one window.
 */
export async function enrolMany(url: string, { code, key }: ClassAccess, count: number): Promise<void> {
  for (let n = 0; n < count; n++) {
    const request = { method: 'POST', keys: n % 10 < 3 ? [key] : [], body: { name: `Name ${n}` } }
    const { status } = await httpRequest(url, `/api/classes/${code}/work/students`, request)
    if (status !== 200) throw new Error(`enrolment ${n} was answered with ${status}`)
  }
}
