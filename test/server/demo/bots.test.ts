// Runs clusters of bots as their worker does, on a clock that the tests advance.

import { describe, expect, onTestFinished, test } from 'vitest'
import { runCommand } from '#server/class/commands/run-command.ts'
import { BotHost } from '#server/demo/bot-host.ts'
import { TICK_MS } from '#server/demo/clock.ts'
import { botNodeCounts, botSetupOfOutage } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { missions } from '#shared/missions/index.ts'
import { findOutage } from '#shared/outages/index.ts'
import { isVerified, parseRecording, replay } from '#shared/recording/replay.ts'
import type { BotRunStatus } from '#shared/wire/bots.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { createMessageParser } from '#shared/wire/parse.ts'
import { TestClock } from '../harness/clock.ts'

const RAFT: BotSetup = { missionId: 'replicated-log', faults: 'none' }
const SPEED = 4

const partition = (side: string[]): InstructorCommand => ({
  kind: 'fault',
  cluster: null,
  type: 'partition',
  params: { side },
  durationMs: null,
  seed: 1,
})
const crash = (node: string): InstructorCommand => ({
  kind: 'fault',
  cluster: null,
  type: 'crash',
  params: { nodes: [node] },
  durationMs: 5_000,
})

async function startBots(first: BotSetup) {
  const clock = new TestClock()
  const statuses: BotRunStatus[] = []
  const host = new BotHost(clock, status => statuses.push(status))
  let seq = 0
  const bots = {
    host,
    clock,
    status: (): BotRunStatus => statuses.at(-1)!,
    start: (setup: BotSetup): Promise<void> => host.start(setup, 'this cluster'),
    async press(command: InstructorCommand): Promise<void> {
      expect(await runCommand(host.run.session, { author: 'host', seq: ++seq }, command)).toBeNull()
      await clock.advance(TICK_MS)
    },
    async runTo(atMs: number): Promise<void> {
      const { cluster } = host.run
      while (!cluster.ended && cluster.displayMs(clock.now()) < atMs) await clock.tick(2 * TICK_MS)
    },
    /** Lists the starts and ends of the faults so far, with their times. */
    faults: (): object[] =>
      host.run.cluster.facts
        .filter(({ kind }) => kind.startsWith('fault-'))
        .map(({ n: _n, because: _because, ...fact }) => fact),
    believers: (): string[] =>
      host.run.cluster.sim.world.nodes.filter(node => node.misconception !== null).map(({ self }) => self.id),
    violated: (): string[] => [
      ...new Set(host.run.cluster.facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : []))),
    ],
  }
  await bots.start(first)
  onTestFinished(() => host.run.session.dispose())
  await bots.press({ kind: 'speed', speed: SPEED })
  return bots
}

describe('a cluster of bots', () => {
  test.each(Object.values(missions))('takes a fault, a pause and a step in $id, and replays exactly', async mission => {
    const nodes = botNodeCounts(mission, undefined).at(-1)
    const bots = await startBots({ missionId: mission.id, faults: 'mission', nodes })
    await bots.runTo(3_000)
    await bots.press(partition(['A']))
    await bots.runTo(10_000)
    await bots.press({ kind: 'pause' })
    await bots.press({ kind: 'step', cluster: 0 })
    const parsed = parseRecording(missions, await bots.host.end())
    if (!parsed.ok) throw new Error(parsed.error)
    const result = replay(mission, parsed.recording)
    expect([isVerified(result), parsed.recording.header.nodes.length]).toEqual([true, nodes])
    expect(result.facts).toEqual(bots.host.run.cluster.facts)
    expect(result.facts).toContainEqual(expect.objectContaining({ kind: 'fault-started', type: 'partition' }))
  })

  test('injects no fault of its own if only the user does', async () => {
    const bots = await startBots(RAFT)
    await bots.runTo(70_000)
    expect(bots.faults()).toEqual([])
  })

  test('injects the faults of a random plan', async () => {
    const bots = await startBots({ ...RAFT, faults: 'random' })
    await bots.runTo(120_000)
    expect(bots.faults()).not.toEqual([])
  })

  test('names the only bot that holds a misconception', async () => {
    const bots = await startBots({ ...RAFT, rules: 'commits-alone', faults: 'mission' })
    expect(bots.believers()).toEqual([bots.status().soleBeliever])
  })

  test("gives the leader a leader's misconception if only the user injects faults", async () => {
    const bots = await startBots({ ...RAFT, rules: 'commits-alone' })
    await bots.runTo(30_000)
    expect(bots.violated()).toContain('no-lost-commit')
  })

  test('gives one bot a misconception that is harmless if all share it', async () => {
    const bots = await startBots({ missionId: 'byzantine', rules: 'tie-means-attack', faults: 'none' })
    expect(bots.believers()).toHaveLength(1)
  })

  test('starts from the position that its misconception needs', async () => {
    const bots = await startBots({ ...RAFT, rules: 'counts-old-terms' })
    expect(bots.host.run.cluster.header.settings.position).toBe('figure-8')
  })

  test('has its recording after its time has run out', async () => {
    const bots = await startBots({ missionId: 'paxos', faults: 'none', position: 'two-gates' })
    await bots.runTo(Infinity)
    expect(parseRecording(missions, await bots.host.end())).toMatchObject({ ok: true, damage: null })
  })
})

