import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import type { ClassRegistry } from '#server/ownership/class-registry.ts'
import type { ServerCluster } from '#server/ownership/server-cluster.ts'
import { watchStore } from '#server/ownership/store-watch.ts'
import { storeErrors } from '#server/store/errors.ts'
import type { Store } from '#server/store/types.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { partial } from '../../helpers/partial.ts'
import { holdNext } from '../store/hold.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Watches a store in which this server owns the class A with epoch 1, and B with epoch 2. */
function setUp(isClustered = true) {
  const events: string[] = []
  const sessions = new Map<string, ClassSession>()
  const listOwned = vi
    .fn<Store['listOwned']>()
    .mockResolvedValue(['A', 'B'].map((classId, n) => ({ classId, ownerEpoch: n + 1, processId: 'this' })))
  const store = partial<Store>({ listOwned })
  const classes = partial<ClassRegistry>({
    get sessions() {
      return [...sessions.values()]
    },
    find: code => sessions.get(code) ?? null,
  })
  const cluster = partial<ServerCluster>({
    leave: () => void events.push('leave'),
    rejoin: () => void events.push('rejoin'),
  })
  const stop = watchStore(classes, store, isClustered ? cluster : null)
  function serve(id: string, phase: ClassRecord['phase'] = 'lobby'): void {
    const stopServing = (): void => void (sessions.delete(id) && events.push(`drop ${id}`))
    sessions.set(id, partial<ClassSession>({ id, ownerEpoch: 1, record: { phase }, stopServing }))
  }
  /** Returns what happens within the next seconds. */
  async function eventsWithin(seconds: number): Promise<string[]> {
    await vi.advanceTimersByTimeAsync(seconds * 1_000)
    return events.splice(0)
  }
  return { store, listOwned, serve, eventsWithin, stop }
}

describe('watchStore', () => {
  test('drops the classes that have another epoch or owner, but not one that is closing', async () => {
    const { serve, eventsWithin } = setUp()
    for (const id of ['A', 'B', 'C']) serve(id)
    serve('D', 'closed')
    expect(await eventsWithin(1)).toEqual(['drop B', 'drop C'])
  })

  test('does not judge a class by an answer that predates its claim', async () => {
    const { store, serve, eventsWithin } = setUp()
    serve('C')
    const poll = holdNext(store, 'listOwned')
    await eventsWithin(1)
    for (const id of ['B', 'C']) serve(id)
    poll.release()
    expect(await eventsWithin(0)).toEqual([])
  })

  test('leaves the cluster after five seconds without an answer, and rejoins once at the next', async () => {
    const { store, serve, eventsWithin } = setUp()
    serve('A')
    const poll = holdNext(store, 'listOwned')
    expect([await eventsWithin(5), await eventsWithin(1), await eventsWithin(9)]).toEqual([[], ['leave', 'drop A'], []])
    poll.release()
    expect(await eventsWithin(9)).toEqual(['rejoin'])
  })

  test('keeps the classes of the only server through an outage, and polls on', async () => {
    const { listOwned, serve, eventsWithin } = setUp(false)
    for (let n = 0; n < 9; n++) listOwned.mockRejectedValueOnce(storeErrors.overloaded())
    serve('B')
    expect([await eventsWithin(9), await eventsWithin(1)]).toEqual([[], ['drop B']])
  })

  test('ignores an answer that arrives after it was stopped', async () => {
    const { store, serve, eventsWithin, stop } = setUp()
    serve('B')
    const poll = holdNext(store, 'listOwned')
    await eventsWithin(1)
    stop()
    poll.release()
    expect(await eventsWithin(9)).toEqual([])
  })
})
