import { vi } from 'vitest'
import type { ApiResult, ClassAccess } from '#client/api/http.ts'
import { enrol } from '#client/api/work.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import type { WorkItem } from '#shared/wire/work.ts'
import { openClassAt } from '../harness/classroom.ts'
import type { ClassKeys } from '../harness/stored-roster.ts'

/** Helpers for testing work submission through the browser's own API functions. */

export const ITEM: WorkItem = { kind: 'sheet', name: 'explain', occasion: 'r0' }

export const EXERCISE: Exercise = {
  id: 'e1',
  mission: 'quorum-store',
  level: 'L2',
  nodes: 5,
  sheets: ['partition-table'],
  dueAtMs: 1,
}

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

/** Enrols students in a new class, or in `existing`. */
export async function createClassWithStudents(
  url: string,
  count: number,
  existing?: ClassKeys,
): Promise<{ instructor: ClassAccess; students: EnrolledStudent[] }> {
  const { code, secret } = existing ?? (await openClassAt(url))
  const students: EnrolledStudent[] = []
  for (let n = 1; n <= count; n++) {
    const { student, token } = await unwrap(enrol(code, `Student ${n}`))
    students.push({ code, key: token, id: student.id })
  }
  return { instructor: { code, key: secret }, students }
}
