import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { createTinyMission } from './tiny-mission.ts'

const mission = createTinyMission()
const PING = { from: 'B', message: { kind: 'ping' } }

describe('runScript', () => {
  test('runs the rules of L2, and reports only the events of the latest call', () => {
    const node = runScript(mission, createScriptedNode(mission), [PING])
    expect(node).toMatchObject({
      events: [
        { kind: 'delivered', from: 'B' },
        { kind: 'sent', to: 'B' },
      ],
      self: { inbox: [{ n: 1, handled: true }] },
    })
    expect(runScript(mission, node, []).events).toEqual([])
  })

  test('does not modify the given node', () => {
    const node = createScriptedNode(mission)
    runScript(mission, node, [PING, { afterMs: 1 }])
    expect(node).toEqual(createScriptedNode(mission))
  })

  test('numbers requests across calls', () => {
    const steps = [{ request: { kind: 'get' } }]
    expect(
      runScript(mission, runScript(mission, createScriptedNode(mission), steps), steps).self.requests,
    ).toMatchObject([{ n: 1 }, { n: 2 }])
  })

  test('fires a timer when it is due', () => {
    const node = createScriptedNode(mission)
    Object.assign(node.self.memory, { timerMs: node.self.clockMs + 600 })
    expect([599, 600].map(afterMs => runScript(mission, node, [{ afterMs }]).events.length)).toEqual([0, 1])
  })

  test('skips an action that the node refuses', () => {
    const refusing = createTinyMission()
    refusing.protocol.actions['retry']!.refusal = () => ({ code: 'no' })
    expect(runScript(refusing, createScriptedNode(refusing), [{ act: { kind: 'retry' } }]).events).toEqual([])
  })
})
