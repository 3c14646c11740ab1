// A class of 20 plays both rounds of the first lesson on a real `ClassSession`, under fake timers. The students press
// the buttons of the page's own card controller. They keep their own tally of mistakes by counting replicas, without
// asking `judge` or reading anything that the server has counted.

import { signal } from '@preact/signals'
import { expect, vi } from 'vitest'
import { createDecisionCardController } from '#client/model/student/card-controller.ts'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import type { ClassSession } from '#server/class/class-session.ts'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import { restoreClass } from '#server/ownership/restore.ts'
import type { Store } from '#server/store/types.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { activeRequests, responseCount, upToDateCount } from '#shared/missions/quorum-store/protocol.ts'
import { isNewerThanLocal, openStores, writeIdOf } from '#shared/missions/quorum-store/replica.ts'
import type { ActiveRequest, Self } from '#shared/missions/quorum-store/state.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { createTestSession, FakeConnection } from '../../server/harness/session.ts'
import { systemClock } from '#server/infra/clock.ts'

const STUDENT_COUNT = 20
/** The last students never press anything, so bots stand in for them. */
const IDLE_COUNT = 3
const LOOK_MS = 1_000
const THINK_MS = 2_000

type Misconception = 'replyBeforeQuorum' | 'noWriteBack'

/** The students from one index up to another who hold each misconception, in each round. */
const HOLDERS = [
  { replyBeforeQuorum: [0, 0.4 * STUDENT_COUNT], noWriteBack: [10, 15] },
  { replyBeforeQuorum: [0, 0.1 * STUDENT_COUNT], noWriteBack: [10, 13] },
] as const

/** The students who had the chance to make each mistake in a round, and those who took it. */
export type Tally = Record<Misconception, { met: Set<number>; made: Set<number>; timesMade: number }>

/** Returns the right button for a request, and the button to which a misconception would lead instead. */
function buttonsFor({ request, coordination }: ActiveRequest): { right: string; wrong?: [Misconception, string] } {
  const { kind, readQuorum, writeQuorum } = request.operation
  const isQuerying = coordination.phase === 'query'
  const lacksResponses = isQuerying && responseCount(coordination) < readQuorum
  const isStored = upToDateCount(coordination) >= writeQuorum
  if (kind === 'write' && isQuerying) return { right: lacksResponses ? 'wait' : 'store' }
  if (kind === 'write')
    return isStored ? { right: 'reply-ok' } : { right: 'wait', wrong: ['replyBeforeQuorum', 'reply-ok'] }
  if (lacksResponses) return { right: 'wait', wrong: ['replyBeforeQuorum', 'reply-value'] }
  if (isStored) return { right: 'reply-value' }
  return { right: isQuerying ? 'write-back' : 'wait', wrong: ['noWriteBack', 'reply-value'] }
}

/** Returns a function with which a student looks at their screen, and answers a card that they have thought about. */
function createStudent(page: FakeConnection, index: number, holders: (typeof HOLDERS)[number], tally: Tally) {
  let nowMs = 0
  let thoughtMs = 0
  const cards = createDecisionCardController({
    now: () => nowMs,
    actions: { perform: (_id, action) => void page.act(action), queuedActions: () => [], queued: signal(new Set()) },
    onActivity: () => undefined,
  })
  return ({ record, round }: ClassSession): void => {
    const { cluster, seat } = seatOf(record, page.id)!
    const { mission, sim, header, ended } = round!.clusters[cluster]!
    const { level, stage } = header.settings
    const self = sim.self(seat)
    const view = () => cards.update({ round: header.round, mission, level, stage, self }, !sim.world.nodes[seat]?.isUp)
    nowMs += LOOK_MS
    const { situation, isQuiet } = view()
    thoughtMs = isQuiet ? 0 : thoughtMs + LOOK_MS
    if (ended || thoughtMs <= THINK_MS) return
    thoughtMs = 0
    const store = openStores(self as Self).find(({ body }) => situation?.key === `store ${writeIdOf(body)}`)
    if (store !== undefined) return cards.press(isNewerThanLocal(self as Self, store.body) ? 'overwrite' : 'keep')
    const active = activeRequests(self as Self).find(({ request }) => situation?.key === `request ${request.n}`)
    const { right, wrong } = buttonsFor(active!)
    if (wrong === undefined) return cards.press(right)
    const [misconception, button] = wrong
    const [from, to] = holders[misconception]
    tally[misconception].met.add(index)
    if (index < from || index >= to) return cards.press(right)
    tally[misconception].made.add(index)
    tally[misconception].timesMade++
    cards.press(button)
    if (view().feedback?.kind !== 'alert') return
    // Every other student heeds the warning.
    nowMs += CONFIRM_MS_MIN
    cards.press(index % 2 === 0 ? button : right)
  }
}

