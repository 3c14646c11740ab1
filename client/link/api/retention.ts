import type { ClassKeeping, Keep, ServerKeeps } from '#shared/wire/keeping.ts'
import { askClass } from './access.ts'
import { askServer } from './http.ts'
import type { Asked } from './http.ts'

/** Requests that read and set a class's retention, and delete it. `key` is the primary instructor's key. */

const answerMsMax = 20_000

export const askServerKeeps = (): Promise<Asked<ServerKeeps>> => askServer('/api/privacy', { answerMsMax })
export const askKeeping = (code: string, key: string): Promise<Asked<ClassKeeping>> =>
  askClass({ code, key }, '/keeping', { answerMsMax })
export const chooseKeeping = (code: string, key: string, keep: Keep): Promise<Asked<ClassKeeping>> =>
  askClass({ code, key }, '/keeping', { answerMsMax, method: 'PUT', body: { keep } })
export const bringBack = (code: string, key: string): Promise<Asked<ClassKeeping>> =>
  askClass({ code, key }, '/back', { answerMsMax, method: 'POST' })
export const eraseNames = (code: string, key: string): Promise<Asked<null>> =>
  askClass({ code, key }, '/names', { answerMsMax, method: 'DELETE' })
export const eraseClass = (code: string, key: string): Promise<Asked<null>> =>
  askClass({ code, key }, '', { answerMsMax, method: 'DELETE' })
