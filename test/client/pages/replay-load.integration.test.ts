import { expect, onTestFinished, test, vi } from 'vitest'
import { loadRecordingText } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { replay } from '../../helpers/recordings.ts'

test('the replay page loads a long round in many tasks, with the same digest', async () => {
  const options = { seed: 7, nodes: 7, durationMs: 600_000, rules: 'good', chaos: 'random' } as const
  const recording = recordHeadlessRound(missions['election']!, options)
  // Every step of the replay seems to take 100 ms.
  let nowMs = 0
  const now = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 100))
  onTestFinished(() => now.mockRestore())
  let state: LoadState | undefined
  const seenBetweenTasks = new Set<LoadState | undefined>()
  const onState = (next: LoadState): void => {
    state = next
    setTimeout(() => seenBetweenTasks.add(state))
  }
  await loadRecordingText(encodeRecording(recording), 'long.jsonl', onState, new AbortController().signal)
  expect(state?.state === 'ready' && state.round.replayed.digest).toBe(replay(recording).digest)
  expect(seenBetweenTasks.size).toBeGreaterThan(3)
})