describe('a change of belief', () => {
  async function startWithFaults(setup: BotSetup) {
    const bots = await startBots(setup)
    await bots.runTo(2_000)
    await bots.press(partition(['A', 'B']))
    await bots.runTo(6_000)
    await bots.press({ kind: 'heal-all', cluster: null })
    await bots.runTo(9_000)
    await bots.press(crash('C'))
    await bots.runTo(20_000)
    return bots
  }

  test('cures the stale read that a partition of the leader causes', async () => {
    const bots = await startBots({ ...RAFT, rules: 'reads-alone' })
    await bots.runTo(15_000)
    await bots.press(partition(['leaders-minority']))
    await bots.runTo(150_000)
    const faults = bots.faults()
    expect(bots.violated()).toEqual(['linearizable'])
    await bots.start(RAFT)
    await bots.runTo(150_000)
    expect([bots.faults(), bots.violated()]).toEqual([faults, []])
  })

  test('repeats the faults and heals at their times, every time', async () => {
    const bots = await startWithFaults(RAFT)
    const faults = bots.faults()
    expect(faults).toHaveLength(4)
    for (const rules of ['reads-alone', undefined, 'any-log']) {
      await bots.start({ ...RAFT, rules })
      await bots.runTo(20_000)
      expect([bots.faults(), bots.status().repeatedCount], rules).toEqual([faults, 2])
    }
  })

  test('keeps the faults that the run before had not reached, and those that were added to it', async () => {
    const bots = await startWithFaults(RAFT)
    await bots.start({ ...RAFT, rules: 'reads-alone' })
    await bots.press(crash('E'))
    await bots.start(RAFT)
    await bots.runTo(20_000)
    const started = bots.host.run.cluster.facts.filter(fact => fact.kind === 'fault-started')
    expect(started.map(({ params }) => params)).toEqual([{ nodes: ['E'] }, { side: ['A', 'B'] }, { nodes: ['C'] }])
  })

  test('repeats each planned fault once, and then goes on with the plan', async () => {
    const setup: BotSetup = { missionId: 'replicated-log', faults: 'mission' }
    const bots = await startBots({ ...setup, rules: 'takes-all' })
    await bots.runTo(70_000)
    const faults = bots.faults()
    await bots.start(setup)
    await bots.runTo(70_000)
    expect(bots.faults()).toEqual(faults)
    await bots.runTo(200_000)
    const started = bots.host.run.cluster.facts.filter(fact => fact.kind === 'fault-started')
    expect(started.filter(({ type }) => type === 'partition')).toHaveLength(2)
  })

  test('may move the belief to another bot', async () => {
    const setup = { ...RAFT, rules: 'commits-alone', believer: 'E' }
    const bots = await startWithFaults(setup)
    const faults = bots.faults()
    await bots.start({ ...setup, believer: 'B' })
    await bots.runTo(20_000)
    expect([bots.believers(), bots.faults()]).toEqual([['B'], faults])
  })

  test('repeats the faults of a run that has been unloaded', async () => {
    const bots = await startBots({ ...RAFT, rules: 'reads-alone' })
    await bots.press(partition(['A']))
    await bots.press({ kind: 'end' })
    const { session } = bots.host.run
    const isUnloaded = () => {
      // The memory budget does this on a real timer.
      session.roundLoader.check()
      return session.round === null
    }
    await bots.clock.advanceUntil('the unloading', isUnloaded, 1_000)
    expect(parseRecording(missions, await bots.host.end())).toMatchObject({ ok: true, damage: null })
    await bots.start(RAFT)
    expect([bots.status().repeatedCount, bots.host.run.speed]).toEqual([1, SPEED])
  })

  test('is like a change of parameter, also under a misconception', async () => {
    const setup: BotSetup = { missionId: 'replicated-log', faults: 'mission', rules: 'takes-all' }
    const bots = await startBots(setup)
    await bots.runTo(70_000)
    const faults = bots.faults()
    await bots.start({ ...setup, chosen: { preVote: 1 } })
    await bots.runTo(70_000)
    expect([bots.faults(), bots.host.run.cluster.header.settings.chosen]).toEqual([faults, { preVote: 1 }])
    expect(bots.status().repeatedCount).toBeGreaterThan(0)
  })

  test('keeps the speed', async () => {
    const bots = await startBots(RAFT)
    await bots.start({ ...RAFT, rules: 'reads-alone' })
    expect(bots.host.run.session.round?.speed).toBe(SPEED)
  })

  test.each([
    ['the same set-up', RAFT],
    ['another number of nodes', { ...RAFT, rules: 'reads-alone', nodes: 3 }],
  ])('is not %s, which starts without faults', async (_name, setup) => {
    const bots = await startWithFaults(RAFT)
    await bots.start(setup)
    await bots.runTo(20_000)
    expect(bots.faults()).toEqual([])
  })
})

