// Plays the demo's tour through the ports of its views, and checks what its sentences state against the recording.

import { beforeAll, describe, expect, test } from 'vitest'
import { nextTurn } from '#platform'
import { sceneOf } from '#client/pages/demo/scene.ts'
import { ManualClock, TICK_MS } from '#server/demo/clock.ts'
import { DemoClass } from '#server/demo/demo-class.ts'
import { Tour } from '#server/demo/tour.ts'
import { answersTo, completeAction, situationsOf, warnedActionFor } from '#shared/analysis/decisions/situations.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { missions } from '#shared/missions/index.ts'
import { formatStoredStory } from '#shared/review/story/stored-story.ts'
import { DEMO_CODE, DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import type { DemoKeys, Moment, PortMessageToClient, PortMessageToServer, VisitorInputs } from '#shared/wire/demo.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'

const mission = missions[DEMO_MISSION_ID]!

/** Starts over with each class, because a fault's id is made from it. */
let seq = 0

/** Runs a class on its own clock, which replaces the global timers meanwhile. */
async function withClock<R>(run: (clock: ManualClock) => Promise<R>): Promise<R> {
  seq = 0
  const clock = new ManualClock()
  const restoreTimers = clock.install()
  return run(clock).finally(restoreTimers)
}

const withTour = <R>(run: (tour: Tour, keys: DemoKeys) => Promise<R>, moment?: Moment, inputs?: VisitorInputs) =>
  withClock(async clock => {
    const tour = new Tour({ clock, title: 'Demo', onStatus() {} })
    return run(tour, await tour.open(moment, inputs)).finally(() => tour.demo.session.dispose())
  })

const withClass = <R>(run: (demo: DemoClass, keys: DemoKeys) => Promise<R>) =>
  withClock(async clock => {
    const demo = new DemoClass({ clock, seed: 2, title: 'Demo' })
    return run(demo, await demo.open()).finally(() => demo.session.dispose())
  })

async function jump(tour: Tour, moment: Moment): Promise<void> {
  tour.goTo(moment)
  await tour.advance()
}

async function watch(tour: Tour, ms: number): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += TICK_MS) await tour.advance()
}

/** Joins as a new page and sends one message. Resolves to `ack`, `nack`, or `closed` if the page may not join. */
async function send(tour: Tour, options: JoinOptions, message: PortMessageToServer): Promise<string> {
  const { port1, port2 } = new MessageChannel()
  const types: string[] = []
  const waitFor = async (pattern: RegExp): Promise<string> => {
    while (!types.some(type => pattern.test(type))) await nextTurn()
    return types.find(type => pattern.test(type))!
  }
  port1.onmessage = ({ data }: MessageEvent<PortMessageToClient>) =>
    types.push(data.kind === 'message' ? data.type : data.kind)
  tour.views.connect(options, port2)
  await waitFor(/welcome|closed/i)
  port1.postMessage(message)
  return waitFor(/^(n?ack|closed)$/).finally(() => port1.close())
}

const command = (tour: Tour, keys: DemoKeys, body: object): Promise<string> =>
  send(tour, { role: 'instructor', secret: keys.instructor }, { type: 'command', body: { seq: ++seq, command: body } })
const act = (tour: Tour, keys: DemoKeys, action: object): Promise<string> =>
  send(tour, { role: 'student', ...keys.student }, { type: 'act', body: { seq: ++seq, action } })

/** What the Partition button sends. This seed would put the visitor in the majority. */
const PARTITION = {
  kind: 'fault',
  cluster: null,
  type: 'partition',
  params: { side: ['leaders-minority'] },
  durationMs: 60_000,
  seed: 4,
  model: 0,
}

interface Visit {
  /** The kind of the action on the card. Null skips it. */
  kind: string | null
  /** How long the visitor looks at each screen. */
  waitMs?: number
  partition?: object
  /** Commands that the visitor sends on each screen of the round. */
  commands?: readonly object[]
}

