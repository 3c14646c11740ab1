import { describe, expect, test } from 'vitest'
import { createScriptedNode } from '#shared/analysis/scripted-node.ts'
import { protocol } from '#shared/missions/byzantine/protocol.ts'
import { SCHEDULE, TRAITOR } from '#shared/missions/byzantine/state.ts'
import type { Action, Order, Self, Variant } from '#shared/missions/byzantine/state.ts'
import { missions } from '#shared/missions/index.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'

/** Returns A, one of five generals, after it has received these messages in the first battle, which B commands. */
function lieutenant(messages: { [from: string]: Order }, variant: Variant = 'oral', atMs = 0): Self {
  const self = createScriptedNode(missions['byzantine']!).self as Self
  self.clockMs = CLOCK_START_MS + atMs
  self.disk.variant = variant
  for (const [from, order] of Object.entries(messages))
    self.memory.notes.received[from] = { order, isSigned: variant === 'signed', isTimely: true }
  return self
}

/** Returns A in the second battle, in which it must order attack. */
function commander(sent: Order | null): Self {
  const self = lieutenant({}, 'attack-only', SCHEDULE.battleMs)
  self.disk.moves = { ...self.disk.moves, battle: 2, sent }
  return self
}

const judge = (self: Self, action: Action | 'nothing') =>
  protocol.judge(self, { on: 'timer', name: 'order-deadline', dueMs: self.clockMs }, action)

const relay = (order: Order): Action => ({ kind: 'relay', order })
const decide = (order: Order): Action => ({ kind: 'decide', request: 1, order })

const ordered = lieutenant({ B: 'attack' })
const tied = lieutenant({ B: 'attack', C: 'attack', D: 'retreat', E: 'retreat' })

describe('judge', () => {
  test('finds no mistake in retreating on a tie', () => {
    expect(judge(tied, decide('retreat'))).toBeNull()
  })

  test('lets a traitor break the rules', () => {
    expect(judge({ ...tied, secretRole: TRAITOR }, decide('attack'))).toBeNull()
  })

  test.each([
    ['earlyRelay', lieutenant({}), relay('attack'), { order: 'attack' }],
    ['falseRelay', ordered, relay('retreat'), { order: 'retreat' }],
    ['ignoredDeadline', lieutenant({}, 'oral', SCHEDULE.orderDeadlineMs), relay('attack'), {}],
    ['earlyDecision', ordered, decide('attack'), { attacks: 1, due: 3 }],
    ['againstMajority', tied, decide('attack'), { attacks: 2, total: 4, needed: 3 }],
    ['earlySignedDecision', lieutenant({ B: 'attack' }, 'signed'), decide('attack'), { order: 'attack' }],
    ['againstSignatures', lieutenant({ B: 'attack', C: 'retreat' }, 'signed'), decide('attack'), { order: 'attack' }],
    ['againstOwnOrder', commander('attack'), decide('retreat'), { order: 'retreat' }],
    ['wrongThreshold', ordered, { kind: 'set-threshold', votes: 2 }, { votes: 2, majority: 3 }],
  ] as const)('finds the unsafe mistake %s', (code, self, action, values) => {
    expect(judge(self, action)).toMatchObject({ code, severity: 'unsafe', values })
  })

  test.each([
    ['forbiddenOrder', commander(null), { kind: 'order', order: 'retreat' }],
    ['delay', ordered, 'nothing'],
    ['needless', ordered, { kind: 'send-late' }],
  ] as const)('finds the wasteful mistake %s', (code, self, action) => {
    expect(judge(self, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})
