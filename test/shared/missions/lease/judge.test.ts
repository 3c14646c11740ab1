import { describe, expect, test } from 'vitest'
import { judgeUnprompted } from '#shared/analysis/decisions/judge-move.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import type { Action, Message, Role } from '#shared/missions/lease/state.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'

const mission = missions['lease']!
const { levels } = mission.protocol
/** Leaves requests for the lock and reads to the test. */
const manual = {
  ...mission,
  protocol: { ...mission.protocol, levels: { ...levels, L2: [...levels.L1, 'accept-grant'] } },
}
const after = (role: Role, steps: ScriptStep[]) => runScript(manual, createScriptedNode(manual, role), steps).self
const from = (sender: string, message: Message): ScriptStep => ({ from: sender, message })

type Case = [code: string, severity: string, steps: ScriptStep[], action: Action, values: object]

function testMistakes(role: Role, cases: Case[]): void {
  test.each(cases)('finds %s, which is %s', (code, severity, steps, action, values) => {
    expect(judgeUnprompted(mission, after(role, steps), action).mistake).toMatchObject({ code, severity, values })
  })
}

const judgeIgnoredTimer = (role: Role, steps: ScriptStep[], name: string) =>
  mission.protocol.judge(after(role, steps), { on: 'timer', name, dueMs: 0 }, 'nothing')

const startMs = after('worker', []).clockMs
const acquire = { kind: 'acquire', acquireId: startMs, sentAtMs: startMs } as const

describe('judge, for a worker', () => {
  const request = { request: { kind: 'increment' } }
  const reading = [
    request,
    { act: { kind: 'acquire' } },
    { afterMs: 2_000 },
    from('B', {
      ...acquire,
      kind: 'granted',
      token: 1,
      grantedAtMs: startMs - 5_000,
      leaseMs: 36_000,
      isResent: false,
    }),
  ]
  const readReply = from('D', { kind: 'read-reply', token: 1, count: 100, lastWrite: null })
  const finished = [...reading, readReply, { act: { kind: 'begin-batch' } }, { afterMs: 4_000 }]
  const writing = [...finished, { act: { kind: 'write' } }]
  const accept = { kind: 'accept-grant', message: 1 } as const
  const read = { request: { kind: 'get-count' } }
  const fromCache = { kind: 'answer-from-cache', request: 2 } as const

  testMistakes('worker', [
    ['cacheWithoutLease', 'unsafe', [...finished, { afterMs: 33_000 }, read], fromCache, { count: 100 }],
    ['cacheWithoutLease', 'unsafe', [...finished, { act: { kind: 'release' } }, read], fromCache, { count: 100 }],
    ['unusedCache', 'wasteful', [...finished, read], { kind: 'redirect', request: 2 }, {}],
    ['replyWithoutLock', 'unsafe', [request], { kind: 'reply-without-lock' }, { count: 101 }],
    ['leaseFromArrival', 'unsafe', reading, { ...accept, start: 'grant-received' }, { excessMs: 2_000 }],
    ['leaseFromOtherClock', 'unsafe', reading, { ...accept, start: 'grant-timestamp' }, { isOverestimate: false }],
    ['lateWrite', 'unsafe', [...finished, { afterMs: 33_000 }], { kind: 'write' }, { lateByMs: 3_000 }],
    ['lateWrite', 'unsafe', [...writing, { afterMs: 33_000 }], { kind: 'retry' }, { lateByMs: 3_000 }],
    ['lateRetry', 'wasteful', [...reading, { afterMs: 40_000 }], { kind: 'retry' }, {}],
    ['lateBatch', 'wasteful', [...reading, { afterMs: 30_000 }, readReply], { kind: 'begin-batch' }, {}],
    ['unusedLease', 'wasteful', [...reading, readReply], { kind: 'acquire' }, { remainingMs: 34_000 }],
    ['earlyRelease', 'wasteful', finished, { kind: 'release' }, {}],
    ['unreasonableMargin', 'wasteful', [], { kind: 'set-margin', marginMs: 0 }, { marginMs: 0 }],
  ])

  test('allows a redirect under a new lease until the file has been read', () => {
    expect(
      judgeUnprompted(mission, after('worker', [...reading, read]), { kind: 'redirect', request: 2 }).mistake,
    ).toBeNull()
  })

  test('leaves a pending read out of the batch', () => {
    const { memory } = after('worker', [...reading, readReply, read, { act: { kind: 'begin-batch' } }])
    expect(memory).toMatchObject({ lease: { batch: { requests: [1], count: 101 } } })
  })

  test('finds an idle lease if finished work is not written', () => {
    expect(judgeIgnoredTimer('worker', finished, 'work-done')?.code).toBe('idleLease')
  })
})

describe('judge, for the lock service', () => {
  const asked = [from('B', acquire)]
  const askedAgain = (afterMs: number) => [
    ...asked,
    { act: { kind: 'grant', message: 1 } },
    { afterMs },
    from('D', acquire),
  ]

  testMistakes('lock', [
    ['earlyGrant', 'unsafe', askedAgain(35_000), { kind: 'grant', message: 2 }, { to: 'D', holder: 'B' }],
    ['grantInDriftMargin', 'unsafe', askedAgain(37_000), { kind: 'grant', message: 2 }, { to: 'D' }],
    ['needlessQueueing', 'wasteful', asked, { kind: 'enqueue', message: 1 }, {}],
    ['unreasonableLease', 'wasteful', [], { kind: 'set-lease', leaseMs: 80_000 }, { leaseMs: 80_000 }],
  ])

  test('finds a late grant if a worker waits for a free lock', () => {
    const queued = [...asked, { act: { kind: 'enqueue', message: 1 } }]
    expect(judgeIgnoredTimer('lock', queued, 'grant-ended')?.code).toBe('lateGrant')
  })
})

describe('judge, for the file server', () => {
  const fenced = [from('B', { kind: 'read', token: 2 }), { act: { kind: 'serve-read', message: 1 } }]
  const write = (token: number) => [...fenced, from('C', { kind: 'write', token, count: 101 })]
  const read = (token: number) => [...fenced, from('C', { kind: 'read', token })]

  testMistakes('file', [
    ['staleWrite', 'unsafe', write(1), { kind: 'accept-write', message: 2 }, { token: 1, fence: 2 }],
    ['fenceTolerance', 'unsafe', [], { kind: 'set-fence-tolerance', fenceTolerance: 1 }, { fenceTolerance: 1 }],
    ['staleRead', 'wasteful', read(1), { kind: 'serve-read', message: 2 }, { token: 1, fence: 2 }],
    ['currentTokenRejected', 'wasteful', write(2), { kind: 'reject', message: 2 }, { token: 2 }],
    ['needless', 'wasteful', [], { kind: 'reject', message: 9 }, {}],
  ])
})