/** Plays the lesson up to its worksheet, with a restart of the server in round 1. Returns the tally of each round. */
export async function playMistakenClass(store: Store): Promise<Tally[]> {
  vi.useFakeTimers()
  const options = { clock: systemClock, gracePeriodMs: 10_000, newSeed: () => 7 }
  let session = await createTestSession({ store, ...options })
  let instructor = await FakeConnection.instructor(session, 'before')
  const pages: FakeConnection[] = []
  const tallies: Tally[] = []
  /** Lets fake time pass until the promise settles. */
  async function settle<T>(promise: Promise<T>): Promise<T> {
    const pending = Symbol('pending')
    while ((await Promise.race([promise, Promise.resolve(pending)])) === pending) await vi.advanceTimersByTimeAsync(1)
    return promise
  }
  const command = async (sent: InstructorCommand) => expect(await settle(instructor.command(sent))).toBeNull()

  async function restart(): Promise<void> {
    const before = session.scores.mistakeCounts()
    await settle(session.dispose())
    const resources = { memory: new MemoryBudget() }
    const { ownerEpoch } = await store.claim(session.id, session.ownerEpoch, 'restarted')
    session = (await restoreClass(store, session.id, ownerEpoch, { ...options, ...resources }))!.session
    instructor = await settle(FakeConnection.instructor(session, 'after'))
    await settle(Promise.resolve(session.roundLoader.loading))
    for (const page of pages) await settle(page.rejoin(session))
    expect(before).not.toEqual([])
    expect(session.scores.mistakeCounts()).toEqual(before)
    await settle(session.log.settled())
    expect(session.round?.running).toBe(true)
  }

  try {
    for (let n = 1; n <= STUDENT_COUNT; n++) pages.push(await settle(FakeConnection.student(session, `Student ${n}`)))
    await command({ kind: 'session', plan: firstLesson })
    const playSteps = firstLesson.steps.flatMap(({ kind }, step) => (kind === 'play' ? [step] : []))
    for (const [round, holders] of HOLDERS.entries()) {
      const nobody = () => ({ met: new Set<number>(), made: new Set<number>(), timesMade: 0 })
      const tally = { replyBeforeQuorum: nobody(), noWriteBack: nobody() }
      const students = pages.slice(0, -IDLE_COUNT).map((page, index) => createStudent(page, index, holders, tally))
      tallies.push(tally)
      await command({ kind: 'session-go', step: playSteps[round]!, cue: 0 })
      await command({ kind: 'start', chaos: true })
      for (let elapsedMs = 0; session.record.phase === 'round'; elapsedMs += LOOK_MS) {
        if (round === 0 && elapsedMs === 150_000) await restart()
        expect(elapsedMs).toBeLessThan(400_000)
        for (const look of students) look(session)
        await vi.advanceTimersByTimeAsync(LOOK_MS)
      }
    }
    const challengeStep = firstLesson.steps.findIndex(({ kind }) => kind === 'challenge')
    await command({ kind: 'session-shorten', step: challengeStep, on: true })
    await command({ kind: 'session-go', step: challengeStep - 1, cue: 0 })
    await settle(session.dispose())
    return tallies
  } finally {
    vi.useRealTimers()
  }
}
