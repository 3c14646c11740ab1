import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import type { HostCommand } from '#shared/wire/messages.ts'
import { sessionOf, Visitor } from '../harness/session.ts'

/** Students who let things wait: who sees it, when their node plays by its rules, and how they take it back. */

describe('idle students', () => {
  let session: ClassSession
  let host: Visitor
  beforeEach(async () => {
    vi.useFakeTimers()
    session = await sessionOf({ newSeed: () => 7 })
    host = await Visitor.host(session)
  })
  afterEach(async () => {
    vi.useRealTimers()
    await session.dispose()
  })

  const done = async (command: HostCommand): Promise<void> => expect(await host.command(command)).toBeNull()
  async function play(names: readonly string[], clusterSize = 3): Promise<Visitor[]> {
    const students: Visitor[] = []
    for (const name of names) students.push(await Visitor.student(session, name))
    await done({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize })
    await done({ kind: 'brief' })
    await done({ kind: 'start', chaos: false })
    return students
  }
  /** Lets time pass until it is so. */
  async function until(what: string, isSo: () => boolean): Promise<void> {
    for (let seconds = 0; !isSo(); seconds++) {
      if (seconds > 200) throw new Error(`waited in vain for ${what}`)
      await pass(1)
    }
  }
  const pass = (seconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(seconds * 1_000)
  const players = (): string =>
    (session.record.clusters[0]?.seats ?? []).map((_, seat) => session.round?.playedBy(0, seat)).join(' ')
  const idle = () => host.heard.idle?.at(-1)?.seats ?? []

  test('three who do nothing stop nobody: after 30 s of letting things wait their nodes play by their rules, and customers are served', async () => {
    await play(['Ann', 'Ben', 'Cho'])
    expect(players()).toBe('student student student')
    // The first is asked to stand after 18 s or more.
    await pass(100)
    expect(players()).toContain('bot')
    await pass(100)
    const facts = session.round?.clusters[0]?.facts ?? []
    expect(facts.filter(({ kind }) => kind === 'replied').length).toBeGreaterThan(3)
  })

  test('the instructor sees who lets what wait, from ten seconds on, and no more once they have acted', async () => {
    const [ann] = await play(['Ann'], 5)
    await done({ kind: 'stand-in', afterS: 0 })
    // Bots stand, and ask Ann for her vote.
    await until('somebody idle', () => idle().length > 0)
    expect(idle()).toMatchObject([{ cluster: 0, seat: 0, forMs: 10_000 }])
    expect(session.round?.clusters[0]?.scenario.rules).toHaveProperty(idle()[0]?.rule ?? '')
    await until('twenty seconds', () => idle()[0]?.forMs === 20_000)
    expect(players()).toBe('student bot bot bot bot')
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
    await pass(1)
    expect(idle()).toEqual([])
  })

  test('while the plan of a position waits, idle students hold it up for 15 s each, unless the instructor says never', async () => {
    for (const name of ['Ann', 'Ben', 'Cho', 'Dev', 'Eve']) await Visitor.student(session, name)
    const isHealed = (): boolean => session.round?.clusters[0]?.sim.hasReached('new-term-on-majority') === true
    for (const afterS of [120, 0]) {
      await done({ kind: 'stand-in', afterS })
      await done({ kind: 'set-up', scenario: 'replicated-log', level: 'L2', clusterSize: 5, position: 'figure-8' })
      await done({ kind: 'brief' })
      await done({ kind: 'start', chaos: true })
      await pass(90)
      expect(isHealed()).toBe(afterS > 0)
      await done({ kind: 'end' })
      await pass(2)
    }
  })

  test('a customer who had enough and left does not make it less: it adds up until a key is touched', async () => {
    const [ann] = await play(['Ann'], 5)
    await done({ kind: 'stand-in', afterS: 120 })
    const ranOut = (): number => session.round?.clusters[0]?.facts.filter(({ kind }) => kind === 'expired').length ?? 0
    await until('a customer who leaves', () => ranOut() > 0 && idle().length > 0)
    const before = idle()[0]?.forMs ?? 0
    await until('the next', () => (idle()[0]?.forMs ?? 0) > before)
    await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })
    await pass(5)
    expect(idle()).toEqual([])
  })

  test('the next key takes the node back and does what it says', async () => {
    const [ann] = await play(['Ann'], 5)
    await until('the bot', () => players().startsWith('bot'))
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
    await pass(1)
    expect(players()).toMatch(/^student/)
    const own = session.round?.clusters[0]?.facts.filter(fact => fact.kind === 'acted' && fact.rule === null) ?? []
    expect(own).toMatchObject([{ node: 'A', action: { kind: 'set-timeout', timeoutMs: 33_000 } }])
  })

  test('a node that was given to a bot comes back by a key too, and with the next round', async () => {
    const [ann] = await play(['Ann'])
    const bot = { kind: 'bot', student: ann!.id, on: true } as const
    await done(bot)
    await pass(1)
    expect(players()).toMatch(/^bot/)
    expect(await ann?.play()).toBeNull()
    await pass(1)
    expect(players()).toMatch(/^student/)
    await done(bot)
    await done({ kind: 'end' })
    await until('the end', () => session.record.phase === 'debrief')
    await done({ kind: 'brief' })
    await done({ kind: 'start', chaos: false })
    expect(players()).toMatch(/^student/)
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
  })

  test('who has nothing to decide, stands still or is asked something is not idle', async () => {
    await play(['Ann'])
    await done({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 45_000 })
    await pass(44)
    expect([players(), idle()]).toEqual(['student bot bot', []])
    await done({ kind: 'pause' })
    await pass(300)
    expect([players(), idle()]).toEqual(['student bot bot', []])
  })

  test('a latecomer has the seat of a student who is gone at once, and that one another when they return', async () => {
    const [ann, ben] = await play(['Ann', 'Ben', 'Cho'])
    await pass(20)
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
    await expect(Visitor.student(session, 'Dan').then(() => 'in')).rejects.toThrow('This class is full')
    ann?.leave()
    await expect(Visitor.student(session, 'Dan').then(() => 'in')).rejects.toThrow('This class is full')
    await pass(11)
    const dan = await Visitor.student(session, 'Dan')
    expect(session.record.clusters[0]?.seats[0]).toBe(dan.id)
    await pass(1)
    expect(players()).toBe('student student student')
    expect(dan.heard.self?.[0]?.self.id).toBe('A')
    ben?.leave()
    await pass(11)
    await ann?.comeBack()
    expect(session.record.clusters[0]?.seats).toEqual([dan.id, ann?.id, expect.any(String)])
    // All of them are on the list still: at the next briefing everybody has a seat.
    expect(session.record.students).toHaveLength(4)
  })

  test('who comes while the class is briefed finds a seat, in another cluster if need be', async () => {
    for (const name of ['Ann', 'Ben', 'Cho']) await Visitor.student(session, name)
    await done({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: 3 })
    await done({ kind: 'brief' })
    const dan = await Visitor.student(session, 'Dan')
    expect(session.record.clusters.map(({ seats }) => seats.includes(dan.id))).toEqual([false, true])
  })

  const setTimeoutTo = (timeoutMs: number) => ({ kind: 'set-timeout', timeoutMs })
  const facts = () => session.round?.clusters[0]?.facts ?? []

  test('three of five never touch a key: customers are served, and each of the three is back with one key', async () => {
    const three = await play(['Ann', 'Ben', 'Cho'], 5)
    await until('three stand-ins', () => players() === 'bot bot bot bot bot')
    await pass(60)
    expect(facts().filter(({ kind }) => kind === 'replied').length).toBeGreaterThan(5)
    expect(idle().map(({ isStoodIn }) => isStoodIn)).toEqual([true, true, true])
    for (const one of three) expect(await one.act(setTimeoutTo(33_000))).toBeNull()
    await pass(1)
    expect(players()).toBe('student student student bot bot')
  })

  test.each(['stay', 'leave'])('five who %s and do nothing do not earn what their stand-ins serve', async way => {
    const five = await play(['Ann', 'Ben', 'Cho', 'Dan', 'Eve'], 5)
    if (way === 'leave') for (const one of five) one.leave()
    await pass(302)
    const { earned = 0, sum } = session.scores.wall(0).score ?? {}
    const forfeited = sum?.forfeited ?? 0
    expect(earned + forfeited).toBe(facts().filter(({ kind }) => kind === 'replied').length)
    expect(forfeited).toBeGreaterThan(2 * earned)
  })

  test('two keys in the very moment of the stand-in take the node back, and act in their order', async () => {
    const [ann] = await play(['Ann'])
    session.seats.standIn(ann!.id)
    await Promise.all([ann!.act(setTimeoutTo(31_000)), ann!.act(setTimeoutTo(32_000))])
    await pass(1)
    expect(players()).toMatch(/^student/)
    expect(facts().flatMap(fact => (fact.kind === 'acted' && fact.rule === null ? [fact.action] : []))).toEqual(
      [31_000, 32_000].map(setTimeoutTo),
    )
  })

  test.each(['bot', 'stand-in'] as const)(
    'a node that the instructor gives back by "%s" stays with its student',
    async kind => {
      const [ann] = await play(['Ann'], 5)
      await until('the bot', () => players().startsWith('bot'))
      await done(kind === 'bot' ? { kind, student: ann!.id, on: false } : { kind, afterS: 0 })
      await pass(10)
      expect(players()).toMatch(/^student/)
    },
  )

  test('an idle student who reloads keeps the seat, and stays on the list', async () => {
    const [ann] = await play(['Ann'], 5)
    await until('the bot', () => players().startsWith('bot'))
    ann?.leave()
    await pass(2)
    expect(session.absent.size).toBe(0)
    await ann?.comeBack()
    await pass(2)
    expect(idle()).toMatchObject([{ seat: 0, isStoodIn: true }])
  })

  test('a latecomer does not inherit the mistakes of the seat, and the instructor is told', async () => {
    const [ann] = await play(['Ann', 'Ben', 'Cho'])
    const offered = (): number => session.round?.clusters[0]?.quality.result()[0]?.offered ?? 0
    await until('a decision', () => offered() > 0)
    ann?.leave()
    await pass(11)
    await Visitor.student(session, 'Dan')
    await pass(1)
    expect(offered()).toBe(0)
    expect(host.heard.notice?.at(-1)?.text).toBe('A latecomer now plays node A of Heron.')
  })

  test('what a student let wait in one round is forgotten in the next', async () => {
    await play(['Ann'], 5)
    await until('somebody idle', () => idle().length > 0)
    await done({ kind: 'end' })
    await until('the end', () => session.record.phase === 'debrief')
    await done({ kind: 'brief' })
    await done({ kind: 'start', chaos: false })
    await pass(2)
    expect(idle()).toEqual([])
  })
})
