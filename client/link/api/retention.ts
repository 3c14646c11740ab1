import type { ClassKeeping, Keep, ServerKeeps } from '#shared/wire/keeping.ts'
import { fetchClassJson } from './access.ts'
import { fetchJson } from './http.ts'
import type { ApiResult } from './http.ts'

/** Requests that read and set a class's retention, and delete it. `key` is the primary instructor's key. */

const answerMsMax = 20_000

export const fetchRetentionPolicy = (): Promise<ApiResult<ServerKeeps>> => fetchJson('/api/privacy', { answerMsMax })
export const fetchClassRetention = (code: string, key: string): Promise<ApiResult<ClassKeeping>> =>
  fetchClassJson({ code, key }, '/keeping', { answerMsMax })
export const chooseKeeping = (code: string, key: string, keep: Keep): Promise<ApiResult<ClassKeeping>> =>
  fetchClassJson({ code, key }, '/keeping', { answerMsMax, method: 'PUT', body: { keep } })
export const bringBack = (code: string, key: string): Promise<ApiResult<ClassKeeping>> =>
  fetchClassJson({ code, key }, '/back', { answerMsMax, method: 'POST' })
export const eraseNames = (code: string, key: string): Promise<ApiResult<null>> =>
  fetchClassJson({ code, key }, '/names', { answerMsMax, method: 'DELETE' })
export const eraseClass = (code: string, key: string): Promise<ApiResult<null>> =>
  fetchClassJson({ code, key }, '', { answerMsMax, method: 'DELETE' })
