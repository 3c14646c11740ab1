import { describe, expect, test } from 'vitest'
import { Provocation } from '#shared/analysis/decisions/provocation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { factOf } from './facts.ts'
import { createTinyMission, selfOf } from './tiny-mission.ts'

const SYNC_MS = 30
const sent = (node: string, message: string) => factOf('sent', { node, message })
const delivered = (node: string, message: string) => factOf('delivered', { node, message })
const PING = [sent('A', 'ping'), delivered('B', 'ping')]
const PONG = [sent('B', 'pong'), delivered('A', 'pong')]
const OTHER_STEP = factOf('timer', { node: 'B', name: 'retry' })

function afterUnpromptedAction(): Provocation {
  const provocation = new Provocation(createTinyMission(), 'A')
  provocation.onAction(selfOf(), 0, true)
  return provocation
}

describe('an unprompted action', () => {
  test.each<[string, Fact[], boolean]>([
    ['provokes the reply to its message', [...PING, ...PONG], true],
    ["does not provoke a peer's later step", [...PING, OTHER_STEP, ...PONG], false],
    [
      "provokes a classmate's later reply",
      [...PING, OTHER_STEP, factOf('acted', { node: 'B', rule: null, message: 'ping', request: null }), ...PONG],
      true,
    ],
    [
      'provokes a reply that waited for an fsync',
      [...PING, OTHER_STEP, factOf('stored', { node: 'B', atMs: SYNC_MS }), ...PONG],
      true,
    ],
    [
      'does not provoke the output of a later fsync',
      [...PING, factOf('stored', { node: 'B', atMs: SYNC_MS + 1 }), ...PONG],
      false,
    ],
    ['does not provoke a new request', [factOf('requested', { request: 'r' })], false],
    ['does not provoke a timer that it left alone', [factOf('timer', { name: 'retry' })], false],
    [
      "does not provoke a classmate's reply to something else",
      [...PING, factOf('acted', { node: 'B', rule: null, message: 'other', request: 'other' }), ...PONG],
      false,
    ],
    [
      "does not provoke a peer's redirect",
      [factOf('redirected', { node: 'B', request: 'r' }), factOf('requested', { request: 'r' })],
      false,
    ],
    ['does not provoke a restart', [factOf('restarted')], false],
  ])('%s', (_title, facts, isProvoked) => {
    const provocation = afterUnpromptedAction()
    for (const fact of facts) provocation.onFact(fact, selfOf(), SYNC_MS)
    expect(provocation.isProvoked).toBe(isProvoked)
  })

  test('provokes a timer that it set, until another step sets that again', () => {
    const provocation = afterUnpromptedAction()
    const self = selfOf({}, { timerMs: 5 })
    provocation.onFact(factOf('timer', { name: 'retry' }), self, SYNC_MS)
    expect([provocation.isProvoked, provocation.isTimerProvoked('retry', self)]).toEqual([true, true])
    provocation.onAction(self, 5, false)
    expect(provocation.isTimerProvoked('retry', selfOf({}, { timerMs: 9 }))).toBe(false)
  })
})