describe('the comparison with an earlier run', () => {
  const WRONG = { ...RAFT, rules: 'reads-alone' }

  async function violate() {
    const bots = await startBots(WRONG)
    await bots.runTo(15_000)
    await bots.press(partition(['leaders-minority']))
    await bots.runTo(150_000)
    const { invariant, atMs } = bots.host.run.cluster.facts.find(fact => fact.kind === 'violated')!
    return { bots, atMs, earlier: { invariant, earlierAtMs: atMs, hadMisconception: true, earlierChosen: {} } }
  }

  test('waits for the time of the violation, and then reports the cure', async () => {
    const { bots, atMs, earlier } = await violate()
    await bots.start(RAFT)
    await bots.runTo(atMs - 2_000)
    expect(bots.status().comparison).toEqual({ ...earlier, faults: 'same', hasPassed: false, violatedAtMs: null })
    await bots.runTo(atMs + 5_000)
    expect(bots.status().comparison).toEqual({ ...earlier, faults: 'same', hasPassed: true, violatedAtMs: null })
  })

  test('notices that the user has healed a fault early', async () => {
    const { bots, atMs } = await violate()
    await bots.start(RAFT)
    await bots.runTo(16_000)
    await bots.press({ kind: 'heal-all', cluster: null })
    await bots.runTo(atMs + 5_000)
    expect(bots.status().comparison).toMatchObject({ faults: 'different', hasPassed: true })
  })

  /** Pauses the run, drops the next message that is sent, and resumes. */
  async function dropMessage(bots: Awaited<ReturnType<typeof startBots>>): Promise<void> {
    const { cluster } = bots.host.run
    await bots.press({ kind: 'pause' })
    const { length } = cluster.facts
    const findSent = () => cluster.facts.slice(length).find(fact => fact.kind === 'sent')
    while (findSent() === undefined) await bots.press({ kind: 'step', cluster: 0 })
    await bots.press({ kind: 'drop-message', cluster: 0, message: findSent()!.message, copy: 0 })
    await bots.press({ kind: 'resume' })
  }

  test('notices that the user has dropped another message', async () => {
    const { bots } = await violate()
    await bots.start(RAFT)
    await bots.runTo(10_000)
    await dropMessage(bots)
    await bots.runTo(20_000)
    expect(bots.status().comparison).toMatchObject({ faults: 'different' })
  })

  test('counts a repeated drop as the same fault', async () => {
    const bots = await startBots(WRONG)
    await bots.runTo(10_000)
    await dropMessage(bots)
    await bots.runTo(15_000)
    await bots.press(partition(['leaders-minority']))
    await bots.runTo(150_000)
    await bots.start(RAFT)
    await bots.runTo(20_000)
    expect(bots.host.run.cluster.facts.filter(({ kind }) => kind === 'caught')).toHaveLength(1)
    expect(bots.status().comparison).toMatchObject({ faults: 'same' })
  })

  test('outlasts a brief run in between, and reports a second violation', async () => {
    const { bots, atMs, earlier } = await violate()
    await bots.start(RAFT)
    await bots.start(WRONG)
    await bots.runTo(atMs + 5_000)
    expect(bots.status().comparison).toMatchObject({ ...earlier, violatedAtMs: atMs })
  })

  test('ends with a fresh start', async () => {
    const { bots } = await violate()
    await bots.start(RAFT)
    await bots.start(RAFT)
    await bots.runTo(5_000)
    expect(bots.status().comparison).toBeNull()
  })
})

