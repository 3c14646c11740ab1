import { expect, test } from 'vitest'
import { lobbyFields } from '#server/class/lobby.ts'
import type { Connection } from '#server/round/connection.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { withFaultsInAllRounds } from '../../helpers/lesson-faults.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { createTestSession } from '../harness/session.ts'

/** Returns a page without a socket that records the replies to its commands. */
function quietPage(): Connection & { answers: string[] } {
  const answers: string[] = []
  return {
    answers,
    close() {},
    send: (type, body) => {
      if (type === 'ack' || type === 'nack')
        answers.push(
          `${type} ${'error' in body ? JSON.stringify(body.error) : 'rejection' in body ? JSON.stringify(body.rejection) : ''}`.trim(),
        )
    },
  }
}

test('fault commands do not update the lobby, which would reveal them to students', async () => {
  const session = await createTestSession()
  let changes = 0
  session.events = {
    changed: () => {
      changes++
    },
    gone: () => {},
  }
  const page = quietPage()
  const who = await session.join({ role: 'instructor', secret: 'secret' }, page)
  let seq = 0
  const countLobbyUpdates = async (command: InstructorCommand): Promise<number> => {
    const before = changes
    await session.receive(who, page, { type: 'command', body: { seq: ++seq, command } })
    expect(page.answers.at(-1)).toBe('ack')
    return changes - before
  }
  try {
    const plan: FaultPlan = {
      format: PLAN_FORMAT,
      title: 'Cut',
      missionId: null,
      seed: null,
      steps: [{ do: 'fault', atMs: 60_000, type: 'partition', params: { side: ['leader'] }, durationMs: null }],
    }
    // Choosing the next round's plan is hidden too.
    expect([
      await countLobbyUpdates({ kind: 'plan', plan: null }),
      await countLobbyUpdates({ kind: 'plan', plan }),
    ]).toEqual([0, 0])
    await countLobbyUpdates({ kind: 'brief' })
    await countLobbyUpdates({ kind: 'start', chaos: true })
    // Pause, so that no timer updates interfere.
    expect(await countLobbyUpdates({ kind: 'pause' })).toBeGreaterThan(0)
    const fault = (n: number): Promise<number> =>
      countLobbyUpdates({ kind: 'fault', cluster: n, type: 'partition', params: { side: ['A'] }, durationMs: null })
    expect([
      await fault(0),
      await countLobbyUpdates({ kind: 'heal', cluster: 0, id: `h${seq}` }),
      await fault(0),
      await countLobbyUpdates({ kind: 'cancel-fault', cluster: null, id: 'own.plan0' }),
      await countLobbyUpdates({ kind: 'set-clocks', cluster: null }),
      await countLobbyUpdates({ kind: 'heal-all', cluster: null }),
      await countLobbyUpdates({ kind: 'halt', cluster: null }),
    ]).toEqual([0, 0, 0, 0, 0, 0, 0])
    expect(await countLobbyUpdates({ kind: 'speed', speed: 4 })).toBeGreaterThan(0)
  } finally {
    await session.dispose()
  }
})

test.each([
  ['mission', false],
  ['none', true],
] as const)("the lobby says whether a lesson with the faults '%s' lacks the mission's", async (faults, lacks) => {
  const session = await createTestSession()
  closeLater(() => session.dispose())
  const page = quietPage()
  const who = await session.join({ role: 'instructor', secret: 'secret' }, page)
  const plan = withFaultsInAllRounds(firstLesson, faults)
  await session.receive(who, page, { type: 'command', body: { seq: 1, command: { kind: 'session', plan } } })
  expect([page.answers.at(-1), lobbyFields(session).lacksMissionFaults]).toEqual(['ack', lacks])
})
