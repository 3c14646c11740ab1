// Requests that read and set how long a class is retained, and that delete or restore the class. `key` is the primary
// instructor's key.

import type { ClassRetention, RetentionOption, RetentionPolicy } from '#shared/wire/retention.ts'
import { fetchClassJson, fetchJson } from './http.ts'
import type { ApiResult } from './http.ts'

const timeoutMs = 20_000

export const fetchRetentionPolicy = (): Promise<ApiResult<RetentionPolicy>> => fetchJson('/api/privacy', { timeoutMs })
export const fetchClassRetention = (code: string, key: string): Promise<ApiResult<ClassRetention>> =>
  fetchClassJson({ code, key }, '/keeping', { timeoutMs })
export const setClassRetention = (
  code: string,
  key: string,
  option: RetentionOption,
): Promise<ApiResult<ClassRetention>> =>
  fetchClassJson({ code, key }, '/keeping', { timeoutMs, method: 'PUT', body: { retention: option } })
export const restoreClass = (code: string, key: string): Promise<ApiResult<ClassRetention>> =>
  fetchClassJson({ code, key }, '/back', { timeoutMs, method: 'POST' })
export const eraseNames = (code: string, key: string): Promise<ApiResult<null>> =>
  fetchClassJson({ code, key }, '/names', { timeoutMs, method: 'DELETE' })
export const eraseClass = (code: string, key: string): Promise<ApiResult<null>> =>
  fetchClassJson({ code, key }, '', { timeoutMs, method: 'DELETE' })