/** Plays the whole tour. Returns what it said, and what the recordings hold. */
const visit = ({ kind, waitMs = 0, partition, commands = [] }: Visit) =>
  withTour(async (tour, keys) => {
    const { session, store, stories } = tour.demo
    const scenes: Partial<Record<Moment, string>> = {}
    const idleSeats: unknown[] = []
    const look = async (): Promise<void> => {
      if (session.record.phase === 'round') for (const body of commands) await command(tour, keys, body)
      await watch(tour, waitMs)
      const { title, text } = sceneOf(tour.status)
      scenes[tour.status.moment] = `${title} ${text}`
      idleSeats.push(...session.idle.report.seats)
    }
    await look()
    const pressedAtMs = session.round!.elapsedMs
    await command(tour, keys, { ...PARTITION, ...partition })
    await watch(tour, 500)
    await look()
    await jump(tour, 'card')
    await look()
    tour.setVisitorPlaying(true)
    await tour.advance()
    const self = structuredClone(session.round!.clusters[0]!.sim.self(0))
    const cards = situationsOf(mission, session.record.setup.level, self)
    const answers = answersTo(cards[0]!)
    const index = answers.findIndex(answer => answer.kind === kind)
    if (kind === 'reply-value' || kind === 'write-back') await act(tour, keys, warnedActionFor(cards[0]!, index))
    await watch(tour, waitMs)
    if (kind !== null) await act(tour, keys, completeAction(mission, self, answers[index]!))
    if (kind === null || waitMs === 0) await jump(tour, 'violation')
    await look()
    await jump(tour, 'story')
    const openingFrame = tour.status.story?.frame
    await look()
    await jump(tour, 'replay')
    await look()

    const rounds = session.record.playing!.clusters.map(({ recordingId }) => {
      const recording = store.recordingOf(recordingId)!
      const steps = computeResultInSteps(recording, mission)
      let step = steps.next()
      while (step.done !== true) step = steps.next()
      return { recordingId, recording, results: step.value }
    })
    const harms = rounds.flatMap(({ recordingId, results: { incidents } }) =>
      incidents
        .outlines()
        .flatMap(outline => (outline.violation ? { recordingId, ...incidents.complete(outline) } : [])),
    )
    const inputs = rounds[0]!.recording.entries.flatMap(entry => (entry.t === 'input' ? entry.input : []))
    const batch = await stories.read({ classId: session.id, round: 1 }, session.record, 'first')
    const story = formatStoredStory(batch.stories[0]!, mission)
    const digests = rounds.map(({ recording }) => recording.entries.find(entry => entry.t === 'closed')!.digest)
    return { status: tour.status, scenes, idleSeats, pressedAtMs, cards, harms, inputs, story, openingFrame, digests }
  })

const RETURNED = /^Your answer violated “Read your writes”\. .* you returned the old/
const WROTE_BACK = /^Your answer violated “Read your writes”\. .* wrote back the old/
const HARMLESS = /no client saw its value\. A classmate/
const RIGHT_TO_WAIT = /^You were right to wait\. A classmate violated “Read your writes”/

const VISITS: (Visit & { node: string; verdict: RegExp })[] = [
  { kind: 'reply-value', node: 'A', verdict: RETURNED },
  { kind: 'write-back', node: 'A', verdict: WROTE_BACK },
  { kind: 'reply-fail', node: 'E', verdict: /^You were right not to answer.* A classmate/ },
  { kind: 'wait', node: 'E', verdict: RIGHT_TO_WAIT },
  { kind: null, node: 'E', verdict: /^Without an answer.* A classmate/ },
  { kind: 'write-back', partition: { durationMs: 30_000 }, node: 'A', verdict: WROTE_BACK },
  // It outlasts the client: 60 s, extended by 30 s.
  { kind: 'write-back', partition: { durationMs: 90_000 }, node: 'E', verdict: HARMLESS },
  { kind: 'write-back', partition: { durationMs: null }, node: 'E', verdict: HARMLESS },
  { kind: 'wait', partition: { durationMs: 30_000, cluster: 0 }, node: 'E', verdict: RIGHT_TO_WAIT },
]

describe.each(VISITS)('the tour with the answer $kind and the partition $partition', { tags: 'slow' }, expected => {
  let seen: Awaited<ReturnType<typeof visit>>
  beforeAll(async () => void (seen = await visit(expected)))

  test("has the visitor's partition as its only fault, from the moment of the press", () => {
    const faults = seen.inputs.filter(input => input.kind === 'fault')
    expect(faults).toMatchObject([{ type: 'partition', params: { side: ['A', 'E'] } }])
    expect(faults[0]!.atMs - seen.pressedAtMs).toBeLessThan(TICK_MS)
    expect(seen.scenes.split).toMatch(/cuts A and E off from B, C and D\. .* node A in Heron/)
  })

  test('describes the only card of the visitor', () => {
    const [, key, count] = /reads (\w+)\. You have (\d) replies/.exec(seen.cards[0]!.facts) ?? []
    expect(seen.cards).toHaveLength(1)
    expect(seen.scenes.card).toContain(`wants to read ${key}.`)
    expect(seen.scenes.card).toContain(`You have ${count} replies, counting your own, and a quorum is 3.`)
  })

  test('judges the answer, and states the only violation with its values', () => {
    expect(seen.harms).toMatchObject([
      { node: expected.node, mistake: { code: 'earlyRead' }, violation: { invariant: 'read-your-writes' } },
    ])
    const { key, value, newer } = seen.harms[0]!.harmDetail!.values as Record<string, string>
    const own = `${key} = ${newer}.* the old ${value}\\.`
    const other = `node E in Heron returned ${key} = ${value} after ${newer} was stored`
    expect(seen.scenes.violation).toMatch(expected.verdict)
    expect(seen.scenes.violation).toMatch(new RegExp(expected.node === 'A' ? own : other))
  })

  test('projects the story of that mistake, from the partition to a What if', () => {
    const { incident, steps } = seen.story
    expect(incident).toMatchObject({ id: seen.harms[0]!.id, node: expected.node, fault: { isPartition: true } })
    expect(steps.find(({ kind }) => kind === 'fault')?.sentence).toMatch(/^The partition/)
    expect(seen.openingFrame).toBe(0)
    expect(steps[seen.status.story!.lastFrame]?.sentence).toMatch(`Had node ${expected.node} waited`)
    expect(seen.scenes.story).toContain(expected.node === 'A' ? 'of your mistake' : 'of your classmate’s mistake')
  })

  test('replays the cluster of that mistake', () => {
    const { recordingId, decision } = seen.harms[0]!
    expect(seen.status.incident).toMatchObject({ recordingId, atMs: decision.atMs })
    expect(seen.scenes.replay).toContain(`what node ${expected.node} saw`)
  })

  test('has no idle student and no bot', () => {
    expect(seen.idleSeats).toEqual([])
    expect(seen.inputs.filter(({ kind }) => kind === 'seat')).toEqual([])
  })

  // Five minutes are longer than the round, the partition and a client's timeout.
  test.each(expected.partition === undefined ? [7_350, 300_000] : [])(
    'is the same after %i ms on each screen',
    async waitMs => {
      const slow = await visit({ ...expected, waitMs })
      expect([slow.digests, slow.idleSeats]).toEqual([seen.digests, []])
      expect(slow.scenes).toEqual({ ...seen.scenes, split: expect.stringContaining(seen.scenes.split!) })
    },
  )

  test('reaches the same story again when the visitor goes back', () =>
    withTour(
      async ({ status }) =>
        expect(status.incident).toEqual({
          ...seen.status.incident,
          id: expect.any(String),
          recordingId: expect.any(String),
        }),
      'story',
      seen.status.inputs,
    ))
})

