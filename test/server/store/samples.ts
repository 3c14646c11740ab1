import { expect } from 'vitest'
import { groupCommitSeconds } from '#server/infra/metrics.ts'
import type { NewRecord, ShareLink, StoreErrorCode } from '#server/store/types.ts'

/** Sample data and assertions for store tests. */

export const aClass = (classId: string, createdAtMs = 1_000) => ({
  classId,
  createdAtMs,
  instructorSecretHash: 'hash',
  body: { names: ['Ada'] },
})
export const anInput = (clientSeq: number, author = 'seat:1'): NewRecord => ({
  round: 1,
  cluster: 0,
  author,
  clientSeq,
  body: { clientSeq },
})
export const aShare = (shareId: string, untilMs: number, recordingId = 'R'): ShareLink => ({
  shareId,
  recordingId,
  names: true,
  untilMs,
})
export const aWatermark = (toMs: number, round = 1, cluster: number | null = null): NewRecord => ({
  round,
  cluster,
  author: null,
  clientSeq: null,
  body: { toMs },
})

/** Expects a `StoreError` with this code and a readable message. */
export async function expectRefusal(call: Promise<unknown>, code: StoreErrorCode): Promise<void> {
  await expect(call).rejects.toMatchObject({
    name: 'StoreError',
    code,
    message: expect.stringMatching(/^[A-Z].*\.?$/s),
  })
}

/** Returns the number of group commits that the stores of this process have completed. */
export async function countCommits(): Promise<number> {
  const { values } = await groupCommitSeconds.get()
  return values.find(({ metricName }) => metricName?.endsWith('_count'))?.value ?? 0
}
