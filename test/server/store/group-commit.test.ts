import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { logger } from '#server/infra/logger.ts'
import type { StoreCallOutcome } from '#server/store/calls.ts'
import { createStore } from '#server/store/create-store.ts'
import { createGroupCommitter } from '#server/store/group-commit.ts'
import { PENDING_BYTES_MAX, PENDING_CALLS_MAX, RECORDS_PER_READ } from '#server/store/limits.ts'
import { readInBatches } from '#server/store/read-in-batches.ts'
import { StoreError } from '#server/store/types.ts'
import type { Store, StoreErrorCode } from '#server/store/types.ts'
import { anInput, expectRefusal } from './samples.ts'
import { aPiece } from './work-contract.ts'

const PING = { name: 'ping', args: [] } satisfies { name: 'ping'; args: [] }
const OK = { ok: true, value: undefined } as const

/** Returns a committer whose groups stay in flight until the test settles them. */
function setUp() {
  const groups: { size: number; resolve(outcomes: StoreCallOutcome[]): void; reject(error: Error): void }[] = []
  const close = vi.fn(async () => {})
  const committer = createGroupCommitter({
    run: calls => new Promise((resolve, reject) => void groups.push({ size: calls.length, resolve, reject })),
    close,
  })
  return { committer, groups, close }
}

/** Resolves to the code with which a call is rejected at once, or to `pending`. */
const stateOf = (call: Promise<unknown>) =>
  Promise.race([call.catch((error: StoreError) => error.code), nextTurn('pending')])

afterEach(() => void vi.restoreAllMocks())

describe('group commit', () => {
  test('counts the calls in flight towards the limit on calls', async () => {
    const { committer } = setUp()
    const calls = Array.from({ length: PENDING_CALLS_MAX + 1 }, () => committer.submit(PING))
    expect(await Promise.all(calls.slice(-2).map(stateOf))).toEqual(['pending', 'overloaded'])
  })

  test('accepts pending bytes up to the limit', async () => {
    const { committer } = setUp()
    expect(
      await Promise.all([PENDING_BYTES_MAX - 1, 2, 1, 1].map(bytes => stateOf(committer.submit(PING, bytes)))),
    ).toEqual(['pending', 'overloaded', 'pending', 'overloaded'])
  })

  test.each([
    ['succeeds', [OK], undefined],
    ['gets no answer', [], 'storage-failed'],
    ['is lost', null, 'storage-failed'],
  ] as const)('frees the bytes of a call that %s', async (_title, outcomes, state) => {
    const { committer, groups } = setUp()
    const first = stateOf(committer.submit(PING, PENDING_BYTES_MAX))
    if (outcomes === null) groups[0]?.reject(new Error('gone'))
    else groups[0]?.resolve([...outcomes])
    expect([await first, await stateOf(committer.submit(PING, PENDING_BYTES_MAX))]).toEqual([state, 'pending'])
  })

  test('rejects the queued calls too if the backend fails, and never runs them', async () => {
    const { committer, groups } = setUp()
    const states = [committer.submit(PING), committer.submit(PING)].map(stateOf)
    groups[0]?.reject(new Error('gone'))
    expect(await Promise.all(states)).toEqual(['storage-failed', 'storage-failed'])
    void committer.submit(PING)
    expect(groups.map(({ size }) => size)).toEqual([1, 1])
  })

  test('closes the backend only after the queued calls, even if they fail', async () => {
    const { committer, groups, close } = setUp()
    void Promise.allSettled([committer.submit(PING), committer.submit(PING), committer.close()])
    groups[0]?.resolve([OK])
    await nextTurn()
    expect(close).not.toHaveBeenCalled()
    groups[1]?.reject(new Error('gone'))
    await nextTurn()
    expect(close).toHaveBeenCalledOnce()
  })
})

describe('createStore', () => {
  const body = 'x'.repeat(10)

  test.each<[string, (store: Store) => Promise<unknown>]>([
    ['append', store => store.append('C', 1, 1, [{ ...anInput(1), body }])],
    ['updateBody', store => store.updateBody('C', 1, body)],
    ['rewrite', store => store.rewrite('C', 1, null, [{ seq: 1, body }])],
    [
      'createRecording',
      store => store.createRecording({ recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: body }, 1),
    ],
    ['saveFacts', store => store.saveFacts('R', new Uint8Array(11))],
    ['putWork', store => store.putWork('C', 1, aPiece('ada'), 1)],
    [
      'a guarded call',
      store => store.guardedByKey({ classId: 'C', instructorSecretHash: '' }).updateBody('C', 1, body),
    ],
  ])('counts the size of %s towards the pending bytes', async (_name, call) => {
    const { committer } = setUp()
    void committer.submit(PING, PENDING_BYTES_MAX - 10)
    expect(await stateOf(call(createStore(committer)))).toBe('overloaded')
  })

  test('releases its resources once, after the backend has closed', async () => {
    const { committer, close } = setUp()
    const release = vi.fn(() => expect(close).toHaveResolved())
    const store = createStore(committer, release)
    await Promise.all([store.close(), store.close()])
    expect(release).toHaveBeenCalledOnce()
  })
})

describe('the log of failures', () => {
  function failingWith(code: StoreErrorCode) {
    const lines = vi.spyOn(logger, 'error').mockReturnValue().mock.calls
    const now = vi.spyOn(performance, 'now').mockReturnValue(0)
    return {
      lines,
      now,
      store: createStore({ ...setUp().committer, submit: () => Promise.reject(new StoreError(code, 'Failed.')) }),
    }
  }

  test.each([
    ['storage-failed', 1],
    ['storage-full', 1],
    ['overloaded', 1],
    ['in-use', 1],
    ['storage-refused', 2],
    ['stale-owner', 0],
  ] as const)('after two kinds of call fail with %s has %i lines, without their arguments', async (code, count) => {
    const { store, lines } = failingWith(code)
    await Promise.allSettled([store.updateBody('C', 1, 'Ada'), store.ping()])
    expect(lines).toHaveLength(count)
    expect(JSON.stringify(lines)).not.toContain('Ada')
  })

  test('repeats a failure after ten seconds, with the count since the last line', async () => {
    const { store, lines, now } = failingWith('storage-failed')
    for (const ms of [0, 1, 9_999, 10_000]) {
      now.mockReturnValue(ms)
      await expectRefusal(store.ping(), 'storage-failed')
    }
    expect(lines.map(([, sentence]) => sentence)).toEqual([
      expect.stringContaining('ping'),
      expect.stringContaining(' 2 more'),
    ])
  })
})

test.each([
  [0, 1],
  [RECORDS_PER_READ - 1, 1],
  [RECORDS_PER_READ, 2],
  [2 * RECORDS_PER_READ + 1, 3],
])('readInBatches yields each of %i records once, in %i reads', async (count, readCount) => {
  // The records of one round have gaps in their numbers.
  const records = Array.from({ length: count }, (_, n) => ({ seq: n < 5 ? n + 1 : n + 9 }))
  const read = vi.fn(async ({ fromSeq, limit }: { fromSeq: number; limit: number }) =>
    records.filter(({ seq }) => seq >= fromSeq).slice(0, limit),
  )
  const yielded = []
  for await (const batch of readInBatches(read)) yielded.push(...batch)
  expect([yielded, read.mock.calls.length]).toEqual([records, readCount])
})