describe('the tour', () => {
  test('goes on after a double click on Partition', async () => {
    const status = await withTour(async (tour, keys) => {
      await command(tour, keys, PARTITION)
      await watch(tour, 150)
      await command(tour, keys, { ...PARTITION, seed: 3 })
      await jump(tour, 'story')
      return tour.status
    })
    expect(status).toMatchObject({ isOnScript: true, moment: 'story', partition: { minority: ['A', 'E'] } })
  })

  test('says so if the partition heals before the visitor has a card', () =>
    withTour(async (tour, keys) => {
      await command(tour, keys, { ...PARTITION, durationMs: 15_000 })
      await jump(tour, 'card')
      expect(sceneOf(tour.status)).toMatchObject({ title: expect.stringContaining('healed'), next: { to: 'restart' } })
    }))

  test.each([
    { commands: [{ kind: 'pause' }], waitMs: 4_000 },
    { commands: [{ kind: 'pause' }, { kind: 'resume' }, { kind: 'extend' }, { kind: 'blank', on: true }] },
    { commands: [{ kind: 'speed', speed: 4 }], waitMs: 7_000 },
  ])("reaches the visitor's mistake and its replay after $commands on each screen", { tags: 'slow' }, async sent => {
    const { status, scenes } = await visit({ kind: 'reply-value', ...sent })
    expect(status).toMatchObject({ isOnScript: true, moment: 'replay', incident: { isOwn: true } })
    expect(scenes.violation).toMatch(RETURNED)
  })

  test('offers to return to a violation after a command that changes the round', () =>
    withTour(async (tour, keys) => {
      await command(tour, keys, { kind: 'heal-all', cluster: null })
      expect([tour.status.moment, sceneOf(tour.status).next?.to]).toEqual(['violation', 'return'])
    }, 'violation'))

  test('is left by a command that changes the round, which takes effect', () =>
    withTour(async (tour, keys) => {
      await command(tour, keys, { ...PARTITION, params: { side: ['E'] } })
      await watch(tour, 500)
      expect(tour.demo.session.round?.clusters[0]?.sim.world.faults.at(-1)?.params).toEqual({ side: ['E'] })
      expect(tour.status.isOnScript).toBe(false)
    }))

  test("gives the visitor's seat to their page even if its first attempt to join was lost", () =>
    withTour(async (tour, { student }) => {
      const options = { role: 'student', ...student, pageLoadId: 'page', isReconnect: true } as const
      expect(await send(tour, options, { type: 'play', body: { seq: 1 } })).toBe('ack')
    }))
})

test('the demo class serves its roster to the student list', () =>
  withClass(async (demo, { student }) => {
    const { body } = await demo.respond(`/api/classes/${DEMO_CODE}/work`)
    expect(JSON.parse(body)).toHaveProperty('students.0.name', student.name)
  }))

test("in a challenge, the simulated students agree on settings, but leave the visitor's cluster to the visitor", () =>
  withClass(async demo => {
    while (demo.students.length < 10) await demo.addStudent()
    await demo.command({ kind: 'show', slide: { kind: 'challenge', missionId: 'quorum-store' } })
    const overview = () => demo.session.challenges.overview()
    while (overview()?.finishedCount !== 1) await demo.tick(true)
    expect(overview()?.points.flatMap(({ clusters }) => clusters)).toEqual(['Plover'])
  }))
