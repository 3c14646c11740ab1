import { beforeAll, describe, expect, test } from 'vitest'
import type { Fact } from '#shared/sim/model/facts.ts'
import { expectOk, factsOf, openClassAt, startTestServer } from './classroom.ts'
import { TestClock } from './clock.ts'
import { IDLE_STUDENT, joinMessyClass } from './messy-class.ts'

async function playRound() {
  const clock = new TestClock()
  const server = await startTestServer({ clock })
  try {
    const { instructor, students, addFaults } = await joinMessyClass(
      server.url,
      await openClassAt(server.url),
      clock,
      5,
    )
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'quorum-store', level: 'L2', clusterSize: 5, minutes: 3 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    addFaults()
    await clock.advance(181_000)
    await instructor.first('recordings')
    const { moves } = await students.get(IDLE_STUDENT)!.first('result')
    return { facts: factsOf(instructor, 0), moves }
  } finally {
    await server.stop()
  }
}

describe('a messy class', { tags: 'slow' }, () => {
  let round: Awaited<ReturnType<typeof playRound>>
  beforeAll(async () => {
    round = await playRound()
  })

  test('is wrong in about a fifth of its moves', () => {
    const { right, wrong, late } = round.moves
    expect(wrong / (right + wrong + late)).toBeGreaterThan(0.1)
    expect(wrong / (right + wrong + late)).toBeLessThan(0.35)
  })

  test('has one student for whom a bot stands in', () =>
    expect(round.facts.filter(({ kind }) => kind === 'seat-changed')).toMatchObject([
      { playedBy: 'bot', reason: 'idle' },
    ]))

  test('has three faults at once', () => {
    const countBefore = (kind: Fact['kind']): number =>
      round.facts.filter(fact => fact.kind === kind && fact.atMs < 50_000).length
    expect(countBefore('fault-started') - countBefore('fault-ended')).toBeGreaterThanOrEqual(3)
  })

  test('plays the same round every time', async () => expect(await playRound()).toEqual(round))
})