describe('an outage', () => {
  const outage = findOutage('cloudflare-2020')!

  async function playBefore() {
    const bots = await startBots(botSetupOfOutage(outage))
    await bots.runTo(110_000)
    return bots
  }

  test('is cured on the same seed, with a fault that is aimed afresh', async () => {
    const bots = await playBefore()
    await bots.start(botSetupOfOutage(outage, 'cured'))
    await bots.runTo(110_000)
    expect([bots.host.run.options.seed, bots.status().repeatedCount]).toEqual([outage.seed, 0])
    expect(bots.faults()[0]).toMatchObject({ type: 'link' })
    expect(bots.status().findings).toMatchObject({ value: 0, earlier: [{ version: 'before', value: 1 }] })
  })

  test('keeps what a long run found through a brief one', async () => {
    const bots = await playBefore()
    for (const version of ['cured', 'before', 'cured'] as const) await bots.start(botSetupOfOutage(outage, version))
    expect(bots.status().findings?.earlier).toContainEqual(expect.objectContaining({ version: 'before', value: 1 }))
  })

  test('repeats the faults that the user has added', async () => {
    const bots = await startBots(botSetupOfOutage(outage))
    await bots.press(crash('C'))
    await bots.start(botSetupOfOutage(outage, 'cured'))
    expect(bots.status().repeatedCount).toBe(1)
  })

  test('leaves the bots without faults if its plan is moved to where it does not fit', async () => {
    const bots = await startBots({ missionId: 'paxos', faults: { plan: findOutage('twilio-2013')!.plan } })
    expect(bots.status().setup.faults).toBe('none')
  })
})

describe('a misconception that needs luck', () => {
  const LUCKY: BotSetup = { missionId: 'exactly-once', rules: 'key-of-the-till', faults: 'mission' }

  test('gets a seed with which it does harm, and which the correct rules keep', async () => {
    const bots = await startBots(LUCKY)
    const { seed } = bots.host.run.options
    await bots.runTo(Infinity)
    expect([seed > 1, bots.violated().length > 0, bots.status().isViolationMissing]).toEqual([true, true, false])
    await bots.start({ ...LUCKY, rules: undefined })
    expect(bots.host.run.options.seed).toBe(seed)
  })

  test('is reported if no seed shows a violation', async () => {
    const bots = await startBots({ ...LUCKY, rules: 'list-in-memory' })
    expect(bots.status().isViolationMissing).toBe(true)
  })
})

test('a server refuses to set up a round with a misconception', () => {
  const parse = (extra: object) =>
    createMessageParser(missions)('command', {
      seq: 1,
      command: { kind: 'set-up', missionId: 'replicated-log', level: 'L2', clusterSize: 5, ...extra },
    })
  expect([parse({}).ok, parse({ rules: 'reads-alone' }).ok, parse({ believer: 'A' }).ok]).toEqual([true, false, false])
})
