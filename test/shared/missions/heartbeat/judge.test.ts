import { describe, expect, test } from 'vitest'
import { judgeUnprompted } from '#shared/analysis/decisions/judge-move.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { timeoutTimer } from '#shared/missions/heartbeat/protocol.ts'
import { missions } from '#shared/missions/index.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'

const mission = missions['heartbeat']!
const after = (...steps: ScriptStep[]) => runScript(mission, createScriptedNode(mission), steps).self

const suspect = { kind: 'suspect', peer: 'B' }
const suspicion = [{ afterMs: 20_000 }, { act: suspect }]
const heartbeat = { from: 'B', message: { kind: 'heartbeat', seq: 1 } }
const request = { request: { kind: 'run', job: 7 } }

describe('judge', () => {
  test('finds no mistake in a suspicion at the timeout', () => {
    expect(judgeUnprompted(mission, after({ afterMs: 20_000 }), suspect).mistake).toBeNull()
  })

  test.each([
    ['earlySuspicion', 'unsafe', [{ afterMs: 11_750 }], suspect, { silenceS: 11 }],
    ['staleTrust', 'wasteful', [heartbeat, ...suspicion, heartbeat], { kind: 'trust', message: 2 }, { peer: 'B' }],
    ['hastySuspicion', 'wasteful', [{ afterMs: 19_750 }], suspect, { silenceS: 19, limitMs: 20_000 }],
    ['shortTimeout', 'unsafe', [], { kind: 'set-all-timeouts', timeoutMs: 11_000 }, { normalGapMs: 12_000 }],
    ['earlyReply', 'unsafe', [request], { kind: 'reply', request: 1 }, { job: 7 }],
    ['repeatedSuspicion', 'wasteful', suspicion, suspect, { peer: 'B' }],
    ['renewedSuspicion', 'wasteful', [...suspicion, heartbeat], suspect, { peer: 'B' }],
    ['needless', 'wasteful', [], { ...suspect, peer: 'A' }, {}],
  ])('finds %s, which is %s', (code, severity, steps, action, values) => {
    expect(judgeUnprompted(mission, after(...steps), action).mistake).toMatchObject({ code, severity, values })
  })

  test('finds a missed suspicion in waiting beyond the timeout', () => {
    const event = { on: 'timer', name: timeoutTimer('B'), dueMs: 0 } as const
    const mistake = mission.protocol.judge(after(request, { afterMs: 20_000 }), event, 'nothing')
    expect(mistake).toEqual({
      code: 'missedSuspicion',
      severity: 'wasteful',
      values: { peer: 'B', jobCount: 1, isLate: false, limitMs: 20_000 },
    })
  })

  test('finds a lasting suspicion in ignoring a heartbeat from a suspect', () => {
    const self = after(...suspicion, heartbeat)
    const mistake = mission.protocol.judge(self, { on: 'message', message: self.inbox[0]! }, 'nothing')
    expect(mistake).toEqual({ code: 'lastingSuspicion', severity: 'wasteful', values: { peer: 'B' } })
  })
})
