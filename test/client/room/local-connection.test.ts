import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { createLocalConnection } from '#client/room/local-connection.ts'
import type { LocalRound } from '#client/room/local-connection.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'

describe('a round in the page', () => {
  const action = { kind: 'set-timeout', timeoutMs: 30_000 }
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
  afterEach(() => void vi.useRealTimers())

  async function start(options: Partial<LocalRound> = {}) {
    const mission = missions['election']!
    const settings = createSettings(mission, 7, 3, 60_000, 'L2', ['student', 'bot', 'bot'])
    const round = { mission, seed: 7, settings, steps: [], seat: 0, name: 'Ann', cluster: 'Practice', ...options }
    const link = createLocalConnection(round, {}, () => undefined)
    onTestFinished(() => link.close())
    await Promise.resolve()
    return link
  }

  test('skips the time in which the laptop slept', async () => {
    const link = await start()
    const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 30_000)
    link.pause(true)
    now.mockRestore()
    expect(link.sim.world.nowMs).toBe(0)
  })

  test('resumes after a reload with its moves, and stays paused', async () => {
    const inputs = [{ kind: 'act', seat: 0, atMs: 1_000, action } as const]
    const link = await start({ played: { inputs, untilMs: 2_000 } })
    vi.advanceTimersByTime(3_000)
    expect([link.inputs, link.lobby.value]).toMatchObject([inputs, { paused: true, elapsedMs: 2_000 }])
  })
})
