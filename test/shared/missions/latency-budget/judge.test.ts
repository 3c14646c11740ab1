import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import type { Action, PagePart } from '#shared/missions/latency-budget/state.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'

const mission = missions['latency-budget']!

/** Judges a move of a node that has asked B, C and D for the parts of a page, after `steps`. */
function judge(steps: readonly ScriptStep[], action: Action | 'nothing') {
  const request = { kind: 'page', page: 40, hedgeDelayMs: 12_000, giveUpDelayMs: 45_000 }
  const { self } = runScript(mission, createScriptedNode(mission), [{ request }, ...steps])
  return mission.protocol.judge(self, { on: 'request', request: self.requests[0]! }, action)
}

const sends = (from: string, kind: 'get' | 'part', part: PagePart) => ({
  from,
  message: { kind, request: 1, page: 40, part },
})
const allParts = [sends('B', 'part', 'picture'), sends('C', 'part', 'text'), sends('D', 'part', 'prices')]
const fourGets = [...'BCDE'].map(peer => sends(peer, 'get', 'text'))

describe('judge', () => {
  test('finds no mistake in returning a complete page, or in shedding load at a full queue', () => {
    expect(judge(allParts, { kind: 'reply-complete', request: 1 })).toBeNull()
    expect(judge(fourGets, { kind: 'shed-load', message: 4 })).toBeNull()
  })

  test.each([
    [
      'incompletePage',
      allParts.slice(2),
      { kind: 'reply-complete', request: 1 },
      { count: 1, missing: 'picture-text' },
    ],
    ['queueOverflow', fourGets, { kind: 'enqueue', message: 4 }, { count: 3, limit: 3 }],
  ] as const)('finds the unsafe mistake %s', (code, steps, action, values) => {
    expect(judge(steps, action)).toEqual({ code, severity: 'unsafe', values })
  })

  test.each([
    ['doubleFanOut', [], { kind: 'fan-out-to-both', request: 1 }],
    ['earlyHedge', [{ afterMs: 10_000 }], { kind: 'hedge', request: 1 }],
    ['earlyDegradation', [{ afterMs: 20_000 }], { kind: 'reply-partial', request: 1 }],
    ['earlyShedding', fourGets.slice(0, 2), { kind: 'shed-load', message: 1 }],
    ['needless', allParts, { kind: 'hedge', request: 1 }],
    ['missedHedge', [{ afterMs: 12_000 }], 'nothing'],
    ['unboundedWait', [{ afterMs: 45_000 }], 'nothing'],
    ['delay', allParts, 'nothing'],
  ] as const)('finds the wasteful mistake %s', (code, steps, action) => {
    expect(judge(steps, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})
