// Pins the sentences of the demo's tour (the catalogue demo.json) to what its class really does.

import { beforeAll, describe, expect, test } from 'vitest'
import { nextTurn } from '#platform'
import { ManualClock, TICK_MS } from '#server/demo/clock.ts'
import { Tour, TOUR_SEED } from '#server/demo/tour.ts'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import { activeRequests, preconditions } from '#shared/missions/quorum-store/protocol.ts'
import type { Self } from '#shared/missions/quorum-store/state.ts'
import { DEMO_CODE, MOMENTS } from '#shared/wire/demo.ts'
import type { DemoKeys, Moment, PortMessageToServer } from '#shared/wire/demo.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'

/** Runs a tour on its own clock, which replaces the global timers meanwhile. */
async function withTour<R>(run: (tour: Tour, keys: DemoKeys) => Promise<R>): Promise<R> {
  const clock = new ManualClock()
  const restoreTimers = clock.install()
  const tour = new Tour({ clock, seed: TOUR_SEED, title: 'Demo', onStatus() {} })
  try {
    return await run(tour, await tour.open())
  } finally {
    await tour.demo.session.dispose()
    restoreTimers()
  }
}

async function jump(tour: Tour, moment: Moment): Promise<void> {
  tour.goTo(moment)
  await tour.advance()
}

async function watch(tour: Tour, ms: number): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += TICK_MS) await tour.advance()
}

/** Sends a command from a new instructor page, and waits for the reply. */
async function sendCommand(tour: Tour, keys: DemoKeys, command: InstructorCommand): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  const types = new Set<string>()
  port1.onmessage = ({ data }: MessageEvent<{ type: string }>) => types.add(data.type)
  tour.views.connect({ role: 'instructor', secret: keys.instructor }, port2)
  while (!types.has('instructorWelcome')) await nextTurn()
  port1.postMessage({ type: 'command', body: { seq: 1, command } } satisfies PortMessageToServer)
  while (!types.has('ack') && !types.has('nack')) await nextTurn()
  port1.close()
}

const clustersOf = (tour: Tour): readonly Cluster[] => tour.demo.session.round?.clusters ?? []
/** Identifies the course of every cluster but the visitor's. */
const digestsOf = (tour: Tour): string[] =>
  clustersOf(tour)
    .slice(1)
    .map(({ sim }) => sim.digest())

function observe(tour: Tour) {
  const { record, round, idle } = tour.demo.session
  const clusters = clustersOf(tour)
  return {
    ...tour.status,
    record,
    elapsedMs: round?.elapsedMs ?? 0,
    idleSeats: idle.report.seats,
    digests: digestsOf(tour),
    results: clusters.map(({ results }) => results.result()),
    causes: clusters.flatMap(({ results }) => results.causes()),
    incidents: new Map(clusters.map(({ header, results }) => [header.cluster, results.incidents.best()])),
    visitorRequests: clusters.slice(0, 1).flatMap(({ sim }) => structuredClone(activeRequests(sim.self(0) as Self))),
  }
}

const PARTITION: InstructorCommand & { kind: 'fault' } = {
  kind: 'fault',
  cluster: null,
  type: 'partition',
  params: { side: ['leaders-minority'] },
  durationMs: 60_000,
  seed: 1,
}

describe('the tour of the demo class', { tags: 'slow' }, () => {
  const at = {} as Record<Moment, ReturnType<typeof observe>>
  beforeAll(() =>
    withTour(async tour => {
      for (const moment of MOMENTS.slice(1)) {
        await jump(tour, moment)
        at[moment] = observe(tour)
      }
    }),
  )

  test('seats 40 students in eight clusters', () =>
    expect(at.request.record.clusters.map(({ seats }) => seats.filter(Boolean).length)).toEqual(Array(8).fill(5)))

  test('begins with a read that the visitor can answer at once', () =>
    expect(at.request.visitorRequests.map(preconditions['reply-value'])).toEqual([true]))

  test('has no violation before the partition', () => expect(at.split.causes).toEqual([]))

  test('has an idle student for the instructor to notice', () => expect(at.split.idleSeats).not.toEqual([]))

  test('shows a stale read within 30 s of the partition, caused by the node that it names', () => {
    const { culprit, incidents, elapsedMs } = at.violation
    expect(incidents.get(culprit?.cluster ?? '')).toMatchObject({
      node: culprit?.node,
      mistake: { code: 'earlyRead' },
      violation: { invariant: 'read-your-writes' },
    })
    expect(elapsedMs - at.split.elapsedMs).toBeLessThan(30_000)
  })

  test('votes on a story from the round that the class played', () =>
    expect(at.vote.record.question?.story?.source).toBeTruthy())

  test('has more right answers in the second vote', () => {
    const { first = {}, answers = {}, right } = at.answer.record.question ?? {}
    const countRight = (votes: typeof answers): number =>
      Object.values(votes).filter(({ option }) => option === right?.option).length
    expect(Object.keys(first)).toHaveLength(40)
    expect(countRight(answers)).toBeGreaterThan(countRight(first))
  })

  test('shows the chart, with more safe clusters whatever the visitor did', () => {
    const [before = 0, after = 0] = at.comparison.safeCounts
    expect(at.comparison.record.shown?.slide).toEqual({ kind: 'result', part: 'chart' })
    expect(after - before).toBeGreaterThanOrEqual(2)
  })

  test('has no safe cluster in round 2 that served every client', () =>
    expect(
      at.comparison.results.filter(
        ({ safety, availability }) => safety.causes === 0 && availability.served === availability.ended,
      ),
    ).toEqual([]))

  test('reaches the same violation if the visitor idles, keeps the class waiting and then presses Partition', () =>
    withTour(async (tour, keys) => {
      await jump(tour, 'request')
      await watch(tour, at.split.elapsedMs + 12_345)
      expect([tour.status.moment, tour.demo.session.round?.running]).toEqual(['healthy', false])
      await sendCommand(tour, keys, PARTITION)
      await tour.advance()
      await jump(tour, 'violation')
      expect(digestsOf(tour)).toEqual(at.violation.digests)
    }))

  test('partitions where the visitor draws a line', () =>
    withTour(async (tour, keys) => {
      await jump(tour, 'request')
      await sendCommand(tour, keys, { ...PARTITION, params: { side: ['E'] } })
      await tour.advance()
      expect(tour.demo.session.round?.clusters[0]?.sim.world.faults.at(-1)?.params).toEqual({ side: ['E'] })
    }))

  test('carries out any other command, and leaves the script', () =>
    withTour(async (tour, keys) => {
      await jump(tour, 'request')
      await sendCommand(tour, keys, { kind: 'pause' })
      expect([tour.demo.session.round?.running, tour.status.isOnScript]).toEqual([false, false])
    }))
})

test('the demo class serves its roster to the student list', () =>
  withTour(async ({ demo }, { student }) => {
    const { body } = await demo.respond(`/api/classes/${DEMO_CODE}/work`)
    expect(JSON.parse(body)).toHaveProperty('students.0.name', student.name)
  }))

test("in a challenge, the simulated students agree on settings, but leave the visitor's cluster to the visitor", () =>
  withTour(async ({ demo }) => {
    while (demo.students.length < 10) await demo.addStudent()
    await demo.command({ kind: 'show', slide: { kind: 'challenge', missionId: 'quorum-store' } })
    const overview = () => demo.session.challenges.overview()
    while (overview()?.finishedCount !== 1) await demo.tick(true)
    expect(overview()?.points.flatMap(({ clusters }) => clusters)).toEqual(['Plover'])
  }))
