import { describe, expect, test } from 'vitest'
import { judgeUnprompted } from '#shared/analysis/decisions/judge-move.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import type { Action, Self } from '#shared/missions/exactly-once/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'

const mission = missions['exactly-once']!
const coat = { kind: 'pay', client: 2, purchaseNumber: 1, item: 'coat', bank: 'B' }
const chargeOf = (key: string) => ({ key, till: 'B', client: 2, amount: 40, purchase: key })

/** Returns a till that has sent the charge c2-1, after the given steps. */
const till = (...steps: ScriptStep[]) =>
  runScript(mission, createScriptedNode(mission, 'till'), [{ request: coat }, ...steps]).self

/** Returns a bank that has booked c2-1, has queued `keys`, and has a charge with another key in its inbox. */
const bank = (keys: readonly string[]) =>
  runScript(mission, createScriptedNode(mission, 'bank'), [
    { from: 'B', message: { kind: 'charge', ...chargeOf('c2-9') } },
    {
      set({ disk, memory }: Self) {
        disk.ledger = [chargeOf('c2-1')]
        memory.queue = keys.map(chargeOf)
      },
    },
  ]).self

const timeout: ScriptStep = { afterMs: 12_000 }
const confirmation = { from: 'B', message: { kind: 'booked', key: 'c2-1' } }

const retry: Action = { kind: 'retry', request: 1 }
const sayPaid: Action = { kind: 'reply-paid', request: 1 }
const setCapacity = (queueCapacity: number): Action => ({ kind: 'set-queue-capacity', queueCapacity })
const setBackoff = (initialTimeoutMs: number, backoffMultiplier: number): Action => ({
  kind: 'set-backoff',
  initialTimeoutMs,
  backoffMultiplier,
})

describe('judge', () => {
  test.each([
    ['a retry after the timeout', till(timeout), retry],
    ['"paid" after a confirmation', till(confirmation), sayPaid],
    ['the prescribed backoff', till(), setBackoff(12_000, 2)],
    ['booking a new key', bank(['c2-2']), { kind: 'book' }],
    ['only confirming a duplicate', bank(['c2-1']), { kind: 'ack-duplicate' }],
    ['half the prescribed capacity', bank([]), setCapacity(3)],
  ])('finds no mistake in %s', (_move, self, action) => {
    expect(judgeUnprompted(mission, self, action).mistake).toBeNull()
  })

  test.each([
    ['newKey', till(timeout), { kind: 'charge-with-new-key', request: 1 }, { purchase: 'c2-1', nextStep: 'retry' }],
    ['assumedSuccess', till(), sayPaid, { nextStep: 'wait' }],
    ['assumedFailure', till(timeout), { kind: 'reply-not-charged', request: 1 }, { nextStep: 'retry' }],
    ['missedDuplicate', bank(['c2-1']), { kind: 'book' }, {}],
    ['falseDuplicate', bank(['c2-2']), { kind: 'ack-duplicate' }, {}],
    ['queueOverflow', bank(Array(7).fill('c2-2')), { kind: 'enqueue', message: 1 }, { waiting: 6, capacity: 6 }],
    ['oversizedQueue', bank([]), setCapacity(7), { chosen: 7, capacity: 6 }],
  ])('finds the unsafe mistake %s', (code, self, action, values) => {
    expect(judgeUnprompted(mission, self, action).mistake).toEqual({ code, severity: 'unsafe', values })
  })

  test.each([
    ['earlyRetry', till(), retry],
    ['needlessRetry', till(timeout, confirmation), retry],
    ['shortTimeout', till(), setBackoff(9_000, 2)],
    ['longTimeout', till(), setBackoff(26_000, 2)],
    ['noBackoff', till(), setBackoff(12_000, 1)],
    ['needlessRejection', bank([]), { kind: 'reject', message: 1 }],
    ['undersizedQueue', bank([]), setCapacity(2)],
    ['needless', bank([]), { kind: 'book' }],
  ])('finds the wasteful mistake %s', (code, self, action) => {
    expect(judgeUnprompted(mission, self, action).mistake).toMatchObject({ code, severity: 'wasteful' })
  })

  test('finds a delay in waiting after the timeout', () => {
    const self = till(timeout)
    expect(mission.protocol.judge(self, { on: 'request', request: self.requests[0]! }, 'nothing')?.code).toBe('delay')
  })
})
