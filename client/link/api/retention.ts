import type { ClassKeeping, Keep, ServerKeeps } from '../../../shared/wire/keeping.ts'
import { askServer } from './http.ts'
import type { Asked, Question } from './http.ts'
import { KEYS_HEADER } from '../../../shared/wire/headers.ts'

/** How long the server keeps a class, and how whoever opened it deletes it. `key`: the host's own. */

const answerMsMax = 20_000

const ask = <T>(path: string, key: string | null, method?: Question['method'], body?: object): Promise<Asked<T>> =>
  askServer(path, {
    answerMsMax,
    ...(key === null ? {} : { headers: { [KEYS_HEADER]: `Bearer ${key}` } }),
    ...(method === undefined ? {} : { method }),
    ...(body === undefined ? {} : { body }),
  })

const pathOf = (code: string): string => `/api/classes/${encodeURIComponent(code)}`

export const askServerKeeps = (): Promise<Asked<ServerKeeps>> => ask('/api/privacy', null)
export const askKeeping = (code: string, key: string): Promise<Asked<ClassKeeping>> =>
  ask(`${pathOf(code)}/keeping`, key)
export const chooseKeeping = (code: string, key: string, keep: Keep): Promise<Asked<ClassKeeping>> =>
  ask(`${pathOf(code)}/keeping`, key, 'PUT', { keep })
export const bringBack = (code: string, key: string): Promise<Asked<ClassKeeping>> =>
  ask(`${pathOf(code)}/back`, key, 'POST')
export const eraseNames = (code: string, key: string): Promise<Asked<null>> =>
  ask(`${pathOf(code)}/names`, key, 'DELETE')
export const eraseClass = (code: string, key: string): Promise<Asked<null>> => ask(pathOf(code), key, 'DELETE')
