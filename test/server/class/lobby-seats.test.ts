import { describe, expect, test } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { writeLobby } from '#server/class/lobby.ts'
import { Lobby } from '#shared/wire/lobby.ts'
import { FakeConnection } from '../harness/session.ts'
import { openSmallClass } from './small-class.ts'

/** Writes the lobby of a class, and returns it with all its seats. */
function write(session: ClassSession, lobby = new Lobby()) {
  writeLobby(lobby, session)
  return { lobby, seats: [...lobby.clusters].flatMap(({ seats }) => [...seats]) }
}

describe('the lobby', () => {
  test('previews the seating of the connected students, and shrinks with it', async () => {
    const { session, ada, run } = await openSmallClass('lobby', { studentCount: 4, setup: { clusterSize: 5 } })
    const { lobby, seats } = write(session)
    await run({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
    expect([seats.length, write(session, lobby).seats.length]).toEqual([5, 6])
    ada.leave()
    expect(write(session, lobby).seats).toHaveLength(3)
  })

  test.each([
    ['briefing', 'bot'],
    ['round', 'student'],
  ] as const)(
    'in the %s shows the seat of a student who has just left as played by the %s',
    async (phase, playedBy) => {
      const { session, ada } = await openSmallClass(phase)
      ada.leave()
      expect(write(session).seats.find(({ student }) => student === ada.id)).toMatchObject({ here: false, playedBy })
    },
  )

  test.each([
    ['lobby', false],
    ['briefing', true],
    ['debrief', false],
  ] as const)('in the %s shows the roles of the next round: %s', async (phase, hasRoles) => {
    const { session } = await openSmallClass(phase, { setup: { missionId: 'lease', clusterSize: 5 } })
    expect(write(session).seats.some(({ role }) => role !== '')).toBe(hasRoles)
  })

  test('lists the students who wait for a seat', async () => {
    const { session } = await openSmallClass('round', { studentCount: 3 })
    await FakeConnection.student(session, 'Cy')
    expect([...write(session).lobby.waiting].map(({ name }) => name)).toEqual(['Cy'])
  })

  test('shows a pause and its reason only until the round ends', async () => {
    const { session, end } = await openSmallClass('round')
    session.round?.freeze({ code: 'disk-full' })
    const { lobby } = write(session)
    expect([lobby.paused, lobby.pauseReason?.code]).toEqual([true, 'disk-full'])
    await end()
    write(session, lobby)
    expect([lobby.paused, lobby.pauseReason]).toEqual([false, undefined])
  })
})
